#include "conformance/engine/admission_survey.h"

#include "conformance/context.h"
#include "conformance/guest/admission_changes.h"
#include "conformance/guest/direct_call.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/probe_site.h"
#include "conformance/guest/refusal.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;
using conformance::CallDirectly;
using conformance::kEnforceLabel;
using conformance::PolicyIn;
using Response = api::ApiResult<Value>;

Response TryNamespace(fixtures::Cluster& cluster, const AdmissionSurveyOptions& options, const Value& labels) {
  const Value metadata =
      Obj({{"name", options.settings.mark + "-dry-run"}, {"labels", labels.With(kRunLabel, options.settings.mark)}});
  return CallDirectly(cluster, {"POST", "/api/v1/namespaces?dryRun=All", Obj({{"metadata", metadata}})});
}

// A test raises the level of its namespace by a patch, which a preview has no namespace for.
Response TryLevel(fixtures::Cluster& cluster, const AdmissionSurveyOptions& options, std::string_view level) {
  if (options.ns.empty())
    return TryNamespace(cluster, options, options.settings.namespace_labels.With(kEnforceLabel, level));
  const Value patch = Value().With({"metadata", "labels", kEnforceLabel}, level);
  return CallDirectly(cluster, {"PATCH", "/api/v1/namespaces/" + options.ns + "?dryRun=All", patch});
}

void SurveyNamespaces(fixtures::Cluster& cluster, const AdmissionSurveyOptions& options, AdmissionSurvey& survey) {
  Value labels = options.settings.namespace_labels;
  Response made = TryNamespace(cluster, options, labels);
  if (!made.ok() && !labels.Has(kEnforceLabel)) {
    labels = labels.With(kEnforceLabel, "restricted");
    if (Response labelled = TryNamespace(cluster, options, labels); labelled.ok()) made = std::move(labelled);
  }
  if (!made.ok()) {
    if (survey.is_preview) survey.namespace_refusal = PolicyIn(made.error().message());
    return;
  }
  for (const api::Member& label : (*made)["metadata"]["labels"].members()) {
    const std::string key(label.key.text());
    if (key == kEnforceLabel) survey.level = label.value.str();
    if (labels[key] == label.value || key == kRunLabel || key == "kubernetes.io/metadata.name") continue;
    survey.added_labels.push_back(key + "=" + label.value.str());
  }
  for (const char* level : {"baseline", "privileged"}) {
    const Response tried = TryLevel(cluster, options, level);
    if (tried.ok() && (*tried)["metadata"]["labels"][kEnforceLabel] != Value(level)) {
      survey.refused_levels[level] = "admission replaces the label";
    } else if (!tried.ok() && !PolicyIn(tried.error().message()).empty()) {
      survey.refused_levels[level] = PolicyIn(tried.error().message());
    }
  }
  survey.ignores_levels = TryNamespace(cluster, options, labels.With(kEnforceLabel, "no-level")).ok();
}

// No level but `privileged` allows it.
Value BeyondBaseline(const Value& pod) { return pod.With({"spec", "hostIPC"}, true); }

// Of the message `violates PodSecurity "restricted:latest": ...`. This plugin runs before policies and webhooks.
// text of: the API server
std::string LevelIn(const Response& response) {
  constexpr std::string_view kWords = "violates PodSecurity \"";
  if (response.ok()) return "";
  const std::string& message = response.error().message();
  const size_t at = message.find(kWords);
  if (at == std::string::npos) return "";
  const size_t begin = at + kWords.size();
  return message.substr(begin, message.find(':', begin) - begin);
}

