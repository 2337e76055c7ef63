// The termination of one ConfigMap, custom resource or pod: its finalizers, its grace period, and the preconditions of
// its deletion. The pod is bound to a node that does not exist, so no kubelet completes its deletion.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kHeld{
    "A deleted object stays while it has finalizers, and goes with the last one unless a grace period is left. Its "
    "finalizers can then be removed and reordered, but not added. Their names must be qualified.",
    "concepts/overview/working-with-objects/finalizers/#how-finalizers-work",
    "0f983792ee 9c799e5df2 098e16393c 934f55848c 2bfd9da903 70fcef6cf8 4ec8f1fc65 8f01a1f3b5 5d7021de00 cb25503ea0 "
    "14d1ea76bf 3133560866 92d2257ada d8d1267eb8 8c6c197b2f"};
constexpr Rule kDeadline{
    "Only a deletion sets deletionTimestamp, which is the end of the grace period. Neither of them can be unset or "
    "extended afterwards.",
    "reference/kubernetes-api/common-definitions/object-meta/#Read-only",
    "de0beb5595 f2e11dd1ac 29c7514bc2 7abeb1734f 9814bb6f4a 42f5b67589 5bb7509f0b f192ce91c6"};
constexpr Rule kDeleteOptions{
    "A deletion has the requested grace period, or else that of the object. It is refused with 409 unless its "
    "preconditions hold.",
    "reference/kubernetes-api/common-definitions/delete-options/",
    "4e7251f25e 546a33af27 f7fd274de8 5a4632f361 04ef8254e0"};

constexpr int64_t kClockSkewSeconds = 60;  // between API servers; all grace periods differ by more

Value DrawOwnFinalizers(Draw& draw) {
  const Value a = "kubeproof.test/a";
  const Value b = "kubeproof.test/b";
  return draw.Pick("finalizers", {Arr({a}), Arr({a, b}), Arr({a, b}), Arr({b, a}), Arr({b}), Value::EmptyArray(),
                                  Value::EmptyArray()});
}

Value DrawTerminationStep(Draw& draw) {
  const std::string what = draw.Text("do", {"delete", "delete", "delete", "finalizers", "finalizers", "unqualified",
                                            "deletionTimestamp", "deletionGracePeriodSeconds"});
  Value step = Obj({{"do", what}, {"pauses", what == "delete" && draw.Flag("pauses", 3)}});
  if (what != "delete") draw.Set(step, "verb", {"merge", "put", "json"});
  if (what == "unqualified")
    return step.With(
        "value", draw.Pick("name", {"plain", "plain", "kubeproof.test/", "kubeproof.test/a b", "kubeproof.test/a/b"}));
  if (what == "finalizers") return step.With("value", DrawOwnFinalizers(draw));
  if (what == "deletionTimestamp") return step.With("value", draw.Pick("time", {nullptr, "2099-01-01T00:00:00Z"}));
  if (what == "deletionGracePeriodSeconds") return step.With("value", draw.Pick("seconds", {nullptr, 5000}));
  if (what != "delete") return step;
  draw.Set(step, "grace", {nullptr, nullptr, 0, 200, 400, 800});
  draw.Set(step, "uid", {nullptr, nullptr, nullptr, "own", "own", "other"});
  draw.Set(step, "resourceVersion", {nullptr, nullptr, nullptr, "latest", "first"});
  return step;
}

Value DrawTermination(Draw& draw) {
  return Obj({{"kind", draw.Pick("kind", {"ConfigMap", "Pod", "Thing", "Pod"})},
              {"claims-deletion", draw.Flag("claims-deletion", 4)},
              {"terminationGracePeriodSeconds", draw.Pick("terminationGracePeriodSeconds", {400, 600, 0})},
              {"finalizers", DrawOwnFinalizers(draw)},
              {"steps", draw.List("steps", 3, 12, DrawTerminationStep)}});
}

class TerminationTrial {
 public:
  TerminationTrial(Trial& t, const things::OwnKind& kind, const Value& input)
      : t_(t),
        is_pod_(input["kind"] == Value("Pod")),
        resource_(is_pod_                           ? client::kPods
                  : input["kind"] == Value("Thing") ? kind.resource
                                                    : client::kConfigMaps) {
    Value object = is_pod_ ? Pod(name_).With({"spec", "nodeName"}, t.Name("absent")) : ConfigMap(name_);
    if (resource_ == kind.resource) object = kind.Object(name_, "{}");
    if (input["claims-deletion"].AsBool()) {
      object = object.With({"metadata", "deletionTimestamp"}, "2099-01-01T00:00:00Z")
                   .With({"metadata", "deletionGracePeriodSeconds"}, 5000);
    }
    if (is_pod_)
      object = object.With({"spec", "terminationGracePeriodSeconds"}, input["terminationGracePeriodSeconds"]);
    first_ = live_ = t.MustCreate(resource_, object.With({"metadata", "finalizers"}, input["finalizers"]));
    for (const std::string field : {"deletionTimestamp", "deletionGracePeriodSeconds"})
      t.Equal(kDeadline, field + " of a new object", live_["metadata"][field], nullptr);
  }

