#include "chaos/spread/campaign.h"

#include <algorithm>
#include <map>
#include <set>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/spread/delivery.h"
#include "fixtures/backends/awaited_call.h"
#include "reference/api/views/conditions.h"
#include "reference/client/resources.h"

namespace kp::spread {
namespace {

using api::Value;

constexpr int kMostJobs = 3;
constexpr Duration kPollPeriod = 1s;
constexpr Duration kLongestStall = 5min;  // without a running pod, or without a response of the API server
constexpr Duration kLogPatience = 1min;
constexpr Duration kRemovalPatience = 1min;

Result<std::string> FetchLog(fixtures::Cluster& cluster, const Value& pod) {
  const std::string target = client::PathOf(client::RefTo(client::kPods, pod, "log")) + "?container=shard";
  const auto response = fixtures::AwaitCall(cluster, [&](const client::ObjectDone& done) {
    cluster.client().Raw("GET", target, "", "*/*", "", [done](const auto& answer) {
      if (!answer.ok()) return done(answer.error());
      done(api::Arr({answer->status, answer->body}));
    });
  });
  if (!response.ok()) return response.status();
  const int64_t status = (*response)[0].AsInt();
  if (status == 200) return (*response)[1].str();
  return Status(status == 403 ? Code::kPermissionDenied : Code::kUnavailable,
                "GET " + target + " gets the status " + std::to_string(status));
}

// A pod without a node may be waiting for the CPU that finished pods still reserve.
bool IsWorking(const Value& pod) {
  const std::string_view phase = pod["status"]["phase"].AsString();
  const bool has_started = phase == "Running" || (phase == "Pending" && !pod["spec"]["nodeName"].empty());
  return has_started && !IsHeldBySidecar(pod) && !pod["metadata"].Has("deletionTimestamp");
}

// One Job, for the shards that have no log yet.
class JobRun {
 public:
  JobRun(fixtures::Cluster& cluster, const Campaign& campaign, const CampaignEvents& events,
         std::vector<ShardLog>& logs)
      : cluster_(cluster),
        campaign_(campaign),
        events_(events),
        logs_(logs),
        job_{client::kJobs, campaign.ns, "kubeproof-" + cluster.env().random().NameSuffix(8), ""} {
    for (size_t shard = 0; shard < logs.size(); ++shard) {
      if (logs[shard].log.empty()) shards_.push_back(static_cast<int>(shard));
    }
  }

  // Returns OK if the Job is complete, even if logs were lost.
  Status Run() {
    const auto created = fixtures::AwaitCall(cluster_, [&](client::ObjectDone done) {
      cluster_.client().Create({client::kJobs, job_.ns, "", ""}, ShardJob(campaign_, job_.name, shards_), {},
                               std::move(done));
    });
    Status status = created.ok() ? Isolate(*created)
                                 : Status(Code::kUnavailable, "cannot create the Job: " + created.status().message());
    if (status.ok()) status = Follow();
    // A request without a response may have created the Job.
    if (created.ok() || created.status().code() == Code::kUnavailable) Remove();
    return status;
  }

  // Whether the Job was ended early, because only sidecars were still running.
  bool was_held() const { return was_held_; }
  const std::string& last_failure() const { return last_failure_; }

 private:
  // The Job comes first because it owns the policy. Its pods have to start a cluster before an operator runs.
  Status Isolate(const Value& job) {
    if (!campaign_.hunted) return Status::Ok();
    const auto created = fixtures::AwaitCall(cluster_, [&](client::ObjectDone done) {
      cluster_.client().Create({{"networking.k8s.io", "v1", "networkpolicies", true}, job_.ns, "", ""},
                               IsolationOf(job), {}, std::move(done));
    });
    if (created.ok()) return Status::Ok();
    return {Code::kUnavailable, "cannot create the NetworkPolicy of the pods: " + created.status().message()};
  }

  Status Follow() {
    Say("the Job " + job_.ns + "/" + job_.name + " runs " + std::to_string(shards_.size()) + " shards, " +
        std::to_string(campaign_.parallel) + " at a time");
    last_progress_ = cluster_.env().Now();
    while (!events_.is_interrupted()) {
      const Result<bool> ended = Poll();
      if (ended.ok() && *ended) return Status::Ok();
      if (!ended.ok() && ended.status().code() != Code::kUnavailable) return ended.status();
      if (!ended.ok()) WaitFor(ended.status().message());
      if (cluster_.env().Now() - last_progress_ > kLongestStall) {
        return {Code::kUnavailable, "no pod has run for " + FormatDuration(kLongestStall) + ": " + obstacle_};
      }
      cluster_.Pump([] { return false; }, kPollPeriod);
    }
    return {Code::kAborted, "interrupted"};
  }