void SurveyPods(fixtures::Cluster& cluster, const TestSettings& settings, const std::string& ns,
                AdmissionSurvey& survey) {
  const Value spec = settings.image.PodSpec(api::Arr({settings.image.Container("c", {})}));
  const Value pod = settings.Fit(Obj({{"metadata", Value::EmptyObject()}, {"spec", spec}}));
  const Response made = DryRunPod(cluster, ns, pod);
  if (made.ok()) {
    if (survey.is_preview) survey.pod_changes = ChangesByAdmission(pod, *made);
  } else if (const auto end = EndOfGuest(made.error(), /*is_other=*/false)) {
    if (end->kind == TestEnd::Kind::kInapplicable) survey.pod_refusal = end->AsLack();
  } else if (const std::string limit = ForeignLimitIn(made.error().message(), {}); !limit.empty()) {
    survey.pod_refusal = RejectedObjects(limit);
  }
  // The namespace of a preview shows the cluster's default only if it has no level of its own.
  if (survey.is_preview) {
    const Value labels = ReadDirectly(cluster, "/api/v1/namespaces/" + ns)["metadata"]["labels"];
    if (survey.level != "privileged" || labels.Has(kEnforceLabel)) return;
  }
  const std::string level = LevelIn(DryRunPod(cluster, ns, BeyondBaseline(pod)));
  if (!level.empty()) survey.level = level;
}

// Source: Admission.ValidatePod of k8s.io/pod-security-admission, which skips exempt users and runtime classes.
bool IsExempt(fixtures::Cluster& cluster, const AdmissionSurveyOptions& options) {
  TestSettings settings = options.settings;
  settings.namespace_labels = settings.namespace_labels.With(kEnforceLabel, "restricted");
  const Result<ProbeSite> site = CreateProbeSite(cluster, settings);
  if (!site.ok()) return false;
  const bool is_exempt = site->labels[kEnforceLabel] == Value("restricted") &&
                         DryRunPod(cluster, site->ns, BeyondBaseline(ProbePod(settings, "p", "p", {}))).ok();
  (void)CallDirectly(cluster, {"DELETE", "/api/v1/namespaces/" + site->ns});  // the run's clean-up also finds it
  return is_exempt;
}

}  // namespace

AdmissionSurvey SurveyAdmission(fixtures::Cluster& cluster, const AdmissionSurveyOptions& options) {
  AdmissionSurvey survey;
  survey.is_preview = options.ns.empty();
  SurveyNamespaces(cluster, options, survey);
  SurveyPods(cluster, options.settings, survey.is_preview ? "default" : options.ns, survey);
  if (options.checks_exemption && !survey.is_preview && !survey.ignores_levels) {
    survey.is_exempt = IsExempt(cluster, options);
  }
  return survey;
}

Status NoNamespace(const std::string& refusal) {
  const bool is_policy = !PolicyIn(refusal).empty();
  return {Code::kPermissionDenied,
          "cannot create a test namespace: " + refusal +
              (is_policy ? "; if a policy requires labels, set them with --namespace-labels" : "")};
}

std::string AdmissionSurvey::ToText() const {
  std::vector<std::string> lines;
  if (!namespace_refusal.empty()) {
    lines.push_back("warning: the run could not start, because a policy rejects its namespaces: " + namespace_refusal +
                    "\n  if it requires labels, set them with --namespace-labels");
  }
  if (!added_labels.empty()) lines.push_back("admission labels new namespaces: " + Join(added_labels, ", "));
  if (ignores_levels) {
    lines.emplace_back("Pod Security: the API server does not check the labels of namespaces");
  } else if (is_exempt) {
    lines.emplace_back("Pod Security: a forbidden test pod is admitted, as if its user or its RuntimeClass is exempt");
  } else if (level != "privileged") {
    lines.push_back("Pod Security: test namespaces start at the level " + level);
  }
  for (const auto& [refused, why] : refused_levels) {
    lines.push_back("Pod Security: test namespaces may not have the level " + refused + ": " + why);
  }
  if (!pod_changes.empty())
    lines.push_back("in the namespace default, admission changes pods: " + Join(pod_changes, ", "));
  if (is_preview && pod_refusal) {
    const bool lacks_right = pod_refusal->reason == reports::Reason::kPermission;
    lines.push_back("in the namespace default, " + pod_refusal->message +
                    "\n  if the same holds in new namespaces, the tests with pods need " +
                    (lacks_right ? "the rules of --print-rbac" : "--pod-patch FILE"));
  }
  return Join(lines, "\n");
}

}  // namespace kp::conformance