  void Play(const Value& step) {
    if (live_.is_null()) return;
    // Times are stored in whole seconds.
    if (step["pauses"].AsBool() && IsTerminating(live_)) t_.Sleep(1s);
    const std::string what = step["do"].str();
    const Value before = live_;
    verb_ = step["verb"].str();
    after_ = " after the step " + api::ToJson(step);
    if (what == "delete") {
      Delete(step, before);
    } else if (what == "finalizers") {
      SetFinalizers(step["value"], before);
    } else if (what == "unqualified") {
      const Value answer = Write("finalizers", FinalizersIn(before).Append(step["value"]), true);
      const bool is_known = !resource_.group.empty() && step["value"] == Value("plain") && !IsTerminating(before);
      postponed_.Check([&] {
        t_.Equal(kHeld, "the finalizer " + api::ToJson(step["value"]), answer, "refused",
                 is_known ? "custom-resources-take-unqualified-finalizers" : "");
      });
    } else {
      (void)Write(what, step["value"], false);
      ExpectState(before, FinalizersIn(before));
    }
  }

  void Finish() const { postponed_.Finish(); }

 private:
  static Value FinalizersIn(const Value& object) {
    return object["metadata"]["finalizers"].empty() ? Value::EmptyArray() : object["metadata"]["finalizers"];
  }
  static Value GraceIn(const Value& object) { return object["metadata"]["deletionGracePeriodSeconds"]; }
  int64_t SecondsIn(const Value& object, std::string_view field) {
    const Result<WallTime> time = ParseRfc3339(object["metadata"][field].AsString());
    t_.Equal(kDeadline, std::string(field) + after_, time.ok() ? "a time" : "absent", "a time");
    return std::chrono::duration_cast<std::chrono::seconds>(time->time_since_epoch()).count();
  }
  int64_t Age() { return std::chrono::duration_cast<std::chrono::seconds>(t_.cluster().env().Now() - began_).count(); }

  void Read() {
    const Context::ApiResult found = t_.Get(resource_, name_);
    live_ = !found.ok() && found.error().code() == 404 ? Value() : t_.Must(found, "get " + name_);
    if (std::ranges::count(t_.steps(), reports::Reason::kRetried, &StepRecord::reason) > 0)
      t_.Discard("a request was repeated");
    if (is_pod_ && Age() > 30) t_.Discard("the pod garbage collector may have deleted the pod");
    for (const Value& object : {first_, live_}) {
      for (const Value& finalizer : object["metadata"]["finalizers"].items()) {
        if (!finalizer.str().starts_with("kubeproof.test/")) t_.Discard("somebody else has added a finalizer");
      }
    }
  }

  std::string Write(std::string_view field, const Value& value, bool dry_run) {
    const client::WriteOptions options{.dry_run = dry_run};
    const Value merge = Obj({{"metadata", Obj({{field, value}})}});
    const Value json = Arr({Obj({{"op", "add"}, {"path", "/metadata/" + std::string(field)}, {"value", value}})});
    const Context::ApiResult result =
        verb_ == "put"    ? t_.Update(resource_, live_.With({"metadata", field}, value), "", options)
        : verb_ == "json" ? t_.Patch(resource_, name_, client::PatchType::kJson, json, "", options)
                          : t_.Patch(resource_, name_, client::PatchType::kMerge, merge, "", options);
    if (!result.ok() && result.error().code() == 409) t_.Discard("somebody else has changed the object");
    if (!dry_run) Read();
    return result.ok() ? "accepted" : "refused";
  }

  // Returns whether the object is still there. `grace` is null unless it is terminating.
  bool ExpectPresence(const Value& finalizers, const Value& grace) {
    std::vector<Value> allowed;
    if (grace.is_null() || !finalizers.empty() || grace.AsInt() > 0) allowed.emplace_back("present");
    if (!grace.is_null() && finalizers.empty()) allowed.emplace_back("gone");
    t_.OneOf(kHeld, "the object" + after_, live_.is_null() ? "gone" : "present", allowed);
    if (live_.is_null()) t_.Saw("removed");
    if (!live_.is_null()) t_.Equal(kHeld, "the list of finalizers" + after_, FinalizersIn(live_), finalizers);
    return !live_.is_null();
  }

