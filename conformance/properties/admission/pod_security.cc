// The pods that Pod Security admission rejects or warns of. Each starts as a restricted pod and gets a change or two.
// The few pods that are stored differ only in their security context, and no scheduler handles them.
#include <algorithm>

#include "conformance/behaviours/exchange.h"
#include "conformance/properties/admission/pod_changes.h"
#include "conformance/properties/admission/pod_standards.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kModes{
    "A pod is rejected exactly if it violates the level and version of the mode enforce. A pod or a template gets a "
    "warning exactly if it violates those of the mode warn.",
    "concepts/security/pod-security-standards/#profile-details",
    "51af7f9343 108fb3b49b bc7886e603 dcb60b1aa8 4a2f342a9a d46ba3813b b33d1ee3c3 42deca8953 7655f9cee8 39299a16b0 "
    "461769123a 38fcf84f15 8bca1d4210 079dd6f5b0 a57fdd1abe 2a8f8629f0 35c207a616 240cc3fba2 f50a7b098a 6d4adc907b "
    "337c4d9848 3b2896084d ac899a02b6 194036fb88 b5c1b1d1c7 1e73372eec 302a9cffd5 9b1542745a aca4f505f1 42d8ceba9e "
    "99be4e2975 e52def00b6 cd342c646b 38a769a41e 166da48054 6a70f6e866 35b0f182db 954a794d2b 6091b9e5ed e3494366d2 "
    "69d34004b0 c3d7fa8bdc 15768e1a59 8c9cf9a674 e33837234e f48c55c00a 306ac1bb39 edffeab82b cc83f476b6 aa6ac32b60 "
    "157fac5c52 a604348486 d7c8ebb6e8 678af06c6e 4630be5fd8 8c2c3fd687 60bc149105 d8177116f4 1a2d022ecd 5c05cfb282 "
    "ad6a3382b0 784f5d95c9 c99b076970 62c80263ca 3ef761e1f9 56b53df08f 087db78b38 39762d4e51 978f945c01 81b7a6d79b "
    "32ba48c57f 748b6b97d9 c3c0d8aee4 ed7bf60f60 d5db3664e7 81d6a9ad76 cb3f59f379 282682b48f 511b11a149 fa1a4a6136 "
    "a204f472aa fc75d78350 b722efea8f cef58fd57c 3b3d940353 bd162ce0d6 5b1da43a41 8b50ade85c 1bb6e09aeb 849e02b2be "
    "c931cb3a30 f0d5f24bb9 c7e6258c3f c4c42a2620 6dd1be3066 2b8b19a3b9 9d0b777f57 78e21bef66 27ef8a88b6 56547f61e5 "
    "b26b3eb87f 5391e405ae 0da24efcc7 379118c12c 60ff23bc9e 7825264a40 e9fb22c199 0baf10f39b e354a1b932 33c6e958d3 "
    "093fe9f865 760d208bf2 a20a7e00bc 8b9847b808 3d269ef876 052da3adbe d77a25d074 2b172a4eb5 72e12d265b 0225334ffb "
    "cbc9a86ca7 7d20c205c1 befc2f53ce 3dcfefd8f3 11a4e2f411 2e1564c8a2 81f04c7d9d 7f8db5184a 4651799ea3 2ad8e6845a "
    "427f0c09c2 b838a32551 c73929eab7 897f231848 4f7060a543 2a8caca4c7 b3b30f89d4 44854d36de de587fe036 fa5b9c241f "
    "fbfba32f1c 72645e89d4 7461bb9862 6063e4a37d e1f6503df5 c1d8347243 07a00ead25 fb70d643df 452c40c442 37d4f75a57 "
    "23b3c38227 b47c70004c 94516fb9c0 c0d218af89 18317cd47f c602806e1f fbe1e94c6b 6ba784d4c4 31be271a48 e435a84845 "
    "be83763558 c179fc394f 98b989998c 34e0656e98 7f0d0271de 843064296a 706a94e382 9428dad41c f20dbcbfe2 7791461096 "
    "438508cfa6 a51eb2d82b a746d6f6c5 1330e4ad14 e064e8cc41 202639ae68"};
