// The delays and deadlines of workloads. They are judged only in the simulator, where no controller is late.
#include <algorithm>
#include <tuple>

#include "conformance/properties/workloads/stage.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kBackOff{"A Job replaces a failed pod after 10 seconds, and doubles that delay up to six minutes.",
                        "concepts/workloads/controllers/job/#pod-backoff-failure-policy"};
constexpr Rule kActiveDeadline{
    "A Job fails and loses its pods when it has been active for activeDeadlineSeconds since it was last resumed.",
    "concepts/workloads/controllers/job/#job-termination-and-cleanup",
    "a3ef3ef416 e8e159bd67 66e731a70c 621152ff21 718b42fbf9 6dcd5b592d cc5c11edff 9d8826bb61"};
constexpr Rule kTimeToLive{
    "A Job is deleted with its pods when its present ttlSecondsAfterFinished has passed since its end.",
    "concepts/workloads/controllers/ttlafterfinished/#cleanup-for-finished-jobs",
    "0ab85ad7b2 b39100a9c9 efee774169 8f452ece72 888b53f9e7 05fb3e2d07 641aff701e ebb297072c f699e6614e 7eef1a955f "
    "063d73337e 6e5e265ac4"};
constexpr Rule kProgressDeadline{
    "A rollout is reported as failed after progressDeadlineSeconds without progress, unless it is paused or complete. "
    "It can still complete.",
    "concepts/workloads/controllers/deployment/#failed-deployment",
    "fef9bf896c 06716e9d4c b4bb67f5df ded5793425 835aeecdf6 ad60a3efff"};
constexpr Rule kMinReady{"A pod becomes available when it has been ready for the present minReadySeconds.",
                         "concepts/workloads/controllers/deployment/#min-ready-seconds"};
constexpr Rule kLeftDisruption{
    "A disruption that did not happen counts against the budget at first, and its traces are removed after some time.",
    "reference/kubernetes-api/policy-resources/pod-disruption-budget-v1/#PodDisruptionBudgetStatus",
    "8edaa74015 781df775bd"};
constexpr Rule kVictims{
    "A ReplicaSet deletes pods by their cost, then from the node with most replicas, then the newest.",
    "concepts/workloads/controllers/replicaset/#scaling-a-replicaset", "5b599eb08a d3eb1c10b7"};

// Timestamps have whole seconds, and a controller may collect changes for a second.
constexpr Duration kEarly = 2s;
constexpr Duration kLate = 4s;

class TimerTrial {
 public:
  TimerTrial(Trial& t, const Value& input)
      : t_(t), input_(input), seconds_(input["seconds"].AsInt()), twist_(input["twist"].str()) {}

  void Run() {
    const std::string timer = input_["what is timed"].str();
    if (timer == "back-off") BackOff();
    if (timer == "active deadline") ActiveDeadline();
    if (timer == "time to live") TimeToLive();
    if (timer == "progress deadline") ProgressDeadline();
    if (timer == "minReadySeconds") MinReady();
    if (timer == "disruption") LeftDisruption();
    if (timer == "age") Victims();
    t_.Saw(timer);
    stage_.Finish();
  }

 private:
  WallTime Now() { return t_.cluster().env().Wall(); }
  WallTime In(int64_t seconds) { return Now() + std::chrono::seconds(seconds); }
  void SleepUntil(WallTime time) { t_.Sleep(std::max<Duration>(time - Now(), 0s)); }
  void Wait(int64_t seconds) { SleepUntil(In(seconds)); }
  Value Read() { return t_.MustGet(resource_, t_.Name("a")); }
  void Edit(const Value& spec) { stage_.Edit(resource_, Named(t_.Name("a")), Obj({{"spec", spec}})); }
  Objects Active() { return ActivePods(t_, "trial=" + t_.prefix()); }
  int64_t Running() { return Count(Active(), IsActive); }
  Value State(std::string_view type) {
    const Value object = Read();
    return ConditionOf(object, type)["status"].str() + " " + ConditionOf(object, type)["reason"].str();
  }

  void Create(const std::string& kind, const Value& spec) {
    resource_ = ResourceOfKind(kind);
    const Value workload = Workload(t_, kind, "a", spec);
    t_.MustCreate(resource_,
                  kind == "Job" ? workload.With({"spec", "template", "spec", "restartPolicy"}, "Never") : workload);
  }