  void ExpectState(const Value& before, const Value& finalizers) {
    if (!ExpectPresence(finalizers, IsTerminating(before) ? Value(GraceIn(before).AsInt()) : Value())) return;
    for (const std::string field : {"deletionTimestamp", "deletionGracePeriodSeconds"})
      t_.Equal(kDeadline, field + after_, live_["metadata"][field], before["metadata"][field]);
  }

  void SetFinalizers(const Value& wanted, const Value& before) {
    const Value old = FinalizersIn(before);
    const auto is_new = [&](const Value& each) { return std::ranges::count(old.items(), each) == 0; };
    const bool is_late = IsTerminating(before) && std::ranges::any_of(wanted.items(), is_new);
    t_.Equal(kHeld, "the change of the finalizers from " + api::ToJson(old) + " to " + api::ToJson(wanted),
             Write("finalizers", wanted, false), is_late ? "refused" : "accepted");
    if (is_late) t_.Saw("refused");
    ExpectState(before, is_late ? old : wanted);
  }

  void Delete(const Value& step, const Value& before) {
    client::DeleteOptions options{.grace_period_seconds = step["grace"].AsInt(-1)};
    if (step.Has("uid")) options.precondition_uid = step["uid"] == Value("own") ? UidOf(before) : "other";
    if (step.Has("resourceVersion"))
      options.precondition_resource_version = VersionOf(step["resourceVersion"] == Value("first") ? first_ : before);
    const bool is_stale = step.Has("resourceVersion") && options.precondition_resource_version != VersionOf(before);
    const bool conflicts = is_stale || step["uid"] == Value("other");
    const Context::ApiResult result = t_.Delete(resource_, name_, options);
    Read();
    if (!conflicts && !result.ok() && VersionOf(live_) != VersionOf(before))
      t_.Discard("somebody else has changed the object");
    t_.Equal(kDeleteOptions, "the response" + after_, result.ok() ? Value("success") : result.error().code(),
             conflicts ? Value(409) : "success");
    if (conflicts) return ExpectState(before, FinalizersIn(before));

    // The text does not say which kinds have a grace period, or whether a repeated deletion has the default one.
    const int64_t asked = step["grace"].AsInt(before["spec"]["terminationGracePeriodSeconds"].AsInt());
    const int64_t old = GraceIn(before).AsInt(asked);
    std::vector<Value> graces = {std::min(asked, old)};
    if (!step.Has("grace")) graces.emplace_back(old);
    if (!is_pod_) graces.emplace_back(0);
    if (!ExpectPresence(FinalizersIn(before), step.Has("grace") ? std::min(asked, old) : old)) return;
    const int64_t grace = GraceIn(live_).AsInt();
    t_.OneOf(kDeleteOptions, "deletionGracePeriodSeconds" + after_, grace, graces);
    t_.Saw(grace > 0 ? "in its grace period" : "held");
    ExpectDeadline(before, grace);
  }

  void ExpectDeadline(const Value& before, int64_t grace) {
    const int64_t deadline = SecondsIn(live_, "deletionTimestamp");
    if (t_.UnderFaults()) return;  // A fault may shift the clock.
    t_.InRange(kDeadline, "the number of seconds from the creation to deletionTimestamp" + after_,
               deadline - SecondsIn(first_, "creationTimestamp"), grace - kClockSkewSeconds,
               grace + Age() + kClockSkewSeconds);
    if (!IsTerminating(before)) return;
    t_.InRange(kDeadline, "the shift of deletionTimestamp in seconds" + after_,
               deadline - SecondsIn(before, "deletionTimestamp"), INT32_MIN, 0);
  }

  Trial& t_;
  const bool is_pod_;
  const client::Resource resource_;
  const std::string name_ = t_.Name("a");
  const Time began_ = t_.cluster().env().Now();
  Value first_;
  Value live_;  // null when it is gone
  std::string verb_;
  std::string after_;
  Postponed postponed_;
};

}  // namespace

BEHAVIOUR("properties/gc/finalizers") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith("{type: object}")}));
  const auto check = [&](Trial& trial, const Value& input) {
    TerminationTrial termination(trial, kind, input);
    for (const Value& step : input["steps"].items()) termination.Play(step);
    termination.Finish();
  };
  CheckModel(t, {.generate = DrawTermination,
                 .check = check,
                 .outcomes = {"held", "in its grace period", "refused", "removed"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 130 : 36});
}

}  // namespace kp::conformance
