#include "reference/apiserver/admission/policies.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "reference/apiserver/admission/described.h"
#include "reference/apiserver/admission/pod_security.h"
#include "reference/apiserver/admission/policy_notes.h"
#include "reference/apiserver/admission/policy_program.h"
#include "reference/apiserver/admission/policy_run.h"
#include "reference/apiserver/admission/request_match.h"
#include "reference/apiserver/rest/request_info.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiStatus;
using api::Value;

namespace {

constexpr std::string_view kPolicyGroup = "admissionregistration.k8s.io";

struct Verdict {
  std::string message;
  std::string reason = "Invalid";
  size_t rule = 0;  // its place
};

// What a policy with one object of parameters says about a request.
struct Findings {
  std::vector<Verdict> verdicts;  // what is broken, and what could not be evaluated where the policy fails closed
  std::vector<std::pair<std::string, std::string>> notes;  // for the audit log
  std::vector<Verdict> broken_notes;                       // refused whatever the binding wants
};

std::string MessageOf(PolicyRun& run, const PolicyValidation& rule) {
  if (!rule.message.empty()) {
    const cel::Value made = run.ValueOf(rule.message[0]);
    const std::string_view text = made.Is(cel::Value::Kind::kString) ? Trim(made.text()) : "";
    if (!text.empty() && text.find('\n') == std::string_view::npos) return std::string(text);
  }
  const std::string_view message = Trim(rule.text["message"].AsString());
  if (!message.empty()) return std::string(message);
  return "failed expression: " + std::string(Trim(rule.text["expression"].AsString()));
}

void TakeNotes(const PolicyProgram& program, PolicyRun& run, bool fails_closed, Findings& findings) {
  for (const NamedProgram& note : program.notes) {
    const cel::Value value = run.ValueOf(note.program);
    if (value.is_error()) {
      if (fails_closed) findings.broken_notes.push_back({FailedExpression(Trim(note.text), value)});
    } else if (value.Is(cel::Value::Kind::kString) && !Trim(value.text()).empty()) {
      findings.notes.emplace_back(note.name, Trim(value.text()));
    }
  }
}

Findings FindingsOf(const PolicyProgram& program, cel::Variables variables, bool fails_closed) {
  PolicyRun run(program, std::move(variables));
  Findings findings;
  std::vector<std::string> errors;
  if (!run.IsMet(errors)) return {};
  for (const std::string& error : errors) {
    if (fails_closed) findings.verdicts.push_back({error});
  }
  if (!errors.empty()) return findings;
  run.SetVariables();
  for (size_t index = 0; index < program.rules.size(); ++index) {
    const PolicyValidation& rule = program.rules[index];
    const cel::Value holds = run.ValueOf(rule.program);
    if (holds.is_error()) {
      const std::string what(Trim(rule.text["expression"].AsString()));
      if (fails_closed) findings.verdicts.push_back({FailedExpression(what, holds), "Invalid", index});
    } else if (!holds.IsTrue()) {
      const std::string_view reason = rule.text["reason"].AsString();
      findings.verdicts.push_back({MessageOf(run, rule), std::string(reason.empty() ? "Invalid" : reason), index});
    }
  }
  TakeNotes(program, run, fails_closed, findings);
  return findings;
}

int CodeOf(std::string_view reason) {
  if (reason == "Unauthorized") return 401;
  if (reason == "Forbidden") return 403;
  return reason == "RequestEntityTooLarge" ? 413 : 422;
}

ApiStatus Denied(const AdmissionRequest& request, const std::string& message, const std::string& reason) {
  const std::string own = request.Name();
  const std::string name = own.empty() ? request.subject()["metadata"]["generateName"].str() : own;
  const std::string resource = request.kind.QualifiedResource();
  return ApiStatus(CodeOf(reason), reason, resource + " " + Quote(name) + " is forbidden: " + message)
      .WithDetails(request.kind.gvk.group, request.kind.plural, name)
      .WithCause({.reason = "", .field = "", .message = message});
}

bool IsAction(const Value& binding, std::string_view action) {
  return std::ranges::any_of(binding["spec"]["validationActions"].items(),
                             [action](const Value& each) { return each.AsString() == action; });
}

// A policy with one of its bindings.
class PolicyCheck {
 public:
  PolicyCheck(const AdmissionRequest& request, const Value& policy, PolicyNotes& notes)
      : request_(request), policy_(policy), name_(policy["metadata"]["name"].str()), notes_(notes) {}

