// The Pod Security Standards, to which the labels of a namespace keep its pods.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kDeployments;
using client::kNamespaces;
using client::kPods;
using client::PatchType;

namespace {

const client::WriteOptions kDry{.dry_run = true, .field_manager = {}, .field_validation = {}};

// Gives the namespace of the test labels such as {"enforce": "baseline"}; null takes one away.
api::ApiResult<Value> LabelNamespace(Context& t, const std::map<std::string, Value>& labels) {
  if (labels.contains("enforce")) t.LeaveAlone(PodAspect::kNamespaceLevel);
  Value all = Value::EmptyObject();
  for (const auto& [mode, value] : labels) all = all.With("pod-security.kubernetes.io/" + mode, value);
  return t.Patch(kNamespaces, t.ns(), PatchType::kMerge, Obj({{"metadata", Obj({{"labels", all}})}}));
}

// The labels for a level. The PodSecurityConfiguration of a user's cluster can have another default version.
std::map<std::string, Value> WithLatestVersion(Context& t, const std::string& mode, std::string_view level) {
  if (!IsRemote(t)) return {{mode, level}};
  return {{mode, level}, {mode + "-version", "latest"}};
}

Value PodWith(std::string_view name, const Value& security) {
  return PodOf(name, {Container("c").With("securityContext", security)});
}

Value Privileged(std::string_view name) { return PodWith(name, Obj({{"privileged", true}})); }

// What the restricted level asks for, but for a seccomp profile.
Value Careful(std::string_view name) {
  return PodWith(name, Obj({{"runAsNonRoot", true},
                            {"allowPrivilegeEscalation", false},
                            {"capabilities", Obj({{"drop", Arr({"ALL"})}})}}));
}

bool IsRefused(Context& t, const Value& pod) {
  const auto made = t.Create(kPods, pod, kDry);
  return !made.ok() && made.error().code() == 403;
}

std::string Warnings(const Exchange& exchange) {
  std::string text;
  for (std::string_view warning : exchange.headers.All("warning")) text += std::string(warning) + "\n";
  return text;
}

std::string WarningsOf(Context& t, const std::string& method, const std::string& path, const Value& body) {
  const bool patches = method == "PATCH";
  return Warnings(MustSend(
      t, method, path, patches ? 200 : 201,
      {.content_type = patches ? "application/merge-patch+json" : "application/json", .body = api::ToJson(body)}));
}

void ExpectWarning(Context& t, const std::string& warnings, std::string_view words) { t.ExpectSays(warnings, words); }

// --pod-patch or admission can give the test's pods a RuntimeClass, and Pod Security skips those of an exempt class.
void NeedCheckedRuntimeClass(Context& t, const Value& pod) {
  const std::string name = pod["spec"]["runtimeClassName"].str();
  if (name.empty()) return;
  t.Must(LabelNamespace(t, {{"enforce", "baseline"}}), "label the namespace");
  t.Always("Pod Security warns of the existing pods, unless they are exempt",
           [&] { return !IsRefused(t, Privileged("q")); });
  t.NotApplicable(reports::Inferred(
      "pod-security-exemption",
      "a privileged pod is admitted, as when the PodSecurityConfiguration exempts the RuntimeClass " + name));
}

}  // namespace

BEHAVIOUR("pods/standards/refuse-what-their-level-forbids") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.Cite("24a519459a 902761838d");
  t.Must(LabelNamespace(t, WithLatestVersion(t, "enforce", "baseline")), "label the namespace");
  t.Cite("24a519459a 902761838d f03338a74f");
  t.Eventually("a privileged pod is refused at the level baseline", [&] {
    const auto made = t.Create(kPods, Privileged("p"), kDry);
    return !made.ok() && t.Says(made.error().message(), "\"baseline:");
  });
  t.ExpectError(t.Create(kPods, Privileged("p"), kDry), 403, "Forbidden",
                "violates PodSecurity \"baseline:latest\": privileged (container \"c\" must not set "
                "securityContext.privileged=true)");
  t.Cite("24a519459a 34f1228ce2 902761838d f03338a74f");
  t.Must(t.Create(kPods, PodWith("q", Obj({{"privileged", false}})), kDry), "create a pod that is not privileged");
  t.Cite("24a519459a f03338a74f");
  t.Step("the restricted level wants more");
  t.Must(LabelNamespace(t, {{"enforce", "restricted"}}), "label the namespace");
  t.Eventually("a pod that says nothing is refused", [&] { return IsRefused(t, Pod("q")); });
  t.Must(
      t.Create(kPods, Careful("q").With({"spec", "securityContext", "seccompProfile", "type"}, "RuntimeDefault"), kDry),
      "create a careful pod");
  t.Cite("24a519459a");
  t.Step("all pods are allowed again");
  // Without the label, the default of the cluster's PodSecurityConfiguration applies, which can be any level.
  t.Must(LabelNamespace(t, {{"enforce", IsRemote(t) ? Value("privileged") : Value()}}), "label the namespace");
  t.Eventually("a privileged pod is accepted", [&] { return !IsRefused(t, Privileged("p")); });
}

BEHAVIOUR("pods/standards/follow-their-version") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.Must(LabelNamespace(t, WithLatestVersion(t, "enforce", "restricted")), "label the namespace");
  t.Eventually("a pod without a seccomp profile is refused", [&] { return IsRefused(t, Careful("p")); });
  t.Must(LabelNamespace(t, {{"enforce-version", "v1.18"}}), "name a release before seccomp profiles were fields");
  t.Eventually("the pod is accepted", [&] { return !IsRefused(t, Careful("p")); });
  t.Expect(IsRefused(t, Pod("q")), "one that breaks the older rules is refused");
}

