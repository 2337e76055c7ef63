#include "chaos/hunt/operators/oracles/signature.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>

#include "chaos/hunt/operators/oracles/state.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

constexpr char kShared[] = "shared-object";
constexpr char kTrace[] = "trace-in-conditions";

bool IsOfProcess(const Finding& problem) {
  return problem.rule == rule::kPanics || problem.rule == rule::kExits || problem.rule == rule::kFailsSilently ||
         problem.rule == rule::kLacksPermission;
}

// One piece of code usually handles all of a part: "spec.template.spec.containers[].resources" or "spec.ports".
std::string PartOf(const std::string& field) {
  const std::string plain = WithoutValues(field);
  size_t begin = 0;
  for (const char* outer : {"spec.", "template.", "spec.", "metadata.", "containers[].", "initContainers[]."}) {
    if (std::string_view(plain).substr(begin).starts_with(outer)) begin += std::string_view(outer).size();
  }
  return plain.substr(0, plain.find_first_of(".[", begin));
}

// Whether only the wording of a condition differs, or one is missing that merely tells of the past, such as Created.
bool IsTrace(const Finding& problem) {
  const std::string& field = problem.field;
  if (problem.rule != rule::kDiffers || !field.starts_with("status.conditions[")) return false;
  const std::string type = field.substr(0, field.find(']'));
  const bool is_awaited = std::ranges::any_of(std::array{"Ready", "Available", "Complete", "Succeeded", "Failed"},
                                              [&](const char* word) { return type.contains(word); });
  return field.ends_with("].reason") || field.ends_with("].message") || (problem.actual.empty() && !is_awaited);
}

std::string CauseOf(const Finding& problem, const std::string& owner) {
  const std::string& name = problem.rule;
  if (IsTrace(problem)) return kTrace;
  // One decision of the author is behind all of these.
  if (name == rule::kNotRecreated || name == rule::kNotReverted || name == rule::kFightsDeletion) return name;
  // One rule of Kubernetes, such as that a probe has one handler, is broken in many fields by the same code.
  // text of: the API server
  if (const size_t at = problem.field.find(": Forbidden: "); name == rule::kRefusedWrite && at != std::string::npos)
    return name + problem.field.substr(at);
  if (IsOfProcess(problem) || name == rule::kRefusedWrite || name == rule::kNeverConverges) return "";
  std::string role = problem.object.substr(std::min(problem.object.find_last_of("/ ") + 1, problem.object.size()));
  // An object that is not named after its owner usually serves others too.
  if (name == rule::kLeftBehind && !role.contains(owner)) return kShared;
  if (const size_t at = role.find(owner); at != std::string::npos) role.erase(at, owner.size());
  const std::string_view resource = ResourceOfKey(problem.object);
  role = resource == "pods" || resource == kClaims ? "" : " " + WithoutValues(role);
  // An operator that merges the user's labels and annotations into the earlier ones does so for all of its objects.
  if (name == rule::kValueLasts && problem.field.contains("metadata.") && problem.field.contains(".example.invalid/"))
    return "merged metadata";
  // A field that is not updated is not restored either, whichever step and whichever kind of resource shows that.
  // An operator usually updates all of a Service or none of it, but compares a workload part by part.
  if (name == rule::kValueIgnored || name == rule::kValueLasts) {
    const bool is_whole = name == rule::kValueIgnored && (resource == "services" || resource == "ingresses");
    return "stays " + std::string(resource) + (is_whole ? role : " " + PartOf(problem.field));
  }
  return problem.check + " " + SignatureOf(problem) + role;
}

}  // namespace

Findings WithCauses(Findings problems, const std::string& owner) {
  for (Finding& problem : problems) {
    if (problem.cause.empty()) problem.cause = CauseOf(problem, owner);
  }
  return problems;
}

bool IsMinor(const Finding& problem) {
  return problem.rule == rule::kNotReverted || problem.rule == rule::kFailsSilently ||
         problem.rule == rule::kPodsNotUpdated || problem.cause == kPassedOn || problem.cause == kTrace ||
         problem.cause == kShared || problem.cause == kInherited || problem.cause == kAnnotated;
}