constexpr Rule kPodUpdates{
    "An update of a pod that violates the enforced level is rejected, unless it changes only metadata, tolerations or "
    "activeDeadlineSeconds.",
    "concepts/security/pod-security-admission/#exemptions", "5dc190db68 4f982b7c5d"};
constexpr Rule kExistingPods{
    "A change of the enforced level or version gets a warning exactly if a pod of the namespace violates the new one.",
    "tasks/configure-pod-container/enforce-standards-namespace-labels/"
    "#add-labels-to-existing-namespaces-with-kubectl-label"};
constexpr Rule kLabelValues{
    "The label of a mode must be a level, and that of its version must be latest or like v1.30.",
    "reference/labels-annotations-taints/#pod-security-kubernetes-io-enforce",
    "746bd3b561 a5113b2300 a7ce45bcd8 86220c1502 a4eb66cde8 6090045dfd"};
constexpr const char* kLabelPrefix = "pod-security.kubernetes.io/";

// The updates with `checked` are not exempt.
constexpr char kUpdatesOfPods[] = R"(
- {patch: {metadata: {labels: {a: b}, annotations: {a: b}}}}
- {patch: {spec: {activeDeadlineSeconds: 1000}}}
- {patch: {spec: {tolerations: [{key: kubeproof.test/a, operator: Exists}]}}, appends: true}
- {checked: containers}
- {checked: initContainers}
)";

// The first kStorableWorkloads of them can be stored without creating pods, and their templates can be updated.
const std::vector<Value>& WorkloadResources() {
  static const auto* const kAll =
      new std::vector<Value>{"podtemplates",           "deployments", "replicasets", "statefulsets",
                             "replicationcontrollers", "cronjobs",    "daemonsets",  "jobs"};
  return *kAll;
}
constexpr int64_t kStorableWorkloads = 6;

Value QueryOf(const Value& change, const Value& place, const Value& inherits, const Value& resource = "pods") {
  return Obj({{"changes", Arr({change.With("place", place)})}, {"resource", resource}, {"inherits", inherits}});
}

// The labels of a phase lack their prefix. A version is a number, and 0 stands for "latest".
Value PhaseOf(const Value& enforce, int64_t enforce_version, const Value& warn, int64_t warn_version,
              const Value& queries) {
  const Value labels =
      Obj({{"enforce", enforce}, {"enforce-version", enforce_version}, {"warn", warn}, {"warn-version", warn_version}});
  return Obj({{"labels", labels}, {"queries", queries}});
}

// Each change in each place, each kind of workload, and both sides of each version that changes a control.
Value DrawSweep(Draw& draw) {
  const std::vector<Value> inheritance = {"yes", "no", "overrides"};
  auto turn = static_cast<size_t>(draw.Between("turn", 0, 2));
  std::vector<Value> queries;
  for (const Value& change : PodChanges()) {
    const bool is_inherited = change["context"].Has("runAsNonRoot") || change["context"].Has("seccompProfile");
    for (const Value& place : PlacesOf(change)) {
      const size_t ways = is_inherited && (place == Value("pod") || place == Value("second")) ? 3 : 1;
      for (size_t i = 0; i < ways; ++i) queries.push_back(QueryOf(change, place, inheritance[turn++ % 3]));
    }
    // This shows the verdict of the level restricted for a pod that the level baseline rejects.
    queries.push_back(QueryOf(change, "second", "no", WorkloadResources()[turn++ % WorkloadResources().size()]));
  }
  Value phases = Arr({PhaseOf("baseline", 0, "restricted", 0, Value::Array(queries))});
  const Value edges = PodChangesAtEdges();
  for (const Value& edge : edges.items()) {
    // A warning shows only if the pod is admitted, so the mode warn gets the stricter version.
    const int64_t version = edge["version"].AsInt();
    const bool tightens = version < 25 || version == 34;
    phases = phases.Append(PhaseOf(edge["level"], version - (tightens ? 1 : 0), edge["level"],
                                   version - (tightens ? 0 : 1), Arr({QueryOf(edge, "second", "no")})));
  }
  return Obj({{"phases", phases}});
}

