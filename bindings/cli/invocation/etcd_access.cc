#include "bindings/cli/invocation/etcd_access.h"

#include <algorithm>

#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

Status Invalid(const std::string& flag, const std::string& what) {
  return {Code::kInvalidArgument, "--" + flag + ": " + what};
}

Status ReadInto(const std::string& flag, const std::string& path, std::string* text) {
  if (path.empty()) return {};
  Result<std::string> content = api::PemText(fixtures::ReadFile(path), path);
  if (!content.ok()) return Invalid(flag, content.error().message());
  *text = std::move(*content);
  return {};
}

}  // namespace

void EtcdAccess::AddTo(Flags& flags) {
  flags.List("etcd-endpoints", &endpoints);
  flags.Text("etcd-cafile", &ca_file);
  flags.Text("etcd-certfile", &certificate_file);
  flags.Text("etcd-keyfile", &key_file);
}

Result<fixtures::ForeignStoreOptions> EtcdAccess::Resolve() const {
  fixtures::ForeignStoreOptions options;
  size_t secure = 0;
  for (std::string_view endpoint : endpoints) {
    const std::string given(endpoint);
    if (given.find('@') != std::string::npos) return Invalid("etcd-endpoints", "a URL cannot contain credentials");
    if (ConsumePrefix(endpoint, "https://")) ++secure;
    ConsumePrefix(endpoint, "http://");
    while (endpoint.ends_with('/')) endpoint.remove_suffix(1);
    if (endpoint.find(':') == std::string_view::npos || endpoint.find('/') != std::string_view::npos) {
      return Invalid("etcd-endpoints", "expected http(s)://host:port, got " + Quote(given));
    }
    options.endpoints.emplace_back(endpoint);
  }
  if (secure > 0 && secure < endpoints.size()) return Invalid("etcd-endpoints", "cannot mix http and https URLs");
  if (endpoints.empty() && !(ca_file + certificate_file + key_file).empty()) {
    return Status(Code::kInvalidArgument, "--etcd-cafile, --etcd-certfile and --etcd-keyfile need --etcd-endpoints");
  }
  if (secure == 0) {
    const bool none = ca_file.empty() && certificate_file.empty() && key_file.empty();
    return none ? options : Result<fixtures::ForeignStoreOptions>(Invalid("etcd-endpoints", "expected https:// URLs"));
  }
  if (ca_file.empty()) return Invalid("etcd-cafile", "required for https endpoints");
  if (certificate_file.empty() != key_file.empty()) {
    return Invalid(key_file.empty() ? "etcd-keyfile" : "etcd-certfile",
                   "a client certificate needs its key, and a key its certificate");
  }
  options.tls.mode = transport::TlsOptions::Mode::kTls;
  Status read = ReadInto("etcd-cafile", ca_file, &options.tls.ca_pem);
  if (read.ok()) read = ReadInto("etcd-certfile", certificate_file, &options.tls.certificate_pem);
  if (read.ok()) read = ReadInto("etcd-keyfile", key_file, &options.tls.key_pem);
  if (!read.ok()) return read;
  return options;
}

}  // namespace kp::cli
