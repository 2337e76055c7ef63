#include "reference/apiserver/admission/mutating_policies.h"

#include <utility>
#include <vector>

#include "reference/api/codecs/typed_json.h"
#include "reference/api/object_rules.h"
#include "reference/api/patch/patch.h"
#include "reference/apiserver/admission/described.h"
#include "reference/apiserver/admission/policy_run.h"
#include "reference/apiserver/admission/request_match.h"
#include "reference/apiserver/apply/typed_check.h"
#include "reference/apiserver/apply/typed_merge.h"
#include "reference/apiserver/rest/write_steps.h"
#include "reference/base/strings.h"
#include "reference/cel/json.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

constexpr std::string_view kOwnGroup = "admissionregistration.k8s.io";

// Lists and maps of a configuration that would replace all that the object has there.
void FindAtomics(const api::Message& type, const Value& value, const std::string& path,
                 std::vector<std::string>& found) {
  for (const api::Member& member : value.members()) {
    const api::Field* field = type.FindField(member.key.text());
    if (field == nullptr) continue;
    const std::string place = path + "." + std::string(member.key.text());
    const bool is_list = field->shape == api::FieldShape::kList;
    const bool is_atomic = (is_list && field->list_type == api::ListType::kAtomic) || field->atomic_map ||
                           (field->message != nullptr && field->message->atomic);
    if (is_atomic) found.push_back(place);
    if (field->message == nullptr || is_atomic) continue;
    if (!is_list) {
      FindAtomics(*field->message, member.value, place, found);
      continue;
    }
    for (size_t i = 0; i < member.value.size(); ++i) {
      FindAtomics(*field->message, member.value[i], place + "[" + std::to_string(i) + "]", found);
    }
  }
}

Result<Value> WithConfiguration(const api::Kind& kind, const Value& object, const Value& configuration) {
  const auto fail = [](const std::string& why) {
    return Status(Code::kInvalidArgument, "error applying patch: " + why);
  };
  const std::vector<std::string> mistakes = MistakesOf(*kind.message, configuration);
  if (!mistakes.empty()) return fail("failed to convert patch object to typed object: " + Join(mistakes, "; "));
  std::vector<std::string> atomics;
  FindAtomics(*kind.message, configuration, "", atomics);
  if (!atomics.empty()) {
    return fail("invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: " + Join(atomics, ", "));
  }
  return MergeConfiguration(*kind.message, object, configuration);
}

// A patch whose test fails changes nothing.
Result<Value> WithJsonPatch(const api::Kind& kind, const Value& object, const Value& patch) {
  const Value whole = api::AsTyped(kind, object.With("apiVersion", kind.api_version()).With("kind", kind.gvk.kind));
  const ApiResult<Value> patched = api::ApplyJsonPatch(whole, patch);
  if (patched.ok()) return *patched;
  if (api::IsFailedPatchTest(patched.error())) return object;
  const api::FieldCauses& causes = patched.error().causes();
  return Status(Code::kInvalidArgument,
                "JSON Patch: " + (causes.empty() ? patched.error().message() : causes[0].message));
}

// `object` after the mutations of one policy.
Result<Value> WithMutations(const PolicyProgram& program, PolicyRun& run, const api::Kind& kind, const Value& object) {
  Value changed = object;
  for (const PolicyMutation& mutation : program.mutations) {
    const cel::Value made = run.ValueOf(mutation.program);
    if (made.is_error()) {
      return Status(Code::kInvalidArgument, FailedExpression(std::string(Trim(mutation.text)), made));
    }
    const Value wanted = cel::ToJson(made);
    const Result<Value> result =
        mutation.applies ? WithConfiguration(kind, changed, wanted) : WithJsonPatch(kind, changed, wanted);
    if (!result.ok()) return result;
    api::DecodeReport report;
    changed = WithDefaults(kind, api::Canonicalize(kind, *result, report));
    if (!report.type_errors.empty()) return Status(Code::kInvalidArgument, report.type_errors[0]);
    run.SetObject(ForExpressions(kind, changed));
  }
  return changed;
}