Value DrawQuery(Draw& draw, const Value& workload) {
  const auto any = [](Draw& in) {
    const Value change = in.Pick("change", PodChanges());
    return change.With("place", in.Pick("place", PlacesOf(change)));
  };
  const Value query = Obj(
      {{"changes", draw.List("changes", 1, 2, any)}, {"inherits", draw.Pick("inherits", {"yes", "no", "overrides"})}});
  if (draw.Flag("updates a workload", 5)) return query.With("resource", workload).With("updates", true);
  return query.With("resource", draw.Flag("template", 8) ? draw.Pick("resource", WorkloadResources()) : "pods");
}

// The second phase changes or removes one label. Pods are stored between the two. Only a cluster of the tests' own is
// known to have the default levels, so labels are absent only there.
Value DrawLevels(Draw& draw, bool has_defaults) {
  const std::vector<Value> versions = {0, 0, 0, 18, 22, 24, 30, 33, 35};
  const Value workload = WorkloadResources()[static_cast<size_t>(draw.Between("workload", 0, kStorableWorkloads - 1))];
  const auto queries = [&](const char* name) {
    return draw.List(name, 1, 6, [&](Draw& in) { return DrawQuery(in, workload); });
  };
  Value labels = Value::EmptyObject();
  draw.Set(labels, "enforce", {"privileged", "privileged", "baseline", "baseline", "restricted"});
  draw.Set(labels, "warn", {"restricted", "restricted", "baseline", "privileged"});
  draw.Set(labels, "audit", {nullptr, "restricted", "privileged"});
  for (const char* key : {"enforce-version", "warn-version", "audit-version"}) draw.Set(labels, key, versions);
  const Value absent = draw.Pick("absent", {nullptr, nullptr, "enforce", "enforce-version", "warn-version"});
  if (has_defaults) labels = labels.Without(absent.AsString());
  const Value edit =
      draw.Pick("edit", {Yaml("[enforce, restricted]"), Yaml("[enforce, restricted]"), Yaml("[enforce, baseline]"),
                         Yaml("[enforce, baseline]"), Yaml("[enforce, privileged]"), Yaml("[enforce-version, 0]"),
                         Yaml("[warn, baseline]"), Yaml("[warn-version, 21]")});
  // Only a later version of the level restricted forbids some of the stored pods.
  if (edit[0] == Value("enforce-version")) labels = labels.With("enforce", "restricted").With("enforce-version", 22);
  const auto stored = [](Draw& in) {
    return in.Pick("context", {Obj({}), Yaml("{runAsUser: 0}"), Yaml("{runAsUser: 0}"),
                               Yaml("{seccompProfile: {type: Unconfined}}")});
  };
  return Obj(
      {{"phases", Arr({Obj({{"labels", labels}, {"queries", queries("before")}}),
                       Obj({{"labels", labels.With(edit[0].AsString(), edit[1])}, {"queries", queries("after")}})})},
       {"workload", workload},
       {"stored", draw.List("stored", 1, 3, stored)}});
}

client::Resource WorkloadResource(const std::string& plural) {
  return {plural.ends_with("jobs")                              ? "batch"
          : plural.ends_with("sets") || plural == "deployments" ? "apps"
                                                                : "",
          "v1", plural};
}

