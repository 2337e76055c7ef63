// The Job controller: the pods that it runs, the way it counts them, and the end of a Job.
#include <algorithm>
#include <map>

#include "conformance/properties/workloads/job_inputs.h"
#include "conformance/properties/workloads/job_pods.h"
#include "conformance/test_image.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kJobPods{
    "A Job runs as many pods as its parallelism and its remaining work allow, and none while it is suspended or after "
    "its result is decided. With the replacement policy Failed, a terminating pod keeps its place.",
    "concepts/workloads/controllers/job/#controlling-parallelism",
    "686b19f568 d1c6b655a8 f20fbf164c 944289e7b6 8cc75f10d2 e08fcabc38 cfefda5bd7 e45c75f5af 96cfb1a94d 5d1fdacc28 "
    "21afbcb123 ca9e45e4e1 1a8e8cb993 4819662925 418caa851f 72eb1bb241 3b42334146 16984e64d2 0414c46073 33db3f4cf1 "
    "c4bc1bca46 8ac8e7e665 649bf087a5"};
constexpr Rule kJobIndexes{
    "Each unfinished index has at most one pod, whose name, hostname, label, annotation and environment show it.",
    "concepts/workloads/controllers/job/#completion-mode", "bfa5ff38d3 dbf4ba0054 ba0a0cc500 efd868a75e 3e74b4ecce"};
constexpr Rule kJobRetries{"An annotation of each pod has the number of failures that have counted for its index.",
                           "reference/kubernetes-api/workload-resources/job-v1/#JobSpec"};
constexpr Rule kJobWithoutMaximum{"A Job without maxFailedIndexes runs all indexes, and then becomes Complete.",
                                  "reference/kubernetes-api/workload-resources/job-v1/#JobSpec"};
constexpr Rule kJobResult{
    "A Job is decided by its completions, back-off limits, failure policy and success policy, and failure takes "
    "precedence. It ends when its pods have terminated.",
    "concepts/workloads/controllers/job/#terminal-job-conditions",
    "1e06d6ce49 2aef074727 2ddcdf02ae 04b68d64bb e9eee63168 460e2034ce 0ab3f4f904 67dc2da6d6 dee23a04b3 6f2f67253d "
    "19121fdeaf c1aecf2822 b289e4faf0 2a1f7cd5b9 c540407ef0 707b352fb0 f503a313a8 7c21aecea2 22b63177fb 354b07590d "
    "1c705a5863 06dfab599e 89c16e2f72 6223bc6336 e557cace98 1f8431c727 6312366561 e594f8eb00 ca0d1431f2 4a7642cbb6 "
    "386d4ab62e 308c0c9d0f a96eed0754 59e1014347 098377cdb2 c581f971b9 4ad94cfe8e 7a21a77869 6838ff052e 5ef97e9384 "
    "540326facb b5ddfe2070 864a91645e 601c1bf0f3 b47375c8cb f9ece19a24 2b9d2732b9 ecf2656b73 6f8135290b d32ab0370f "
    "714bd2b7cf 05a20483f1 7e74f7a2d3 a110b4e79b e80c8281df 32d90bf24e 2415b70aff"};
constexpr Rule kJobStatus{"The status counts the pods and lists the indexes. A result is never withdrawn.",
                          "reference/kubernetes-api/workload-resources/job-v1/#JobStatus",
                          "fc3d7f9bc2 a6b53426fb 8bd2db8e1d 292bd042f1 c7d2d2b01c 4664c3ce90 69b2aa3eb2 e0072bc3c0 "
                          "2040206e3a 2ac4cdead7 b996232b9a 244ac1fba9 dba00bffdc 72790a6a7e"};
constexpr Rule kJobTracking{
    "A Job creates its pods with its tracking finalizer, and removes that when it has counted them. The finalizers of "
    "others stay.",
    "concepts/workloads/controllers/job/#job-tracking-with-finalizers", "7c7ea35e2b 585ec3f54f"};