// The options of a connection cannot be changed here, but an expression that fails still denies it.
Result<Value> EvaluateOnly(const PolicyProgram& program, PolicyRun& run, const Value& options) {
  for (const PolicyMutation& mutation : program.mutations) {
    const cel::Value made = run.ValueOf(mutation.program);
    if (made.is_error()) return Status(Code::kInvalidArgument, FailedExpression(Trim(mutation.text), made));
  }
  return options;
}

ApiStatus DeniedBy(const AdmissionRequest& request, const Value& binding, const std::string& why) {
  const std::string message = "policy '" + binding["spec"]["policyName"].str() + "' with binding '" +
                              binding["metadata"]["name"].str() + "' denied request: " + why;
  return ApiStatus(403, "Invalid", message)
      .WithDetails(request.kind.gvk.group, request.kind.plural, request.Name())
      .WithCause({.reason = "", .field = "", .message = message});
}

}  // namespace

ApiResult<Value> MutatingPolicies::Run(const AdmissionRequest& request) { return RunSome(request, nullptr); }

ApiResult<Value> MutatingPolicies::RunAgain(const AdmissionRequest& request) { return RunSome(request, &curious_); }

ApiResult<Value> MutatingPolicies::RunSome(const AdmissionRequest& request, const std::set<std::string>* only) {
  static const api::Kind& policies = api::BuiltinKind(kOwnGroup, "v1", "MutatingAdmissionPolicy");
  static const api::Kind& bindings = api::BuiltinKind(kOwnGroup, "v1", "MutatingAdmissionPolicyBinding");
  AdmissionRequest now = request;
  if (request.context.request == nullptr || request.kind.gvk.group == kOwnGroup) return request.object;
  for (const auto& [name, entry] : request.context.storage->Cache(bindings).objects()) {
    const Value& spec = entry.object["spec"];
    const WatchCache::Entry* found = request.context.storage->Cache(policies).Find(spec["policyName"].AsString());
    if (found == nullptr) continue;
    const Value& policy = found->object["spec"];
    if (!IsAbout(policy["matchConstraints"], now) || !IsAbout(spec["matchResources"], now)) continue;
    const bool fails_closed = policy["failurePolicy"].AsString("Fail") == "Fail";
    std::string problem;
    const std::vector<Value> parameters = ParametersOf(now, found->object, entry.object, problem);
    if (!problem.empty() && fails_closed) {
      return DeniedBy(request, entry.object, "failed to configure binding: " + problem);
    }
    for (const Value& each : parameters) {
      const std::string key = name + "/" + each["metadata"]["namespace"].str() + "/" + each["metadata"]["name"].str();
      if (only != nullptr && only->count(key) == 0) continue;
      const PolicyProgram& program = ProgramOf(found->object);
      cel::Variables variables = VariablesOf(now);
      variables["params"] = cel::Value::FromJson(each);
      PolicyRun run(program, std::move(variables));
      std::vector<std::string> errors;
      if (!run.IsMet(errors)) continue;
      Result<Value> changed = now.object;
      if (errors.empty()) {
        run.SetVariables();
        changed = request.operation == "CONNECT" ? EvaluateOnly(program, run, now.object)
                                                 : WithMutations(program, run, request.kind, now.object);
      }
      if (!errors.empty() || !changed.ok()) {
        if (!fails_closed) continue;
        return DeniedBy(request, entry.object, errors.empty() ? changed.status().message() : errors[0]);
      }
      has_run_ = true;
      if (policy["reinvocationPolicy"].AsString() == "IfNeeded") curious_.insert(key);
      if (*changed != now.object) now.object = *changed;
    }
  }
  return now.object;
}

}  // namespace kp::apiserver