// The pod, or a workload that has it as its template and creates no pods if it is storable.
Value ObjectWith(Trial& t, const std::string& plural, const Value& pod) {
  if (plural == "pods") return pod;
  const Value labels = Obj({{"trial", t.prefix()}});
  const std::string group = WorkloadResource(plural).group;
  const Value pod_template =
      WithLabels(Obj({{"metadata", pod["metadata"].Without("name")}, {"spec", pod["spec"]}}), labels);
  Value spec =
      Obj({{"template", group == "batch" ? pod_template.With({"spec", "restartPolicy"}, "Never") : pod_template}});
  if (plural == "podtemplates") return spec.With({"metadata", "name"}, NameOf(pod));
  if (group == "apps") spec = spec.With({"selector", "matchLabels"}, labels);
  if (group != "batch" && plural != "daemonsets") spec = spec.With("replicas", 0);
  if (plural == "cronjobs")
    spec = Obj({{"schedule", "0 0 1 1 *"}, {"suspend", true}, {"jobTemplate", Obj({{"spec", spec}})}});
  return Named(NameOf(pod)).With("spec", spec);
}

Exchange PatchInDryRun(Trial& t, const std::string& path, const Value& patch) {
  return Send(t, "PATCH", path + "?dryRun=All",
              {.content_type = patch.is_array() ? "application/json-patch+json" : "application/merge-patch+json",
               .body = api::ToJson(patch)});
}

Exchange SendQuery(Trial& t, const std::string& plural, const Value& pod, const Value& query) {
  if (const Value& ephemeral = pod["spec"]["ephemeralContainers"]; !ephemeral.is_null()) {
    return PatchInDryRun(t, PathTo(t, client::kPods, NameOf(pod)) + "/ephemeralcontainers",
                         Value().With({"spec", "ephemeralContainers"}, ephemeral));
  }
  const bool updates = query.Has("updates");
  const std::string name = updates ? t.Name("workload") : "";
  const Value object = ObjectWith(t, plural, updates ? pod.With({"metadata", "name"}, name) : pod);
  if (!updates) {
    return Send(t, "POST", PathTo(t, WorkloadResource(plural)) + "?dryRun=All",
                {.content_type = "application/json", .body = api::ToJson(object)});
  }
  const std::string key = object.Has("spec") ? "spec" : "template";
  return PatchInDryRun(t, PathTo(t, WorkloadResource(plural), name),
                       Arr({Obj({{"op", "replace"}, {"path", "/" + key}, {"value", object[key]}})}));
}

// Other warnings have other causes, such as a deprecated annotation, but Pod Security may also word its own
// differently.
Value ResultOf(const Exchange& answer, bool& knows_wording) {
  if (answer.status >= 300) return answer.status == 403 ? "rejected" : answer.status == 422 ? "invalid" : answer.text;
  const auto warnings = answer.headers.All("warning");
  const auto is_own = [](std::string_view text) { return text.find("PodSecurity") != std::string_view::npos; };
  if (std::ranges::none_of(warnings, is_own))
    return warnings.empty() || knows_wording ? "admitted" : "admitted with another warning";
  knows_wording = true;
  return "admitted with a warning";
}

void CheckQuery(Trial& t, Judge& judge, const Value& query, const std::vector<Standard>& modes, bool& knows_wording) {
  Value pod = SecuredPod(t.Name("pod"), query["changes"], query["inherits"].AsString());
  const Value ephemeral = pod["spec"]["ephemeralContainers"];
  const std::string plural = ephemeral.is_null() ? query["resource"].str() : "pods";
  if (!ephemeral.is_null())
    pod = SecuredPod(t.Name("stored"), {}, "yes").With({"spec", "ephemeralContainers"}, ephemeral);
  Value judged;
  const auto send = [&] {
    const Exchange answer = SendQuery(t, plural, pod, query);
    // The server drops the fields of disabled features, and admission may harden a pod.
    judged = pod;
    const Value& spec = answer.body["spec"];
    for (const Value& made :
         {answer.body, answer.body["template"], spec["template"], spec.At({"jobTemplate", "spec", "template"})}) {
      if (made["spec"].Has("containers")) judged = made;
    }
    return ResultOf(answer, knows_wording);
  };
  const auto allowed = [&](const Reading& reading) {
    const Compliance enforced = plural == "pods" ? ComplianceOf(judged, modes[0], reading) : Compliance::kMet;
    const Compliance warned = ComplianceOf(judged, modes[1], reading);
    std::vector<Value> results = {"invalid"};  // some changes do not go together
    if (enforced != Compliance::kMet) results.emplace_back("rejected");
    if (enforced == Compliance::kViolated) return results;
    if (warned != Compliance::kMet) results.emplace_back("admitted with a warning");
    if (warned != Compliance::kViolated) results.emplace_back("admitted");
    results.emplace_back("admitted with another warning");
    return results;
  };
  const std::string result = judge.Await(kModes, "the pod " + api::ToJson(query), send, allowed).str();
  t.Saw(result.ends_with("warning") ? "warned" : result);
}

