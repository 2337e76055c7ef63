#include "chaos/hunt/operators/trials/referents.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/wire/certificates.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

constexpr std::string_view kReferents = R"(
- {apiVersion: v1, kind: Secret, metadata: {name: typical-secret},
   stringData: {typical: typical, username: typical, password: typical}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: typical-config}, data: {typical: typical}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: typical-account}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: typical-priority}, value: 7}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: typical-claim},
   spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
)";

constexpr std::pair<std::string_view, std::string_view> kNames[] = {{"secret", "typical-secret"},
                                                                    {"configmap", "typical-config"},
                                                                    {"serviceaccount", "typical-account"},
                                                                    {"priorityclass", "typical-priority"},
                                                                    {"claim", "typical-claim"}};

// A certificate that signs itself serves as the authority too.
Value WithCertificate(const Value& secret, WallTime now) {
  const wire::Credential own = wire::MakeAuthority(std::string(kTypical), now - 1h, now + 24h * 365);
  return secret.With({"stringData", "tls.crt"}, own.certificate_pem)
      .With({"stringData", "tls.key"}, own.key_pem)
      .With({"stringData", "ca.crt"}, own.certificate_pem);
}

}  // namespace

std::string_view ReferentFor(std::string_view parent, std::string_view field) {
  std::string name = Lower(field == "name" ? parent : field);
  for (const std::string_view end : {"s", "name", "ref", "key"}) {
    if (name.ends_with(end) && !name.ends_with("class") && (end != "key" || field == "name"))
      name.resize(name.size() - end.size());
  }
  for (const auto& [end, referent] : kNames) {
    if (name.ends_with(end)) return referent;
  }
  return "";
}

std::vector<Value> ReferentsOf(const Value& spec, const std::string& ns, WallTime now) {
  const std::string text = api::ToJson(spec);
  const Value all = *api::ParseYaml(kReferents);
  std::vector<Value> named;
  for (Value object : all.items()) {
    if (!text.contains(api::ToJson(object["metadata"]["name"]))) continue;
    if (object["kind"] != Value("PriorityClass") && !ns.empty()) object = object.With({"metadata", "namespace"}, ns);
    named.push_back(object["kind"] == Value("Secret") ? WithCertificate(object, now) : object);
  }
  return named;
}

}  // namespace kp::chaos::operators