constexpr Rule kJobLabels{"The pods of a Job have labels with its name and its UID, and it is their controller.",
                          "concepts/workloads/controllers/job/#job-labels", "03067dc367"};
constexpr char kJobFinalizer[] = "batch.kubernetes.io/job-tracking";
constexpr std::string_view kIndexKey = "batch.kubernetes.io/job-completion-index";
constexpr const char* kResultConditions[] = {"FailureTarget", "SuccessCriteriaMet", "Failed", "Complete"};

int64_t IndexOf(const Value& pod) {
  return ParseInt(pod["metadata"]["annotations"][kIndexKey].AsString()).value_or(-1);
}

bool ListsFinalizer(const Value& pod, const Value& finalizer) {
  return std::ranges::count(pod["metadata"]["finalizers"].items(), finalizer) > 0;
}

class JobTrial {
 public:
  JobTrial(Trial& t, const std::set<std::string>& known_failures) : t_(t), known_failures_(known_failures) {}

  void Run(const Value& input) {
    Value job = Workload(t_, "Job", "job", input["spec"]);
    Value pod = job["spec"]["template"]["spec"].With("restartPolicy", input["restartPolicy"]);
    pod = pod.With("containers", pod["containers"].Append(TestContainer("d", {})));
    job = job.With({"spec", "template", "spec"}, pod.With("initContainers", Arr({TestContainer("init", {})})));
    if (known_failures_.contains("batch/job/without-completions-completes-while-suspended") &&
        input["spec"]["completions"] == Value(0)) {
      job = job.Without({"spec", "suspend"});
    }
    job_ = t_.MustCreate(client::kJobs, job);
    spec_ = job_["spec"];
    // The defaults are part of what is checked.
    if (!input["spec"].Has("parallelism")) spec_ = spec_.With("parallelism", 1);
    if (!input["spec"].Has("parallelism") && !input["spec"].Has("completions")) spec_ = spec_.With("completions", 1);
    if (!input["spec"].Has("backoffLimit")) spec_ = spec_.With("backoffLimit", HasIndexLimit() ? INT32_MAX : 6);
    waits_ = spec_.Has("podFailurePolicy") || input["spec"]["podReplacementPolicy"] == Value("Failed");
    Settle();
    for (const Value& action : input["actions"].items()) {
      if (!reasons_.empty()) break;
      for (const Value& each : input["holds"].AsBool() ? pods_ : Objects()) {
        if (IsActive(each) && each["metadata"]["finalizers"].size() == 1) stage_.Hold(each);
      }
      if (input["holds"].AsBool()) Settle();
      if (reasons_.empty()) Act(action);
      Settle();
    }
    if (!reasons_.empty()) {
      for (const Value& each : pods_) stage_.Report(IsStopping(each) ? each : Value(), "Failed");
      Settle();
      t_.Saw("decided");
    }
    if (reasons_ == std::set<std::string>{"FailureTarget FailedIndexes"} && !spec_.Has("maxFailedIndexes")) {
      stage_.Note(kJobWithoutMaximum, "the Job", "Failed", "Complete", "job-without-max-failed-indexes-fails");
    }
    stage_.Finish();
  }

 private:
  bool IsIndexed() const { return spec_["completionMode"] == Value("Indexed"); }
  bool RestartsInPlace() const { return spec_["template"]["spec"]["restartPolicy"] == Value("OnFailure"); }
  bool HasIndexLimit() const { return spec_.Has("backoffLimitPerIndex"); }
  int64_t Succeeded() const { return IsIndexed() ? std::ssize(completed_) : succeeded_; }
  int64_t Waiting() const { return waits_ ? Count(pods_, IsStopping) : 0; }