  Objects AwaitPods(const Rule& rule, int64_t count) {
    t_.Becomes(
        rule, "the number of active pods", [&] { return Value(Running()); }, count);
    Objects pods = Active();
    std::erase_if(pods, IsFinished);
    return pods;
  }

  // The event has not happened shortly before `earliest`, and has happened shortly after `latest`.
  void ExpectBetween(const Rule& rule, const std::string& event, WallTime earliest, WallTime latest,
                     FunctionRef<bool()> has_happened) {
    if (Now() < earliest - kEarly) {
      SleepUntil(earliest - kEarly);
      t_.Equal(rule, event, has_happened() ? "early" : "on time", "on time");
    }
    SleepUntil(std::max(latest, Now()) + kLate);
    t_.Equal(rule, event, has_happened() ? "on time" : "late", "on time");
  }

  void End(const Value& pod, std::string_view phase, WallTime time) {
    const Value state = Obj({{"exitCode", phase == "Failed" ? 1 : 0}, {"finishedAt", FormatRfc3339(time)}});
    const Value status = Obj({{"name", "c"}, {"state", Obj({{"terminated", state}})}});
    stage_.Report(pod, phase, Obj({{"containerStatuses", Arr({status})}}));
  }

  // A delay begins when the container ends, so all but its last seconds can lie in the past. Each one has its own Job.
  void BackOff() {
    const auto is_replaced = [&] { return Running() == 1; };
    int earlier_failures = 0;
    for (const int delay : {10, 20, 40, 80, 160, 320, 600, 360}) {
      Create("Job", Yaml(twist_ == "per index" ? "{completionMode: Indexed, completions: 1, backoffLimitPerIndex: 9}"
                                               : "{backoffLimit: 9}"));
      for (int i = 0; i < earlier_failures; ++i) End(AwaitPods(kBackOff, 1)[0], "Failed", In(i - 3600));
      ++earlier_failures;
      const Value pod = AwaitPods(kBackOff, 1)[0];
      const WallTime due = In(8);
      End(pod, "Failed", due - std::chrono::seconds(delay));
      // After ten minutes, the replacement is overdue.
      if (delay == 600) Wait(4);
      if (delay != 600 || !is_replaced()) {
        ExpectBetween(kBackOff, "the replacement after " + std::to_string(delay) + " seconds", due, due, is_replaced);
        if (delay == 600)
          return stage_.Note(kBackOff, "the longest delay", "ten minutes", "six minutes",
                             "job-back-off-reaches-ten-minutes");
      }
      t_.MustDelete(resource_, t_.Name("a"), {client::Propagation::kBackground});
      t_.Eventually("the pods of the Job are deleted", [&] { return Active().empty(); });
    }
  }

  void ActiveDeadline() {
    const int64_t last = seconds_ + (twist_ == "raised" ? 15 : twist_ == "lowered" ? -7 : 0);
    const Value spec = Obj({{"parallelism", 2}, {"completions", 4}, {"suspend", twist_ == "starts suspended"}});
    Create("Job", twist_ == "set" ? spec : spec.With("activeDeadlineSeconds", seconds_));
    WallTime due = In(last);
    Wait(8);
    if (twist_ == "set" || twist_ == "raised" || twist_ == "lowered") {
      Edit(Obj({{"activeDeadlineSeconds", last}}));
    } else if (twist_ == "Failed" || twist_ == "Succeeded") {
      SleepUntil(due - 6s);
      End(AwaitPods(kActiveDeadline, 2)[0], twist_, Now());
    } else if (twist_ != "none") {
      Edit(Obj({{"suspend", true}}));
      Wait(seconds_);
      Edit(Obj({{"suspend", false}}));
      due = In(seconds_);
      Wait(4);
      const Value job = Read();
      for (const Value& time : {job["status"]["startTime"], ConditionOf(job, "Suspended")["lastTransitionTime"]}) {
        t_.Equal(kActiveDeadline, "the recorded time of the resumption",
                 time.str() < FormatRfc3339(In(-6)) ? "old" : "recent", "recent");
      }
      for (const char* reason : {"Suspended", "Resumed"}) {
        t_.Equal(kActiveDeadline, std::string("the event ") + reason,
                 EventsAbout(t_, job, reason).empty() ? "missing" : "present", "present");
      }
    }
    ExpectBetween(kActiveDeadline, "the condition FailureTarget", due, due + 1s,
                  [&] { return State("FailureTarget") == Value("True DeadlineExceeded"); });
    t_.Becomes(
        kActiveDeadline, "the condition Failed", [&] { return State("Failed"); }, "True DeadlineExceeded");
    Wait(10);
    t_.Equal(kActiveDeadline, "the number of active pods", Running(), 0);
  }

