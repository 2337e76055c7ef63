// The options of a deletion in each of their forms, and the finalizers that they give to objects of several kinds. Dry
// runs precede the one real deletion. The pod is bound to a node that does not exist.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kChosenPolicy{
    "propagationPolicy or orphanDependents decides whether an object gets the finalizer orphan or foregroundDeletion. "
    "Without them, such a finalizer stays. Otherwise the default is Orphan for a Job, and Background for other kinds.",
    "reference/kubernetes-api/common-definitions/delete-options/",
    "58af7437af 0ada82d94d 8ff0376037 566e3e346b fbe2ec6785 7de9fcaeda da4efb544f"};
constexpr Rule kValidOptions{
    "A deletion is refused if it has both propagationPolicy and orphanDependents, an unknown policy, or an unknown "
    "directive of dryRun. Neither a refused deletion nor a dry run changes the object.",
    "reference/kubernetes-api/common-definitions/delete-options/", "07a3fd27f3 df3368eca4 fd7608709c b3d8189ea2"};
constexpr Rule kChosenGrace{"A pod gets the requested grace period, or else its own.",
                            "reference/kubernetes-api/common-definitions/delete-options/"};
constexpr Rule kAccepted{"The deletion of an object with finalizers has the status code 202.",
                         "concepts/overview/working-with-objects/finalizers/#how-finalizers-work"};

constexpr char kOwnFinalizer[] = "kubeproof.test/hold";

Value DrawDeleteRequest(Draw& draw) {
  Value options = Value::EmptyObject();
  const std::string form =
      draw.Text("form", {"default", "policy", "policy", "policy", "flag", "flag", "default", "invalid"});
  if (form == "policy") draw.Set(options, "propagationPolicy", {"Background", "Orphan", "Foreground"});
  if (form == "flag") draw.Set(options, "orphanDependents", {true, false});
  if (form == "invalid") {
    options = draw.Pick("invalid", {Yaml("{propagationPolicy: orphan}"), Yaml("{dryRun: [Some]}"),
                                    Yaml("{propagationPolicy: Orphan, orphanDependents: true}"),
                                    Yaml("{propagationPolicy: Background, orphanDependents: false}")});
  }
  draw.Set(options, "gracePeriodSeconds", {nullptr, nullptr, 200, 800});
  return Obj({{"options", options}, {"valid", form != "invalid"}, {"in-query", draw.Flag("in-query")}});
}

Value DrawDeleteOptions(Draw& draw) {
  Value finalizers = draw.Flag("held") ? Arr({kOwnFinalizer}) : Arr({});
  if (draw.Flag("preset")) finalizers = finalizers.Append(draw.Pick("finalizer", {"orphan", "foregroundDeletion"}));
  return Obj({{"kind", draw.Pick("kind", {"configmaps", "things", "jobs", "jobs", "replicasets", "pods"})},
              {"finalizers", finalizers},
              {"dry", draw.List("dry", 2, 8, DrawDeleteRequest)},
              {"real", draw.One("real", DrawDeleteRequest)},
              {"collection", draw.Flag("collection")}});
}

bool Holds(const Value& finalizers, std::string_view name) {
  return std::ranges::count(finalizers.items(), Value(name)) > 0;
}

class DeletedObject {
 public:
  DeletedObject(Trial& t, const things::OwnKind& things, const Value& input)
      : t_(t), input_(input), kind_(input["kind"].str()) {
    const Value labels = Obj({{"trial", t.prefix()}});
    resource_ = kind_ == "things" ? things.resource
                                  : client::Resource{kind_ == "jobs"          ? "batch"
                                                     : kind_ == "replicasets" ? "apps"
                                                                              : "",
                                                     "v1", kind_};
    Value object = kind_ == "things"        ? things.Object(name_, "{}")
                   : kind_ == "replicasets" ? ReplicaSet(name_, 0, labels)
                                            : Named(name_);
    if (kind_ == "jobs")
      object = object.With(
          "spec", Obj({{"suspend", true}, {"template", PodTemplate(labels).With({"spec", "restartPolicy"}, "Never")}}));
    if (kind_ == "pods")
      object = Pod(name_).With({"spec", "nodeName"}, name_).With({"spec", "terminationGracePeriodSeconds"}, 400);
    made_ = t.MustCreate(resource_, WithLabels(object, labels).With({"metadata", "finalizers"}, input["finalizers"]));
  }

