// The type checking of ValidatingAdmissionPolicies for custom resources.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

BEHAVIOUR("api/policy/checks-types-of-a-schema-with-any-properties") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith(R"(
    type: object
    properties:
      size: {type: integer}
      extra: {type: object, additionalProperties: true}
  )")}));
  t.Eventually("its schema is published",
               [&] { return Send(t, "GET", "/openapi/v3").body["paths"].Has("apis/" + kind.resource.GroupVersion()); });
  const Value rule = Obj({{"operations", Arr({"CREATE"})},
                          {"apiGroups", Arr({kind.resource.group})},
                          {"apiVersions", Arr({"v1"})},
                          {"resources", Arr({"things"})}});
  const Value spec = Obj({{"matchConstraints", Obj({{"resourceRules", Arr({rule})}})},
                          {"validations", Arr({Obj({{"expression", "object.spec.size > 0"}})})}});
  const std::string name = t.UniqueName("policy");
  t.MustCreate(client::kValidatingAdmissionPolicies, Named(name).With("spec", spec));
  const Value checked = t.EventuallyObject(client::kValidatingAdmissionPolicies, name, "its types have been checked",
                                           [](const Value& now) { return now["status"].Has("typeChecking"); });
  t.Expect(checked["status"]["typeChecking"]["expressionWarnings"].empty(), "there is no warning");
}

}  // namespace kp::conformance
