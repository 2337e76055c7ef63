// Source: kubernetes pkg/apis/core/validation validateProjectionSources; pkg/apis/certificates/validation
// ValidateSignerName and ValidateClusterTrustBundleName.
#include <algorithm>
#include <set>

#include "reference/apiserver/kinds/core/pod/pod_paths.h"
#include "reference/apiserver/kinds/core/pod/pod_volumes.h"
#include "reference/apiserver/kinds/domain_path.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

// Two sources must not write one file. That is reported of the whole volume.
class Files {
 public:
  explicit Files(const Checked& volume) : volume_(volume) {}
  void Add(const Value& path) {
    if (!path.empty() && !paths_.insert(path.AsString()).second) {
      volume_.Holding(path).Invalid("conflicting duplicate paths");
    }
  }

 private:
  const Checked& volume_;
  std::set<std::string_view> paths_;
};

// "example.com/signer".
void CheckSigner(const Checked& name) {
  if (name.empty()) return name.Required();
  const auto parts = Split(name.text(), '/');
  if (parts.size() != 2) {
    return name.Invalid("must be a fully qualified domain and path of the form 'example.com/signer-name'");
  }
  name.Invalid(api::CheckDns1123Subdomain(parts[0]));
  if (parts[0].find('.') == std::string_view::npos) {
    name.Invalid("should be a domain with at least two segments separated by dots");
  }
  name.Invalid(api::CheckDns1123Subdomain(parts[1]));
}

// The name of a signer's bundle begins with the signer's: "example.com:signer:NAME".
void CheckBundleName(const Checked& name) {
  if (name.empty()) return name.Required("must be a valid object name");
  const size_t colon = name.text().rfind(':');
  const size_t start = colon == std::string_view::npos ? 0 : colon + 1;
  name.Invalid(api::CheckDns1123Subdomain(name.text().substr(start)));
}

void CheckTrustBundle(const Checked& bundle, Files& files) {
  const Checked name = bundle["name"];
  const Checked signer = bundle["signerName"];
  if (name.is_set() && signer.is_set()) {
    bundle.Invalid("only one of name and signerName may be used");
  } else if (name.is_set()) {
    CheckBundleName(name);
    if (bundle["labelSelector"].is_set()) {
      bundle["labelSelector"].Invalid("labelSelector must be unset if name is specified");
    }
  } else if (signer.is_set()) {
    CheckSigner(signer);
  } else {
    bundle.Required("either name or signerName must be specified");
  }
  CheckFilePath(bundle["path"]);
  files.Add(bundle["path"].value());
}

void CheckCertificate(const Checked& certificate, Files& files) {
  constexpr int64_t kHour = 3600;
  constexpr int64_t kDay = 24 * kHour;
  CheckSigner(certificate["signerName"]);
  CheckUserAnnotations(certificate["userAnnotations"]);
  static const std::vector<std::string> kKeys = {"ECDSAP256", "ECDSAP384", "ECDSAP521",
                                                 "ED25519",   "RSA3072",   "RSA4096"};
  const Checked key_type = certificate["keyType"];
  if (std::ranges::find(kKeys, key_type.text()) == kKeys.end()) key_type.NotSupported(kKeys);
  const Checked life = certificate["maxExpirationSeconds"];
  const std::string_view signer = certificate["signerName"].text();
  const std::string_view domain = signer.substr(0, signer.find('/'));
  const int64_t most = domain == "kubernetes.io" || domain.ends_with(".kubernetes.io") ? kDay : 91 * kDay;
  if (life.is_set() && life.number() < kHour) life.Invalid("if provided, maxExpirationSeconds must be >= 3600");
  if (life.is_set() && life.number() > most) {
    life.Invalid("if provided, maxExpirationSeconds must be <= " + std::to_string(most));
  }
  bool writes = false;
  for (const char* field : {"credentialBundlePath", "keyPath", "certificateChainPath"}) {
    writes = writes || !certificate[field].empty();
    CheckFilePath(certificate[field]);
    files.Add(certificate[field].value());
  }
  if (!writes) certificate.Required("specify at least one of credentialBundlePath, keyPath, and certificateChainPath");
}

void CheckSource(std::string_view name, const Checked& source, const Checked& volume, Files& files) {
  if (name == "secret" || name == "configMap") {
    if (source["name"].empty()) source["name"].Required();
    CheckItems(source["items"]);
    for (const Checked& item : source["items"]) files.Add(item["path"].value());
  } else if (name == "downwardAPI") {
    for (const Checked& file : source["items"]) {
      CheckDownwardFile(source.Holding(file.value()));
      files.Add(file["path"].value());
    }
  } else if (name == "serviceAccountToken") {
    const Checked path = volume["path"].Holding(source["path"].value());
    if (path.empty()) path.Required();
    CheckFilePath(path);
  } else if (name == "clusterTrustBundle") {
    CheckTrustBundle(source, files);
  } else if (name == "podCertificate") {
    CheckCertificate(source, files);
  }
}

}  // namespace

void CheckProjections(const Checked& projected) {
  Files files(projected);
  for (const Checked& source : projected["sources"]) {
    const auto kinds = source.value().members();
    for (const api::Member& kind : kinds) CheckSource(kind.key.text(), source[kind.key.text()], projected, files);
    if (kinds.size() > 1) source.Forbidden("may not specify more than 1 volume type per source");
  }
}

}  // namespace kp::apiserver