// The standards of the modes enforce and warn.
std::vector<Standard> ModesOf(const Value& labels, int64_t release) {
  std::vector<Standard> modes;
  for (const std::string mode : {"enforce", "warn"}) {
    const int64_t version = labels[mode + "-version"].AsInt();
    modes.push_back(
        {std::string(labels[mode].AsString("privileged")), version == 0 ? release : std::min(version, release)});
  }
  return modes;
}

Value PatchOfLabels(const Value& labels, int64_t release) {
  Value all;
  for (const std::string key : {"enforce", "enforce-version", "warn", "warn-version", "audit", "audit-version"}) {
    const Value& value = labels[key];
    const std::string version =
        value.AsInt() == 0 ? "latest" : "v1." + std::to_string(std::min(value.AsInt(), release));
    all = all.With(kLabelPrefix + key, value.is_int() ? Value(version) : value);
  }
  return Value().With({"metadata", "labels"}, all);
}

// Of those that the enforced level admits.
std::vector<Value> StorePods(Trial& t, const Value& contexts, const Standard& enforced) {
  std::vector<Value> pods;
  for (const Value& context : contexts.items()) {
    const Value pod =
        SecuredPod(t.Name(std::to_string(pods.size())), Arr({Obj({{"place", "second"}, {"context", context}})}), "yes");
    if (ComplianceOf(pod, enforced, {}) != Compliance::kMet) continue;
    t.Eventually("a pod that meets the level is admitted", [&] {
      const Context::ApiResult made = t.Create(client::kPods, pod);
      if (made.ok()) pods.push_back(*made);
      return made.ok();
    });
  }
  return pods;
}

void CheckUpdates(Trial& t, Judge& judge, const Value& pod) {
  const Value updates = Yaml(kUpdatesOfPods);
  // The checked ones come first, because they show that admission knows the level.
  for (size_t i = updates.size(); i-- > 0;) {
    const Value& update = updates[i];
    Value patch = update["patch"];
    if (update.Has("checked")) {
      const std::string path = "/spec/" + update["checked"].str() + "/" + std::to_string((i + t.lane()) % 2) + "/image";
      patch =
          Arr({Obj({{"op", "replace"}, {"path", path}, {"value", pod["spec"]["containers"][0]["image"].str() + "0"}})});
    } else if (update.Has("appends")) {
      patch = patch.With({"spec", "tolerations"}, pod["spec"]["tolerations"].Append(patch["spec"]["tolerations"][0]));
    }
    const auto send = [&] { return Value(PatchInDryRun(t, PathTo(t, client::kPods, NameOf(pod)), patch).status); };
    judge.Await(kPodUpdates, "the status for the patch " + api::ToJson(patch), send,
                [&](const Reading&) { return std::vector<Value>{update.Has("checked") ? 403 : 200}; });
  }
  t.Saw("updated in violation");
}