  ApiStatus Run(const Value& binding) {
    const bool fails_closed = policy_["spec"]["failurePolicy"].AsString("Fail") == "Fail";
    const std::string bound = name_ + "' with binding '" + binding["metadata"]["name"].str() + "'";
    std::string problem;
    const std::vector<Value> parameters = ParametersOf(request_, policy_, binding, problem);
    if (!problem.empty()) {
      if (!fails_closed) return {};
      return Denied(request_,
                    "ValidatingAdmissionPolicy '" + bound + " denied request: failed to configure binding: " + problem,
                    "Invalid");
    }
    ApiStatus denial;
    const auto deny = [&](const Verdict& verdict) {
      if (!denial.ok()) return;
      denial = Denied(request_, "ValidatingAdmissionPolicy '" + bound + " denied request: " + verdict.message,
                      verdict.reason);
    };
    for (const Value& each : parameters) {
      const Findings findings = FindingsOf(ProgramOf(policy_), Variables(each), fails_closed);
      for (const Verdict& verdict : findings.verdicts) {
        if (IsAction(binding, "Warn") && request_.context.warnings != nullptr) {
          request_.context.warnings->push_back("Validation failed for ValidatingAdmissionPolicy '" + bound + ": " +
                                               verdict.message);
        }
        if (IsAction(binding, "Audit")) notes_.AddFailure(binding, verdict.rule, verdict.message);
        if (IsAction(binding, "Deny")) deny(verdict);
      }
      for (const auto& [key, value] : findings.notes) notes_.Add(name_, key, value);
      for (const Verdict& verdict : findings.broken_notes) deny(verdict);
    }
    return denial;
  }

 private:
  cel::Variables Variables(const Value& parameters) {
    if (shared_.empty()) shared_ = VariablesOf(request_, MatchedKind(policy_["spec"]["matchConstraints"], request_));
    cel::Variables variables = shared_;
    variables["params"] = cel::Value::FromJson(parameters);
    return variables;
  }

  const AdmissionRequest& request_;
  const Value& policy_;
  const std::string name_;
  PolicyNotes& notes_;
  cel::Variables shared_;
};

}  // namespace

ApiStatus CheckPolicies(const AdmissionRequest& request) {
  static const api::Kind& policies = api::BuiltinKind(kPolicyGroup, "v1", "ValidatingAdmissionPolicy");
  static const api::Kind& bindings = api::BuiltinKind(kPolicyGroup, "v1", "ValidatingAdmissionPolicyBinding");
  // A mistake in them must not keep anybody from mending it.
  if (ApiStatus status = CheckPodSecurity(request); !status.ok()) return status;
  if (request.kind.gvk.group == kPolicyGroup || request.context.request == nullptr) return {};
  const auto& bound = request.context.storage->Cache(bindings).objects();
  PolicyNotes notes;
  ApiStatus denial;  // the first; those behind it may still have something to say
  for (const auto& [name, entry] : bound) {
    const WatchCache::Entry* policy =
        request.context.storage->Cache(policies).Find(entry.object["spec"]["policyName"].AsString());
    if (policy == nullptr || !IsAbout(policy->object["spec"]["matchConstraints"], request) ||
        !IsAbout(entry.object["spec"]["matchResources"], request)) {
      continue;
    }
    const ApiStatus status = PolicyCheck(request, policy->object, notes).Run(entry.object);
    if (denial.ok()) denial = status;
  }
  if (request.context.audit != nullptr) notes.Publish(*request.context.audit);
  return denial;
}

}  // namespace kp::apiserver
