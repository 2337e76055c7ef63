#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

std::string OfApiService(const std::string& fields) {
  api::Value object = FromYaml(
      "metadata: {name: v1.example.com}\n"
      "spec: {version: v1, group: example.com, groupPriorityMinimum: 100, versionPriority: 10}");
  const api::Value given = FromYaml("{" + fields + "}");
  for (const api::Member& field : given.members()) object = object.With({"spec", field.key.text()}, field.value);
  return Listed(HooksFor("APIService", "apiregistration.k8s.io").validate(object));
}

TEST(ApiService, IsCalledByWhatItServes) {
  ExpectComplaints(OfApiService, {{"", ""},
                                  {"group: other.com", "metadata.name Invalid"},
                                  {"version: V_1", "metadata.name Invalid, spec.version Invalid"},
                                  {"group: '', version: v2", "metadata.name Invalid, spec.group Required"}});
}

TEST(ApiService, HasPlacesWithinLimits) {
  ExpectComplaints(OfApiService, {{"groupPriorityMinimum: 20000, versionPriority: 1000", ""},
                                  {"groupPriorityMinimum: 20001", "spec.groupPriorityMinimum Invalid"},
                                  {"groupPriorityMinimum: 0", "spec.groupPriorityMinimum Invalid"},
                                  {"versionPriority: 1001", "spec.versionPriority Invalid"},
                                  {"versionPriority: 0", "spec.versionPriority Invalid"}});
}

TEST(ApiService, VerifiesAServiceInOneWay) {
  const std::string service = "service: {namespace: a, name: b, port: 443}";
  ExpectComplaints(OfApiService,
                   {{service, ""},
                    {service + ", caBundle: YQ==", ""},
                    {service + ", insecureSkipTLSVerify: true", ""},
                    {service + ", caBundle: YQ==, insecureSkipTLSVerify: true", "spec.insecureSkipTLSVerify Invalid"},
                    {"caBundle: YQ==", "spec.caBundle Invalid"},
                    {"insecureSkipTLSVerify: true", "spec.insecureSkipTLSVerify Invalid"},
                    {"service: {port: 0}",
                     "spec.service.namespace Required, spec.service.name Required, spec.service.port Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
