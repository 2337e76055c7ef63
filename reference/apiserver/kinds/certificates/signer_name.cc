#include "reference/apiserver/kinds/certificates/signer_name.h"

#include "reference/apiserver/auth/rbac_policy.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

// Each label by itself; the first bad one is enough.
void CheckLabelsOf(const Checked& name, std::string_view part, TextCheck check) {
  const Value value(part);
  for (std::string_view label : Split(part, '.')) {
    const api::NameErrors errors = check(label);
    for (const std::string& error : errors) {
      name.Holding(value).Invalid("validating label " + Quote(label) + ": " + error);
    }
    if (!errors.empty()) return;
  }
}

}  // namespace

void CheckSignerName(const Checked& name) {
  if (name.empty()) return name.Required();
  const std::vector<std::string_view> parts = Split(name.text(), '/');
  if (parts.size() != 2) {
    return name.Invalid("must be a fully qualified domain and path of the form 'example.com/signer-name'");
  }
  CheckLabelsOf(name, parts[0], api::CheckDns1123Label);
  if (parts[0].find('.') == std::string_view::npos) {
    const Value domain(parts[0]);
    name.Holding(domain).Invalid("should be a domain with at least two segments separated by dots");
  }
  CheckLabelsOf(name, parts[1], api::CheckDns1123Subdomain);
}

bool MayActForSigner(const HookContext& context, std::string_view verb, std::string_view signer) {
  if (!context.use_rbac || context.user == nullptr || context.user->InGroup(kMastersGroup)) return true;
  const std::string domain(signer.substr(0, signer.find('/')));
  for (const std::string& name : {std::string(signer), domain + "/*"}) {
    Attributes asked;
    asked.user = *context.user;
    asked.verb = verb;
    asked.group = "certificates.k8s.io";
    asked.version = "*";
    asked.resource = "signers";
    asked.name = name;
    if (context.policy->Authorize(asked).allowed) return true;
  }
  return false;
}

}  // namespace kp::apiserver