  void TimeToLive() {
    const int64_t first = twist_ == "zero" ? 0 : twist_ == "lowered" ? 90 : twist_ == "raised" ? 12 : seconds_;
    Create("Job", twist_ == "set" ? Obj({{"backoffLimit", 0}})
                                  : Obj({{"backoffLimit", 0}, {"ttlSecondsAfterFinished", first}}));
    stage_.Edit(resource_, Named(t_.Name("a")), Yaml("{metadata: {finalizers: [kubeproof.test/keep]}}"));
    Wait(10);
    End(AwaitPods(kTimeToLive, 1)[0], input_["flag"].AsBool() ? "Failed" : "Succeeded", Now());
    const WallTime due = In(twist_ == "zero" ? 0 : seconds_);
    if (twist_ != "zero") Wait(7);
    if (twist_ == "set" || twist_ == "lowered" || twist_ == "raised")
      Edit(Obj({{"ttlSecondsAfterFinished", seconds_}}));
    if (twist_ == "removed") {
      Edit(Obj({{"ttlSecondsAfterFinished", nullptr}}));
      SleepUntil(due + 10s);
      return t_.Equal(kTimeToLive, "the deletion of a Job without a time to live", IsTerminating(Read()), false);
    }
    ExpectBetween(kTimeToLive, "the deletion of the Job", due, due + 2s, [&] { return IsTerminating(Read()); });
    stage_.Edit(resource_, Named(t_.Name("a")), Yaml("{metadata: {finalizers: null}}"));
    t_.Becomes(
        kTimeToLive, "the number of its pods", [&] { return Value(Active().size()); }, 0);
  }

  void ProgressDeadline() {
    const auto heal = [&] {
      for (const Value& pod : Active()) stage_.Report(IsReady(pod) ? Value() : pod, "ready");
      return State("Progressing");
    };
    const char* complete = "True NewReplicaSetAvailable";
    Value spec = Obj({{"replicas", 2}, {"progressDeadlineSeconds", seconds_}});
    Create("Deployment", spec.With("strategy", Yaml(input_["flag"].AsBool() ? "{type: Recreate}"
                                                                            : "{rollingUpdate: {maxSurge: 2}}")));
    if (twist_ == "second rollout") {
      t_.Becomes(kProgressDeadline, "the condition Progressing", heal, complete);
      Wait(8);
      Edit(VersionPatch("1")["spec"]);
    }
    WallTime earliest = In(seconds_ + (twist_ == "raised" ? 15 : 0));
    WallTime latest = earliest;
    Wait(10);
    if (twist_ == "raised") Edit(Obj({{"progressDeadlineSeconds", seconds_ + 15}}));
    if (twist_ == "annotated") stage_.Edit(resource_, Named(t_.Name("a")), Yaml("{metadata: {annotations: {a: b}}}"));
    if (twist_ == "ready") stage_.Report(AwaitPods(kProgressDeadline, 2)[0], "ready");
    if (twist_ == "updated") Edit(VersionPatch("1")["spec"]);
    if (twist_ == "ready" || twist_ == "updated") earliest = latest = In(seconds_);
    if (twist_ == "paused") {
      Edit(Obj({{"paused", true}}));
      Wait(seconds_);
      t_.Equal(kProgressDeadline, "the failure of a paused rollout", HasCondition(Read(), "Progressing", "False"),
               false);
      Edit(Obj({{"paused", false}}));
      // The text does not say whether the time before the pause counts.
      earliest = In(seconds_ - 10);
      latest = In(seconds_);
    }
    ExpectBetween(kProgressDeadline, "the failure of the rollout", earliest, latest + 1s,
                  [&] { return State("Progressing") == Value("False ProgressDeadlineExceeded"); });
    t_.Becomes(kProgressDeadline, "the condition Progressing", heal, complete);
    stage_.Report(AwaitPods(kProgressDeadline, 2)[0], "unready");
    Wait(seconds_ + 5);
    t_.Equal(kProgressDeadline, "the condition Progressing after a complete rollout", State("Progressing"), complete);
  }