void CheckLevels(Trial& t, const Value& input, int64_t release, bool& knows_wording) {
  Judge judge(t, {kAllowsBufferSysctls, kAllowsImageVolumes});
  const std::string ns = PathTo(t, client::kNamespaces, t.ns());
  const std::string json = api::ToJson(input);
  if (json.find(R"("place":"ephemeral")") != std::string::npos)
    t.MustCreate(client::kPods, SecuredPod(t.Name("stored"), {}, "yes"));
  if (json.find(R"("updates")") != std::string::npos) {
    const std::string plural = input["workload"].str();
    t.MustCreate(WorkloadResource(plural), ObjectWith(t, plural, SecuredPod(t.Name("workload"), {}, "yes")));
  }
  std::vector<Value> pods;
  for (const Value& phase : input["phases"].items()) {
    const std::vector<Standard> modes = ModesOf(phase["labels"], release);
    const Value patch = PatchOfLabels(phase["labels"], release);
    const auto some = [&](Compliance compliance) {
      return std::ranges::find_if(pods,
                                  [&](const Value& pod) { return ComplianceOf(pod, modes[0], {}) == compliance; });
    };
    const auto violator = some(Compliance::kViolated);
    if (!pods.empty() && some(Compliance::kUnclear) == pods.end()) {
      const auto send = [&] { return ResultOf(PatchInDryRun(t, ns, patch), knows_wording); };
      judge.Await(kExistingPods, "the change of the namespace " + api::ToJson(patch), send, [&](const Reading&) {
        return std::vector<Value>{violator == pods.end() ? "admitted" : "admitted with a warning",
                                  "admitted with another warning"};
      });
    }
    t.MustPatch(client::kNamespaces, t.ns(), client::PatchType::kMerge, patch);
    if (violator != pods.end()) CheckUpdates(t, judge, *violator);
    for (const Value& query : phase["queries"].items()) CheckQuery(t, judge, query, modes, knows_wording);
    if (&phase == input["phases"].items().begin()) pods = StorePods(t, input["stored"], modes[0]);
  }
  judge.Finish();
}

void CheckLabelValues(Trial& t) {
  for (const std::string mode : {"enforce", "warn", "audit"}) {
    const Value wrong = Arr({Arr({mode, "Baseline"}), Arr({mode, "latest"}), Arr({mode + "-version", "1.30"}),
                             Arr({mode + "-version", "v1.30.1"}), Arr({mode + "-version", "v1"})});
    for (const Value& label : wrong.items()) {
      const Value patch = Value().With({"metadata", "labels", kLabelPrefix + label[0].str()}, label[1]);
      t.OneOf(kLabelValues, "the status for the patch " + api::ToJson(patch),
              PatchInDryRun(t, PathTo(t, client::kNamespaces, t.ns()), patch).status, {400, 403, 422});
      const ExchangeOptions creation{.content_type = "application/json",
                                     .body = api::ToJson(patch.With({"metadata", "name"}, t.prefix()))};
      t.OneOf(kLabelValues, "the status for a new namespace with " + api::ToJson(patch),
              Send(t, "POST", "/api/v1/namespaces?dryRun=All", creation).status, {400, 403, 422});
    }
  }
}

}  // namespace

BEHAVIOUR("properties/admission/pod-security") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kSecurity);
  t.LeaveAlone(PodAspect::kNamespaceLevel);
  const int64_t release = ReleaseOf(t);
  const Value plain =
      t.Must(t.Create(client::kPods, SecuredPod("plain", {}, "yes"), {.dry_run = true}), "create a restricted pod");
  if (ComplianceOf(plain, {"restricted", release}, {}) != Compliance::kMet)
    t.NotApplicable(reports::Inferred(
        "mutating-admission", "the pod has fields that the level restricted forbids, which admission may have added"));
  bool knows_wording = false;
  const auto check = [&](Trial& trial, const Value& input) { CheckLevels(trial, input, release, knows_wording); };
  const auto sweep = [&](Trial& trial, const Value& input) {
    CheckLabelValues(trial);
    check(trial, input);
  };
  CheckModel(t, {.generate = DrawSweep,
                 .check = sweep,
                 .outcomes = {"admitted", "warned", "rejected"},
                 .trials = 1,
                 .at_once = 1});
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawLevels(draw, !IsRemote(t)); },
                 .check = check,
                 .outcomes = {"updated in violation"},
                 .trials = 36,
                 .at_once = 3,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