  int64_t Wanted() const {
    if (spec_["suspend"].AsBool() || !reasons_.empty()) return 0;
    const int64_t parallelism = spec_["parallelism"].AsInt();
    if (!spec_.Has("completions")) return succeeded_ > 0 ? Count(pods_, IsActive) : parallelism;
    return std::min(parallelism, spec_["completions"].AsInt() - Succeeded() - std::ssize(failed_indexes_));
  }

  void Act(const Value& action) {
    const std::string what = action["do"].str();
    const int64_t number = action["number"].AsInt();
    const bool takes_stopping = number % 2 == 1 && Count(pods_, IsStopping) > 0;
    const Value pod = Choose(pods_, action["place"],
                             [&](const Value& each) { return takes_stopping ? IsStopping(each) : !IsFinished(each); });
    if (what == "scale") return Scale(number);
    if (what == "limit") return LowerLimit();
    if (what == "suspend" || (pod.is_null() && spec_["suspend"].AsBool())) {
      if (known_failures_.contains("batch/job/rests-while-suspended") && has_run_) return;
      spec_ = spec_.With("suspend", !spec_["suspend"].AsBool());
      stage_.Edit(client::kJobs, job_, Value().With({"spec", "suspend"}, spec_["suspend"]));
    } else if (what == "start") {
      stage_.Report(pod, IsReady(pod) ? "unready" : "ready");
    } else if (what == "succeed") {
      stage_.Report(pod, "Succeeded", Ended(t_, Yaml("{c: 0, d: 0}")));
    } else if (pod.is_null() || ++setbacks_ > 4) {
      return;  // Each failure doubles the back-off.
    } else if (what == "delete") {
      if (IsTerminating(pod)) return stage_.Report(pod, "Failed");
      const bool stays_ready = number % 2 == 0 && !waits_ && !RestartsInPlace();
      stage_.Report(pod, stays_ready ? "ready" : "unready", stays_ready ? Ended(t_, Yaml("{c: 0, d: 0}")) : Value());
      stage_.Delete(pod);
    } else if (RestartsInPlace()) {
      const bool is_initializing = action["codes"].Has("init") && pod["status"]["phase"] == Value("Pending");
      stage_.Report(pod, is_initializing ? "Pending" : "unready", Ended(t_, action["codes"], 1 + number / 3));
    } else {
      Value status = Ended(t_, action["codes"]);
      for (const char* type : {"DisruptionTarget", "example.com/Broken"}) {
        const Value condition = Obj({{"type", type}, {"status", action[type]}});
        if (action.Has(type)) status = status.With("conditions", status["conditions"].Append(condition));
      }
      stage_.Report(pod, "Failed", status);
    }
  }

  // Only a limit that ends the Job shows that the controller has seen it.
  void LowerLimit() {
    if (failed_ == 0 || HasIndexLimit() || spec_["suspend"].AsBool()) return;
    spec_ = spec_.With("backoffLimit", failed_ - 1);
    stage_.Edit(client::kJobs, job_, Value().With({"spec", "backoffLimit"}, failed_ - 1));
  }

  void Scale(int64_t number) {
    Value change = Obj({{"parallelism", number}});
    const bool is_elastic = IsIndexed() && spec_["parallelism"] == spec_["completions"] && number > 0 &&
                            !spec_.Has("successPolicy") && unreplaced_.empty() && Count(pods_, IsStopping) == 0;
    if (is_elastic) {
      change = change.With("completions", number);
      for (Indexes* each : {&completed_, &failed_indexes_}) each->erase(each->lower_bound(number), each->end());
      retries_.erase(retries_.lower_bound(number), retries_.end());
      was_resized_ = true;
    } else {
      // A Job has no observedGeneration, so nothing would show that the controller has seen this limit.
      if (number < spec_["parallelism"].AsInt() && std::min(Count(pods_, IsActive), Wanted()) <= number) return;
      // The text does not say whether the remaining pods of a work queue are then deleted.
      if (!spec_.Has("completions") && succeeded_ > 0) return;
    }
    for (const api::Member& field : change.members()) spec_ = spec_.With(field.key.text(), field.value);
    stage_.Edit(client::kJobs, job_, Obj({{"spec", change}}));
  }