BEHAVIOUR("pods/standards/warn-of-templates") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.Must(LabelNamespace(t, {{"enforce", "baseline"}}), "label the namespace");
  t.Eventually("a privileged pod is refused", [&] { return IsRefused(t, Privileged("p")); });
  const Value web = Deployment("web", 1, Obj({{"app", "web"}}));
  // If the pod is admitted after all, it must not run.
  const Value idle = Privileged("p").With({"spec", "nodeSelector"}, Obj({{"no", "node"}}));
  const Value privileged = web.With({"spec", "template", "spec"}, idle["spec"]);
  const std::string warnings = WarningsOf(t, "POST", PathTo(t, kDeployments), privileged);
  // The default for warnings in the cluster's PodSecurityConfiguration can be stricter, or name a version.
  const bool is_stricter = warnings.find(R"(PodSecurity \"restricted:)") != std::string::npos;
  const std::string standard = !IsRemote(t)  ? R"(baseline:latest\": privileged)"
                               : is_stricter ? "restricted:"
                                             : "baseline:";
  ExpectWarning(t, warnings, R"(would violate PodSecurity \")" + standard);
  ExpectWarning(t, warnings, R"(privileged (container \"c\")");
  t.EventuallyObject(kDeployments, "web", "it says why it has no pods", [&](const Value& now) {
    if (IsRemote(t) && now["status"]["replicas"].AsInt() > 0 && IsRefused(t, idle)) {
      t.NotApplicable(reports::Inferred("pod-security-exemption",
                                        "a Deployment gets a forbidden pod, as when the PodSecurityConfiguration "
                                        "exempts the user of the ReplicaSet controller"));
    }
    const Value& failure = ConditionOf(now, "ReplicaFailure");
    return t.Says(failure["message"].AsString(), "violates PodSecurity");
  });
}

BEHAVIOUR("pods/standards/can-warn-only") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.Cite("902761838d");
  t.Must(LabelNamespace(t, WithLatestVersion(t, "warn", "baseline")), "label the namespace");
  std::string warnings;
  t.Eventually("the pod is accepted with a warning", [&] {
    warnings = WarningsOf(t, "POST", PathTo(t, kPods) + "?dryRun=All", Privileged("p"));
    return t.Says(warnings, "baseline:latest");
  });
  ExpectWarning(t, warnings, R"(would violate PodSecurity \"baseline:latest\": privileged (container \"c\")");
}

BEHAVIOUR("pods/standards/have-known-levels-and-versions") {
  const api::ApiStatus level = t.MustFail(LabelNamespace(t, {{"enforce", "strict"}}), 422, "Invalid");
  ExpectCause(t, level, "metadata.labels[pod-security.kubernetes.io/enforce]", "FieldValueInvalid");
  for (const char* version : {"1.30", "v1.030", "v2.0", ""}) {
    const api::ApiStatus wrong = t.MustFail(LabelNamespace(t, {{"audit-version", version}}), 422, "Invalid");
    ExpectCause(t, wrong, "metadata.labels[pod-security.kubernetes.io/audit-version]", "FieldValueInvalid");
  }
  t.Must(LabelNamespace(t, {{"warn", "privileged"}, {"warn-version", "latest"}}), "use valid ones");
}

BEHAVIOUR("pods/standards/warn-of-existing-pods") {
  t.LeaveAlone(PodAspect::kSecurity);
  const Value nowhere = Obj({{"no", "node"}});
  for (const char* name : {"b", "a"}) t.MustCreate(kPods, Privileged(name).With({"spec", "nodeSelector"}, nowhere));
  t.MustCreate(kPods, Pod("plain").With({"spec", "nodeSelector"}, nowhere));
  const Value labels = Obj({{"pod-security.kubernetes.io/enforce", "baseline"}});
  const std::string path = "/api/v1/namespaces/" + t.ns();
  std::string warnings;
  try {
    t.Eventually("the API server knows of the pods", [&] {
      warnings = WarningsOf(t, "PATCH", path + "?dryRun=All", Obj({{"metadata", Obj({{"labels", labels}})}}));
      return t.Says(warnings, "other pod");
    });
  } catch (const TestEnd& end) {
    if (end.kind == TestEnd::Kind::kFailed && IsRemote(t)) NeedCheckedRuntimeClass(t, t.MustGet(kPods, "a"));
    throw;
  }
  ExpectWarning(t, warnings, "violate the new PodSecurity enforce level");
  ExpectWarning(t, warnings, "a (and 1 other pod): privileged");
}

BEHAVIOUR("pods/standards/judge-changes-of-images") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.MustCreate(kPods, Privileged("p").With({"spec", "nodeSelector"}, Obj({{"no", "node"}})));
  t.Must(LabelNamespace(t, {{"enforce", "baseline"}}), "label the namespace");
  t.Eventually("another such pod is refused", [&] { return IsRefused(t, Privileged("q")); });
  t.MustPatch(kPods, "p", PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"a", "b"}})}})}}));
  const Value step = Obj({{"op", "replace"}, {"path", "/spec/containers/0/image"}, {"value", "other"}});
  t.ExpectError(t.Patch(kPods, "p", PatchType::kJson, Arr({step})), 403, "Forbidden", "violates PodSecurity");
  const Value debugger = Obj({{"name", "d"}, {"image", "other"}, {"securityContext", Obj({{"privileged", true}})}});
  t.ExpectError(t.Patch(kPods, "p", PatchType::kStrategic,
                        Obj({{"spec", Obj({{"ephemeralContainers", Arr({debugger})}})}}), "ephemeralcontainers"),
                403, "Forbidden", "violates PodSecurity");
}

}  // namespace kp::conformance