  // Returns whether nothing more can arrive. kUnavailable may be temporary.
  Result<bool> Poll() {
    // The Job is read first, so that the pods of a finished Job are seen in their final state.
    const Result<Value> job = fixtures::FetchObject(cluster_, job_);
    if (job.status().code() == Code::kNotFound) return Status(Code::kAborted, "the Job " + job_.name + " was deleted");
    if (!job.ok()) return job.status();
    const auto pods =
        chaos::FetchList(cluster_, client::kPods, job_.ns, {.label_selector = kShardJobLabel + ("=" + job_.name)});
    if (!pods.ok()) return pods.status();
    has_started_ |=
        std::ranges::any_of(*pods, [](const Value& pod) { return pod["status"]["phase"] == Value("Running"); });
    awaits_log_ = false;
    for (const Value& pod : *pods) {
      if (events_.is_interrupted()) return false;
      if (Status inspected = Inspect(pod); !inspected.ok()) return inspected;
    }
    if (std::ranges::none_of(logs_, &std::string::empty, &ShardLog::log)) return true;
    if (awaits_log_) return false;
    if (api::HasCondition(*job, "Failed", "True")) return Status(Code::kAborted, "pods kept failing: " + last_failure_);
    if (api::HasCondition(*job, "Complete", "True")) return true;
    // The Job would run the shard of a deleted pod again, so the remaining shards get a new Job instead.
    was_held_ = std::ranges::any_of(*pods, IsHeldBySidecar) && std::ranges::none_of(*pods, IsWorking);
    if (was_held_) return true;
    // A queue, such as Kueue, holds the Job until there is capacity.
    if ((*job)["spec"]["suspend"].AsBool()) {
      last_progress_ = cluster_.env().Now();
      WaitFor("the Job is suspended");
    } else if ((*job)["status"]["active"].AsInt() == 0) {
      ReportRefusedPods();
    }
    return false;
  }

  Status Inspect(const Value& pod) {
    const std::optional<size_t> index = CompletionIndexOf(pod, shards_.size());
    if (!index) return Status::Ok();
    ShardLog& shard = logs_[static_cast<size_t>(shards_[*index])];
    const std::string_view phase = pod["status"]["phase"].AsString();
    const Value ended = ShardStateOf(pod)["terminated"];
    const bool has_sidecar = pod["status"]["containerStatuses"].items().size() > 1;
    if (phase == "Succeeded" || (has_sidecar && ended["exitCode"] == Value(0))) return Collect(pod, shard);
    const std::string reason = chaos::WhyPodIsNotReady(pod);
    // Once a pod has run, a failed pull may be a limit of the registry's rate.
    if (HasUnusableImage(pod) || (CannotPullImage(pod) && !has_started_)) {
      return {Code::kFailedPrecondition, "the node " + pod["spec"]["nodeName"].str() + " cannot run the image " +
                                             campaign_.image.name + ": " + reason};
    }
    if (phase == "Failed" || IsHeldBySidecar(pod) || pod["metadata"].Has("deletionTimestamp")) {
      if (!shard.log.empty() || !finished_.insert(pod["metadata"]["uid"].str()).second) return Status::Ok();
      const bool lacks_memory = ended["reason"] == Value("OOMKilled");
      last_failure_ = lacks_memory ? "it ran out of memory; raise --pod-memory" : reason;
      Say(shard.name + ": lost the pod " + pod["metadata"]["name"].str() + ": " + last_failure_);
    } else if (phase == "Running") {
      last_progress_ = cluster_.env().Now();
    } else if (!pod["status"]["conditions"].empty()) {
      WaitFor(reason);
    }
    return Status::Ok();
  }