  // Adds the reasons for which the Job may end in the present state.
  void Decide() {
    int64_t restarts = 0;
    for (const Value& pod : pods_) {
      for (const Value& status : ContainerStatuses(pod))
        restarts += IsFinished(pod) ? 0 : status["restartCount"].AsInt();
    }
    const int64_t limit = spec_["backoffLimit"].AsInt();
    const int64_t completions = spec_["completions"].AsInt(-1);
    const int64_t lost = std::ssize(failed_indexes_);
    std::set<std::string> met;
    if (fails_job_) met.insert("FailureTarget PodFailurePolicy");
    if (failed_ > limit || restarts >= std::max<int64_t>(limit, 1)) met.insert("FailureTarget BackoffLimitExceeded");
    if (lost > spec_["maxFailedIndexes"].AsInt(INT32_MAX)) met.insert("FailureTarget MaxFailedIndexesExceeded");
    if (lost > 0 && lost + Succeeded() == completions) met.insert("FailureTarget FailedIndexes");
    if (met.empty()) {
      if (completions < 0 ? succeeded_ > 0 && Count(pods_, IsActive) == 0 : Succeeded() >= completions) {
        met.insert("SuccessCriteriaMet CompletionsReached");
      }
      for (const Value& rule : spec_["successPolicy"]["rules"].items()) {
        const Indexes among =
            rule.Has("succeededIndexes") ? IndexesOfText(rule["succeededIndexes"].AsString()) : completed_;
        const int64_t done = std::ranges::count_if(among, [&](int64_t index) { return completed_.contains(index); });
        if (done >= rule["succeededCount"].AsInt(std::ssize(among))) met.insert("SuccessCriteriaMet SuccessPolicy");
      }
    }
    if (reasons_.empty()) least_failed_ = failed_ - std::ssize(unreplaced_);
    reasons_.insert(met.begin(), met.end());
  }

  void OnPod(const Value& before, const Value& after) {
    Decide();
    if (before.is_null()) return OnCreation(after);
    for (const Value& finalizer : before["metadata"]["finalizers"].items()) {
      if (!finalizer.str().starts_with("kubeproof.test/")) continue;
      t_.Equal(kJobTracking, "the finalizer " + finalizer.str() + " of " + NameOf(before),
               ListsFinalizer(after, finalizer) ? "present" : "gone", "present");
    }
    // The collector of a user's cluster may delete finished pods.
    if (IsFinished(before) && !stage_.IsDeletedByUser(before) && !was_resized_ && !IsRemote(t_) && !t_.UnderFaults()) {
      t_.Equal(kJobResult, "the deletion of the finished pod " + NameOf(before), IsDeletion(before, after), false);
    }
    if (is_reported_) return;
    const bool is_deleted = IsDeletion(before, after) && !IsFinished(before);
    if (is_deleted && !stage_.IsDeletedByUser(before)) {
      const bool is_beyond = IsIndexed() && IndexOf(before) >= spec_["completions"].AsInt();
      if (!is_beyond)
        t_.InRange(kJobPods, "the number of pods after a deletion", Count(pods_, IsActive) - 1, Wanted(), INT32_MAX);
      if (reasons_.empty()) interrupted_.insert(IndexOf(before));
      counted_.insert(UidOf(before));
    }
    // The text makes no exception for a pod that the controller itself has deleted.
    fails_job_ |= after["status"]["phase"] == Value("Failed") && ActionOnFailure(spec_, after) == "FailJob";
    // The collector may fail a terminating pod while the controller acts on something else.
    is_disturbed_ |= IsStopping(before) && IsFinished(after) && ContainerStatuses(after).empty();
    if (!(IsFinished(after) || (is_deleted && !waits_)) || !counted_.insert(UidOf(before)).second) return;
    const int64_t index = IndexOf(before);
    if (after["status"]["phase"] == Value("Succeeded")) {
      ++succeeded_;
      if (IsIndexed()) completed_.insert(index);
      return;
    }
    const std::string action = ActionOnFailure(spec_, after);
    if (action == "Ignore") return;
    ++failed_;

    if (!HasIndexLimit()) return;
    const bool is_lost = action == "FailIndex" || ++retries_[index] > spec_["backoffLimitPerIndex"].AsInt();
    (is_lost ? failed_indexes_ : unreplaced_).insert(index);
  }