  void Run() {
    const auto watcher = t_.Watch(resource_, {"trial=" + t_.prefix(), "", VersionOf(made_)});
    for (Value request : input_["dry"].items()) {
      if (request["valid"].AsBool()) request = request.With({"options", "dryRun"}, Arr({"All"}));
      const Exchange response = Delete(request, PathTo(t_, resource_, name_) + "?pretty=false");
      if (response.status >= 400) continue;
      CheckTerminating(request, response.body);
      if (!Holds(input_["finalizers"], kOwnFinalizer)) continue;
      postponed_.Check([&] {
        const bool is_known = response.status == 200 && request["options"]["orphanDependents"] != Value(false);
        t_.Equal(kAccepted, "the status code for " + api::ToJson(request), response.status, 202,
                 is_known ? "finalizers-do-not-cause-202" : "");
      });
    }
    const bool is_deleted = IsTerminating(t_.MustGet(resource_, name_));
    DiscardIfLate();
    t_.Equal(kValidOptions, "after dry runs and refusals, the object", is_deleted ? "deleted" : "unchanged",
             "unchanged");
    const std::string collection = PathTo(t_, resource_) + "?labelSelector=" + PercentEncode("trial=" + t_.prefix());
    if (Delete(input_["real"],
               input_["collection"].AsBool() ? collection : PathTo(t_, resource_, name_) + "?pretty=false")
            .status < 400) {
      const auto begins = [](const WatchRecord& event) {
        return event.type == client::EventType::kDeleted || IsTerminating(event.object);
      };
      t_.Eventually("a watch shows the deletion",
                    [&] { return watcher->ended() || std::ranges::any_of(watcher->events(), begins); });
      const auto first = std::ranges::find_if(watcher->events(), begins);
      if (first == watcher->events().end()) t_.Discard("the watch has ended");
      CheckTerminating(input_["real"], first->type == client::EventType::kDeleted ? Value() : first->object);
    }
    postponed_.Finish();
  }

 private:
  void DiscardIfLate() {
    if (kind_ == "pods" && t_.cluster().env().Now() - began_ > 30s)
      t_.Discard("the pod garbage collector may have deleted the pod");
  }

  Exchange Delete(const Value& request, std::string target) {
    ExchangeOptions options{.content_type = "application/json", .body = api::ToJson(request["options"])};
    if (request["in-query"].AsBool()) {
      options = {};
      for (const api::Member& option : request["options"].members()) {
        const Value& value = option.value.is_array() ? option.value[0] : option.value;
        target += "&" + std::string(option.key.text()) + "=" + (value.is_string() ? value.str() : api::ToJson(value));
      }
    }
    const Exchange response = Send(t_, "DELETE", target, options);
    DiscardIfLate();
    t_.Equal(kValidOptions, "the deletion " + api::ToJson(request),
             response.status < 300                              ? "accepted"
             : response.status == 400 || response.status == 422 ? "refused"
                                                                : response.text,
             request["valid"].AsBool() ? "accepted" : "refused");
    if (response.status >= 400) t_.Saw("refused");
    return response;
  }

  // `object` is a Status or null if it is gone at once.
  void CheckTerminating(const Value& request, const Value& object) {
    const Value& options = request["options"];
    const Value& before = input_["finalizers"];
    const auto policy_of = [](const Value& finalizers) -> Value {
      const bool orphans = Holds(finalizers, "orphan");
      return Holds(finalizers, "foregroundDeletion") ? (orphans ? "both" : "Foreground")
             : orphans                               ? "Orphan"
                                                     : "Background";
    };
    std::vector<Value> allowed = {kind_ == "jobs" && policy_of(before) == Value("Background") ? "Orphan"
                                                                                              : policy_of(before)};
    if (options.Has("propagationPolicy")) allowed = {options["propagationPolicy"]};
    if (options.Has("orphanDependents")) {
      const bool orphans = options["orphanDependents"].AsBool();
      allowed = {orphans ? "Orphan" : "Background"};
      // The text of this flag is only about the finalizer orphan.
      if (Holds(before, "foregroundDeletion")) allowed.emplace_back(orphans ? "both" : "Foreground");
    }
    const Value after = IsTerminating(object) ? object["metadata"]["finalizers"] : Value();
    const std::string what =
        " of " + kind_ + " with the finalizers " + api::ToJson(before) + " after " + api::ToJson(request);
    t_.OneOf(kChosenPolicy, "the policy" + what, policy_of(after), allowed);
    t_.Equal(kChosenPolicy, "the presence of the trial's finalizer" + what, Holds(after, kOwnFinalizer),
             Holds(before, kOwnFinalizer));
    t_.Saw(policy_of(after).str());
    if (kind_ != "pods") return;
    t_.Equal(kChosenGrace, "deletionGracePeriodSeconds" + what, object["metadata"]["deletionGracePeriodSeconds"],
             options["gracePeriodSeconds"].AsInt(made_["spec"]["terminationGracePeriodSeconds"].AsInt()));
  }

  Trial& t_;
  const Value input_;
  const std::string kind_;
  const std::string name_ = t_.Name("a");
  const Time began_ = t_.cluster().env().Now();
  client::Resource resource_;
  Value made_;
  Postponed postponed_;
};

}  // namespace

BEHAVIOUR("properties/gc/delete-options") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith("{type: object}")}));
  CheckModel(t, {.generate = DrawDeleteOptions,
                 .check = [&](Trial& trial, const Value& input) { DeletedObject(trial, kind, input).Run(); },
                 .outcomes = {"Background", "Foreground", "Orphan", "refused"},
                 .trials = 32});
}

}  // namespace kp::conformance