int GravityOf(const Finding& problem) {
  static const std::vector<std::set<std::string>> kRules = {
      {rule::kDeletesForeign, rule::kChangesForeign, rule::kSelectsForeign, rule::kNeedlesslyDeleted,
       rule::kDeletedTooOften, rule::kRegenerated},
      {rule::kPanics, rule::kExits, rule::kHangs},
      {rule::kNeedlesslyReplaced, rule::kReplacedTooOften, rule::kTemplateChanged, rule::kNotReady,
       rule::kDoesNotRecover, rule::kMissing, rule::kResurrected, rule::kNeverDeleted, rule::kLacksPermission}};
  const auto found = std::ranges::find_if(kRules, [&](const auto& rules) { return rules.contains(problem.rule); });
  const std::string_view resource = ResourceOfKey(problem.object);
  const bool is_workload = resource == "statefulsets" || resource == "deployments" || resource == "daemonsets";
  // Pods that keep running matter more than the configuration that stays with them.
  if (is_workload && (problem.rule == rule::kStillExists || problem.rule == rule::kLeftBehind))
    return static_cast<int>(kRules.size()) - 1;
  const bool is_slight = problem.field.starts_with("status.") || problem.field.starts_with("metadata.");
  return static_cast<int>(found - kRules.begin()) + (found == kRules.end() && is_slight ? 1 : 0);
}

std::string WithoutValues(std::string_view text) {
  std::string plain;
  for (size_t at = 0; at < text.size(); ++at) {
    if (std::isdigit(static_cast<unsigned char>(text[at])) != 0) continue;
    plain += text[at];
    const size_t end = text[at] == '"' || text[at] == '[' ? text.find(text[at] == '"' ? '"' : ']', at + 1) : text.npos;
    if (end == std::string_view::npos) continue;
    plain += text[end];
    at = end;
  }
  return plain;
}

std::string SignatureOf(const Finding& problem) {
  Finding general{.rule = problem.rule, .object = problem.object, .field = problem.field};
  // A wrong value is one symptom, whichever comparison has shown it.
  if (general.rule == rule::kValueLasts || general.rule == rule::kRegenerated) general.rule = rule::kDiffers;
  if (general.rule == rule::kPanics) general.field = problem.actual;
  // The code that handles one key of a map handles all.
  for (const std::string_view map : {"metadata.annotations.", "metadata.labels."}) {
    const size_t at = general.field.find(map);
    if (at != std::string::npos && general.rule != rule::kRefusedWrite) general.field.resize(at + map.size() - 1);
  }
  general.field = WithoutValues(general.field);
  // Objects without a namespace are told apart by their names.
  const bool is_namespaced = general.object.find('/') != std::string::npos;
  return reports::Signature(general) + (is_namespaced ? "" : " " + WithoutValues(general.object));
}

std::vector<std::string> CausesOf(const Findings& problems) {
  std::vector<std::string> of_status;
  std::vector<std::string> others;
  for (const Finding& problem : problems) {
    std::string key = SignatureOf(problem);
    if (problem.rule == rule::kPanics && problem.evidence.size() > 1) {
      // The innermost frame of Go is the first, and that of Python is the last.
      const bool is_python = WithoutValues(problem.actual).find("Error") != std::string::npos;
      const std::string& frame = is_python ? problem.evidence.back() : problem.evidence[1];
      key += frame.substr(0, frame.find(" +0x"));
    }
    (problem.field.starts_with("status.") ? of_status : others)
        .push_back(problem.cause.empty() ? (IsOfProcess(problem) ? "" : problem.check) + " " + key : problem.cause);
  }
  return others.empty() ? of_status : others;
}

Findings CommonProblems(Findings first, const Findings& other) {
  std::set<std::string> known;
  for (const Finding& problem : other) known.insert(SignatureOf(problem));
  std::erase_if(first, [&](const Finding& problem) { return !known.contains(SignatureOf(problem)); });
  return first;
}

}  // namespace kp::chaos::operators