  void OnCreation(const Value& pod) {
    ++created_;
    t_.Saw("pod created");
    t_.Equal(kJobTracking, "the presence of the tracking finalizer", ListsFinalizer(pod, kJobFinalizer), true);
    t_.Equal(kJobLabels, "the Job's name in a label", LabelOf(pod, "batch.kubernetes.io/job-name"), NameOf(job_));
    t_.Equal(kJobLabels, "the Job's UID in a label", LabelOf(pod, "batch.kubernetes.io/controller-uid"), UidOf(job_));
    t_.Equal(kJobLabels, "the UID of a pod's controller", ControllerOf(pod)["uid"], UidOf(job_));
    const bool is_draining = !spec_.Has("completions") && succeeded_ > 0;
    const int64_t most = IsIndexed() && Wanted() > 0 ? spec_["parallelism"].AsInt() : is_draining ? 0 : Wanted();
    if (Count(pods_, IsActive) + Waiting() >= most) stage_.ExcuseSurplusPod();
    if (!is_disturbed_) {
      t_.InRange(kJobPods, "the number of pods after a creation", Count(pods_, IsActive) + Waiting() + 1, 0, most);
    }
    if (!IsIndexed()) return;
    const int64_t index = IndexOf(pod);
    const std::string host = NameOf(job_) + "-" + std::to_string(index);
    const auto is_rival = [&](const Value& each) {
      return IndexOf(each) == index && (IsActive(each) || (waits_ && IsStopping(each)));
    };
    const bool is_open = !completed_.contains(index) && !failed_indexes_.contains(index) && Count(pods_, is_rival) == 0;
    if (!is_open) stage_.ExcuseSurplusPod();
    t_.InRange(kJobIndexes, "the index of a new pod", index, 0, spec_["completions"].AsInt() - 1);
    t_.Equal(kJobIndexes, "the index of the new pod " + NameOf(pod), is_open ? "open" : "taken or finished", "open");
    t_.Equal(kJobIndexes, "the hostname of a pod", pod["spec"]["hostname"], host);
    t_.Equal(kJobIndexes, "the beginning of a pod's name", NameOf(pod).substr(0, host.size() + 1), host + "-");
    t_.Equal(kJobIndexes, "the index in the label", LabelOf(pod, kIndexKey), std::to_string(index));
    for (const char* name : {"c", "d", "init"}) {
      t_.Equal(kJobIndexes, "JOB_COMPLETION_INDEX", IndexInEnvironment(pod, name), std::to_string(index));
    }
    if (!HasIndexLimit()) return;
    const Value& count = pod["metadata"]["annotations"]["batch.kubernetes.io/job-index-failure-count"];
    if (interrupted_.contains(index) && retries_[index] > 0 && count == Value("0")) {
      stage_.Note(kJobRetries, "the failure count of " + NameOf(pod), "0", std::to_string(retries_[index]),
                  "job-forgets-the-failures-of-an-interrupted-index");
      retries_[index] = 0;
    }
    t_.Equal(kJobRetries, "the failure count of " + NameOf(pod), count, std::to_string(retries_[index]));
    unreplaced_.erase(index);
    interrupted_.erase(index);
  }