  void MinReady() {
    const std::string kind = input_["kind"].str();
    Value spec = Obj({{"replicas", 3},
                      {"minReadySeconds", twist_ == "lowered"  ? 90
                                          : twist_ == "raised" ? 0
                                                               : seconds_}});
    if (kind == "StatefulSet") spec = spec.With("serviceName", "service").With("podManagementPolicy", "Parallel");
    Create(kind, spec);
    Objects pods = AwaitPods(kMinReady, 3);
    std::rotate(pods.begin(), pods.begin() + input_["place"].AsInt(), pods.end());
    std::vector<WallTime> due;
    for (const Value& pod : pods) {
      if (!due.empty()) Wait(7);
      stage_.Report(pod, "ready");
      due.push_back(In(seconds_));
    }
    if (twist_ != "none") Edit(Obj({{"minReadySeconds", seconds_}}));
    for (size_t i = 0; i < due.size(); ++i) {
      ExpectBetween(kMinReady, "the availability of pod " + std::to_string(i + 1) + " of the " + kind, due[i], due[i],
                    [&] { return Read()["status"]["availableReplicas"].AsInt() > static_cast<int64_t>(i); });
    }
  }

  void LeftDisruption() {
    Create("ReplicaSet", Obj({{"replicas", 3}}));
    const Objects pods = AwaitPods(kLeftDisruption, 3);
    const Value condition =
        Obj({{"type", "DisruptionTarget"}, {"status", "True"}, {"lastTransitionTime", FormatRfc3339(Now())}});
    for (const Value& pod : pods)
      stage_.Report(pod, "ready", pod == pods[0] ? Obj({{"conditions", Arr({condition})}}) : Value());
    resource_ = client::kPodDisruptionBudgets;
    t_.MustCreate(
        resource_,
        Named(t_.Name("a")).With("spec", t_.Filled(Yaml("{minAvailable: 1, selector: {matchLabels: {trial: $T}}}"))));
    const auto read = [&] {
      const Value status = Read()["status"];
      return Arr({status["disruptionsAllowed"].AsInt(), status["disruptedPods"].size(),
                  HasCondition(t_.MustGet(client::kPods, NameOf(pods[0])), "DisruptionTarget", "True")});
    };
    const char* what = "the allowed disruptions, the number of disruptedPods and the condition DisruptionTarget";
    t_.Becomes(kLeftDisruption, what, read, Arr({2, 0, true}));
    const Value entry =
        Obj({{"disruptionsAllowed", 1}, {"disruptedPods", Obj({{NameOf(pods[0]), FormatRfc3339(Now())}})}});
    t_.Must(t_.Patch(resource_, t_.Name("a"), client::PatchType::kMerge, Obj({{"status", entry}}), "status"),
            "record an eviction");
    Wait(10);
    t_.Equal(kLeftDisruption, what, read(), Arr({1, 1, true}));
    for (int left = 60; left > 0 && read() != Arr({2, 0, false}); --left) Wait(10);
    t_.Equal(kLeftDisruption, what, read(), Arr({2, 0, false}));
  }