  Status Collect(const Value& pod, ShardLog& shard) {
    const std::string uid = pod["metadata"]["uid"].str();
    if (!shard.log.empty() || finished_.contains(uid)) return Status::Ok();
    has_started_ = true;
    last_progress_ = cluster_.env().Now();
    Result<std::string> log = FetchLog(cluster_, pod);
    if (log.status().code() == Code::kPermissionDenied) return log.status();
    const Result<Delivery> delivery = log.ok() ? DecodeDelivery(*log, shard.seeds) : log.status();
    if (!delivery.ok()) {
      if (last_progress_ - first_read_.emplace(uid, last_progress_).first->second < kLogPatience) {
        awaits_log_ = true;
      } else {
        finished_.insert(uid);
        last_failure_ = delivery.status().message();
        Say(shard.name + ": lost the results: " + delivery.status().message());
      }
      return Status::Ok();
    }
    shard.log = std::move(*log);
    const auto missing = std::ranges::count_if(logs_, &std::string::empty, &ShardLog::log);
    Say(shard.name + ": " + (delivery->failure.empty() ? "delivered" : delivery->failure) + " (" +
        std::to_string(std::ssize(logs_) - missing) + " of " + std::to_string(logs_.size()) + " shards)");
    if (pod["status"]["phase"] != Value("Succeeded")) return Status::Ok();
    // This keeps the list of pods short. The Job still counts the pod as succeeded, and removes it if this fails.
    cluster_.client().Delete(client::RefTo(client::kPods, pod), {}, [](const api::ApiResult<Value>&) {});
    return Status::Ok();
  }

  // Only Events show that a quota or an admission policy rejects the pods.
  void ReportRefusedPods() {
    const auto events = chaos::FetchList(cluster_, client::kEvents, job_.ns,
                                         {.field_selector = "reason=FailedCreate,involvedObject.name=" + job_.name});
    if (!events.ok() || events->empty()) return;
    // The message starts with the name of a pod, which differs in each Event.
    const std::string message = events->back()["message"].str();
    // text of: the API server
    const size_t cause = message.find("forbidden: ");
    WaitFor("the Job cannot create pods: " + message.substr(cause == message.npos ? 0 : cause));
  }

  void Remove() {
    const auto deleted = fixtures::AwaitCall(cluster_, [&](client::ObjectDone done) {
      cluster_.client().Delete(job_, {.propagation = client::Propagation::kForeground}, std::move(done));
    });
    const Status removed = deleted.ok() ? chaos::AwaitRemoval(cluster_, job_, kRemovalPatience) : deleted.status();
    if (removed.ok() || removed.code() == Code::kNotFound) return;
    Say("the Job may still exist (" + removed.message() + "); remove it with: kubectl delete job -n " + job_.ns + " " +
        job_.name);
  }

  void WaitFor(const std::string& obstacle) {
    obstacle_ = obstacle;
    if (reported_.insert(obstacle).second) Say("waiting: " + obstacle);
  }

  void Say(const std::string& line) const { events_.on_progress(line); }

  fixtures::Cluster& cluster_;
  const Campaign& campaign_;
  const CampaignEvents& events_;
  std::vector<ShardLog>& logs_;
  const client::ObjectRef job_;
  std::vector<int> shards_;                 // by completion index
  std::set<std::string> finished_;          // UIDs of pods that will not deliver
  std::map<std::string, Time> first_read_;  // of a log that was not intact, by the UID of its pod
  std::set<std::string> reported_ = {"ContainerCreating", "the pod is not ready"};
  std::string obstacle_ = "the Job has created no pod";
  std::string last_failure_ = "they were deleted";
  Time last_progress_{};
  bool has_started_ = false;
  bool awaits_log_ = false;
  bool was_held_ = false;
};

}  // namespace

CampaignEnd RunCampaign(fixtures::Cluster& cluster, const Campaign& campaign, const CampaignEvents& events) {
  CampaignEnd end;
  for (const SeedRange& seeds : Partition(campaign.seeds, campaign.shards))
    end.shards.push_back({seeds, "", campaign.hunted ? "shard " + std::to_string(seeds.first) : seeds.ToString()});
  const auto missing = [&] { return std::ranges::count_if(end.shards, &std::string::empty, &ShardLog::log); };
  for (int attempts = 0; end.status.ok() && missing() > 0;) {
    const auto before = missing();
    JobRun job(cluster, campaign, events, end.shards);
    end.status = job.Run();
    if (!end.status.ok() || missing() == 0 || (job.was_held() && missing() < before)) continue;
    if (++attempts < kMostJobs) continue;
    end.status = {Code::kAborted,
                  job.was_held() ? "pods kept failing: " + job.last_failure() : "the logs of pods kept getting lost"};
  }
  return end;
}

}  // namespace kp::spread