  void OnJob(const Value& before, const Value& after) {
    const Value& status = after["status"];
    for (const char* count : {"failed", "succeeded"}) {
      const int64_t least = was_resized_ && count[0] == 's' ? 0 : before["status"][count].AsInt();
      t_.InRange(kJobStatus, std::string("status.") + count, status[count].AsInt(), least, INT32_MAX);
      if (IsIndexed() && count[0] == 's') continue;
      t_.InRange(kJobTracking,
                 std::string("the increase of status.") + count + ", for pods that were listed as uncounted,",
                 status[count].AsInt() - before["status"][count].AsInt(), 0,
                 std::ssize(before["status"]["uncountedTerminatedPods"][count]));
    }
    std::vector<std::string> results;
    for (const char* type : kResultConditions) {
      if (HasCondition(after, type, "True")) results.emplace_back(type);
      if (HasCondition(before, type, "True"))
        t_.Equal(kJobStatus, type, api::ConditionOf(after, type)["status"], "True");
    }
    t_.OneOf(
        kJobResult, "the combination of conditions", Join(results, " and "),
        {"", "FailureTarget", "SuccessCriteriaMet", "FailureTarget and Failed", "SuccessCriteriaMet and Complete"});
    t_.Equal(kJobStatus, "the presence of a completionTime", status.Has("completionTime"),
             HasCondition(after, "Complete", "True"));
    if (results.size() < 2) return;
    t_.Equal(kJobStatus, "status.active of a finished Job", status["active"].AsInt(), 0);
    t_.Equal(kJobResult, "the terminal message", ConditionOf(after, results[1])["message"],
             ConditionOf(after, results[0])["message"]);
  }

  void Settle() {
    stage_.Settle([this] {
      Decide();
      const Value job = jobs_.empty() ? Value() : jobs_[0];
      const bool has_lost_start = spec_["suspend"].AsBool() && has_run_ && !job["status"].Has("startTime");
      const bool is_finished = HasCondition(job, "Complete", "True") || HasCondition(job, "Failed", "True");
      if (has_lost_start && !is_finished && !reasons_.empty() && Count(pods_, IsStopping) == 0) {
        return stage_.Note(kJobResult, "the terminal condition", "none", "Complete or Failed",
                           "suspended-job-never-finishes");
      }
      ExpectResult(job);
      ExpectCounts(job["status"]);
    });
    has_run_ |= !spec_["suspend"].AsBool();
    was_suspended_ |= spec_["suspend"].AsBool();
    is_reported_ = !reasons_.empty();
    if (!is_reported_) is_disturbed_ = false;
  }

  void ExpectResult(const Value& job) {
    std::string interim = "none";
    std::string end = "none";
    for (const std::string type : kResultConditions) {
      if (!HasCondition(job, type, "True")) continue;
      const std::string reason = api::ConditionOf(job, type)["reason"].str();
      (type == "Failed" || type == "Complete" ? end : interim) = type + " " + reason;
    }
    t_.OneOf(kJobResult, "the interim condition", interim,
             reasons_.empty() ? Objects{"none"} : Objects(reasons_.begin(), reasons_.end()));
    t_.InRange(kJobPods, "the number of active pods", Count(pods_, IsActive), Wanted() - Waiting(), Wanted());
    const bool has_ended = !reasons_.empty() && Count(pods_, IsStopping) == 0;
    const std::string type = interim.starts_with("FailureTarget") ? "Failed" : "Complete";

    t_.Equal(kJobResult, "the terminal condition", end, has_ended ? type + interim.substr(interim.find(' ')) : "none");
    if (!reasons_.empty()) return;
    const bool is_suspended = spec_["suspend"].AsBool();
    t_.Equal(kJobStatus, "the condition Suspended", api::ConditionOf(job, "Suspended")["status"].AsString("absent"),
             is_suspended     ? "True"
             : was_suspended_ ? "False"
                              : "absent");
    if (is_suspended && has_run_) return;
    t_.Equal(kJobStatus, "the presence of a startTime", job["status"].Has("startTime"), !is_suspended);
  }