  // Pods of different generations differ in their age by more than a factor of two. Their nodes do not exist, so they
  // are bound only at the end.
  void Victims() {
    constexpr std::string_view kCostKey = "controller.kubernetes.io/pod-deletion-cost";
    Create("Deployment", Obj({{"replicas", 2}}));
    std::vector<std::string> order;
    for (const int wait : {60, 15, 3}) {
      Edit(Obj({{"replicas", order.size() + 2}}));
      for (const Value& pod : AwaitPods(kVictims, std::ssize(order) + 2)) {
        if (std::ranges::count(order, NameOf(pod)) == 0) order.push_back(NameOf(pod));
      }
      Wait(wait);
    }
    const Value ready = Yaml(
        "{status: {phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: "
        "'2020-01-01T00:00:00Z'}]}}");
    for (size_t i = 0; i < order.size(); ++i) {
      const Value& drawn = input_["pods"][i];
      const Value target = Obj({{"kind", "Node"}, {"name", t_.Name(drawn["node"].str())}});
      t_.Must(t_.CreateAt({client::kPods, t_.ns(), order[i], "binding"},
                          Named(order[i]).With("apiVersion", "v1").With("kind", "Binding").With("target", target)),
              "bind a pod");
      t_.Must(t_.Patch(client::kPods, order[i], client::PatchType::kMerge, ready, "status"), "report a pod");
      stage_.Edit(client::kPods, Named(order[i]), Value().With({"metadata", "annotations", kCostKey}, drawn["cost"]));
    }
    Wait(1);
    for (Objects pods = Active(); pods.size() > 1;) {
      const auto rank = [&](const Value& pod) {
        const auto is_neighbour = [&](const Value& other) {
          return other["spec"]["nodeName"] == pod["spec"]["nodeName"];
        };
        return std::tuple(-ParseInt(pod["metadata"]["annotations"][kCostKey].AsString()).value_or(0),
                          Count(pods, is_neighbour), (std::ranges::find(order, NameOf(pod)) - order.begin()) / 2);
      };
      Edit(Obj({{"replicas", pods.size() - 1}}));
      const Objects kept = AwaitPods(kVictims, std::ssize(pods) - 1);
      const Value victim =
          Choose(pods, 0, [&](const Value& pod) { return std::ranges::count(kept, NameOf(pod), NameOf) == 0; });
      t_.Equal(kVictims, "the number of kept pods that come before " + NameOf(victim),
               Count(kept, [&](const Value& pod) { return rank(pod) > rank(victim); }), 0);
      pods = kept;
    }
    for (const std::string& name : order) (void)t_.Delete(client::kPods, name, {.grace_period_seconds = 0});
  }

  Trial& t_;
  Stage stage_{t_};
  const Value input_;
  const int64_t seconds_;
  const std::string twist_;
  client::Resource resource_;
};

Value DrawTimer(Draw& draw) {
  const Value twists = Yaml(R"(
back-off: [none, per index]
active deadline: [none, set, raised, lowered, Failed, Succeeded, suspended, starts suspended]
time to live: [none, zero, set, raised, lowered, removed]
progress deadline: [none, second rollout, raised, annotated, ready, updated, paused]
minReadySeconds: [none, none, none, none, raised, raised, lowered, lowered]
disruption: [none]
age: [none, none])");
  std::vector<Value> subjects;
  for (const api::Member& timer : twists.members()) {
    for (const Value& twist : timer.value.items())
      subjects.push_back(Obj({{"what is timed", timer.key.text()}, {"twist", twist}}));
  }
  Value input = draw.Pick("subject", subjects);
  draw.Set(input, "seconds", {20, 31});
  draw.Set(input, "flag", {false, true});
  draw.Set(input, "place", {0, 1, 2});
  draw.Set(input, "kind", {"ReplicaSet", "Deployment", "StatefulSet", "StatefulSet", "ReplicationController"});
  if (input["what is timed"] != Value("age")) return input;
  return input.With("pods", draw.List("pods", 6, 6, [](Draw& inner) {
    return Obj({{"node", inner.Pick("node", {"a", "b", "c"})},
                {"cost", inner.Pick("cost", {nullptr, nullptr, nullptr, "1"})}});
  }));
}

}  // namespace

BEHAVIOUR("properties/workloads/timers") {
  if (t.UnderFaults()) t.Inconclusive("faults delay the controllers");
  CheckModel(t, {.generate = DrawTimer,
                 .check = [](Trial& trial, const Value& input) { TimerTrial(trial, input).Run(); },
                 .outcomes = {"back-off", "active deadline", "time to live", "progress deadline", "minReadySeconds",
                              "disruption", "age"},
                 .trials = 100,
                 .at_once = 60});
}

}  // namespace kp::conformance::workloads