  void ExpectCounts(const Value& status) {
    const auto is_ready = [](const Value& pod) { return IsActive(pod) && IsReady(pod); };
    t_.Equal(kJobStatus, "status.active", status["active"].AsInt(), Count(pods_, IsActive));
    t_.Equal(kJobStatus, "status.ready", status["ready"].AsInt(), Count(pods_, is_ready));
    t_.Equal(kJobStatus, "status.terminating", status["terminating"].AsInt(), Count(pods_, IsStopping));
    t_.Equal(kJobStatus, "status.succeeded", status["succeeded"].AsInt(), Succeeded());
    t_.Equal(kJobStatus, "status.completedIndexes", status["completedIndexes"].str(), TextOfIndexes(completed_));
    // The text leaves open whether the pods that end with the Job have failed, and when a failure is counted.
    const int64_t most_failed = reasons_.empty() ? failed_ : created_ - succeeded_;
    t_.InRange(kJobStatus, "status.failed", status["failed"].AsInt(), least_failed_, most_failed);
    if (reasons_.empty() || (most_failed == failed_ && !is_disturbed_)) {
      t_.Equal(kJobStatus, "status.failedIndexes", status["failedIndexes"].str(), TextOfIndexes(failed_indexes_));
    }
    const Value& uncounted = status["uncountedTerminatedPods"];
    t_.Equal(kJobStatus, "the number of uncounted pods", uncounted["failed"].size() + uncounted["succeeded"].size(), 0);
    // A failed pod holds the failure count of its index until it is replaced.
    const auto is_kept = [&](const Value& pod) {
      return IsFinished(pod) && (pod["status"]["phase"] == Value("Succeeded") || !HasIndexLimit()) &&
             ListsFinalizer(pod, kJobFinalizer);
    };
    t_.Equal(kJobTracking, "the number of finished pods with the tracking finalizer", Count(pods_, is_kept), 0);
  }

  Trial& t_;
  const std::set<std::string>& known_failures_;
  Stage stage_{t_};
  const Objects& pods_ = stage_.Follow(client::kPods, std::bind_front(&JobTrial::OnPod, this));
  const Objects& jobs_ = stage_.Follow(client::kJobs, std::bind_front(&JobTrial::OnJob, this));
  Value job_;
  Value spec_;
  bool waits_ = false;  // for the end of a terminating pod, before it is counted and replaced
  bool has_run_ = false;
  bool was_suspended_ = false;
  bool was_resized_ = false;
  bool is_disturbed_ = false;
  bool is_reported_ = false;  // the decision, after which the end of a pod changes nothing
  bool fails_job_ = false;
  int setbacks_ = 0;
  int64_t created_ = 0;
  int64_t succeeded_ = 0;
  int64_t failed_ = 0;
  int64_t least_failed_ = 0;
  std::set<std::string> counted_;  // the UIDs of pods whose further life does not matter
  std::set<std::string> reasons_;  // the allowed interim conditions; empty while the Job is not decided
  std::map<int64_t, int64_t> retries_;
  Indexes completed_;
  Indexes failed_indexes_;
  Indexes unreplaced_;   // whose last pod has failed
  Indexes interrupted_;  // whose last pod the controller has deleted
};

}  // namespace

BEHAVIOUR("properties/workloads/jobs") {
  const std::set<std::string> known_failures = KnownFailures(t);
  CheckModel(t, {.generate = DrawJob,
                 .check = [&](Trial& trial, const Value& input) { JobTrial(trial, known_failures).Run(input); },
                 .outcomes = {"pod created", "decided"},
                 .covers = {{client::kJobs, "spec.podFailurePolicy"}, {client::kJobs, "spec.successPolicy"}},
                 .trials = Trials(t, 200, 8)});
}

}  // namespace kp::conformance::workloads
