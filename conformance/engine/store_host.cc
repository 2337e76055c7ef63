// The hosts for the behaviours of the store alone, on a server of the etcd v3 API that is not ours.
#include <algorithm>

#include "conformance/engine/job_order.h"
#include "fixtures/backends/start_cluster.h"

namespace kp::conformance {
namespace {

using conformance::Capabilities;
using conformance::Entry;
using conformance::Job;
using conformance::JobReport;

// A store that is already running, given by its endpoints.
class StoreHost : public BackendHost {
 public:
  explicit StoreHost(const ClusterShape& shape)
      : BackendHost(fixtures::Backend::kProcess, shape), options_(*shape.etcd) {
    options_.fast_time = shape.slow;
  }

  Status Survey() override {
    auto store = fixtures::StartCluster<fixtures::ForeignStore>(options_);
    if (!store.ok()) return store.status();
    facts_.server = (*store)->ServerIdentity();
    facts_.version = (*store)->version();
    const Result<std::string> others = (*store)->OthersData();
    if (!others.ok()) return others.status();
    // Alarms, compactions and users are the whole store's.
    may_disturb_ = others->empty() || shape_.allow_disruptive;
    if (!may_disturb_) {
      facts_.introduction =
          facts_.server + " holds " + *others +
          " of other clients: tests that could disrupt them are left out unless --allow-disruptive is given";
    }
    return {};
  }
  Capabilities Offers(const Entry&) const override {
    Capabilities offers = {{"store", 1}, {"members", std::ssize(options_.endpoints)}};
    if (may_disturb_) offers["alone"] = 1;
    if (shape_.slow) offers["fast-time"] = 1;
    return offers;
  }
  Schedule MakeSchedule(const ScheduleRequest& request) override {
    Schedule schedule = InPlanOrder(request, *this);
    schedule.pool.workers = 1;  // What a test does to the whole store must not meet another test.
    return schedule;
  }
  JobReport Run(const Job& job, const Entry&) override {
    auto store = fixtures::StartCluster(options_);
    if (!store.ok()) return FailedSetup(job, store.status().message());
    // The names of an earlier run may still be in use there.
    Job salted = job;
    salted.salt = (*store)->env().random().Next();
    return RunJob(salted, **store);
  }

 private:
  fixtures::ForeignStoreOptions options_;
  bool may_disturb_ = false;
};

// A stock etcd, given by its binary. Each test has members of its own, which it may break.
class EtcdHost : public BackendHost {
 public:
  explicit EtcdHost(const ClusterShape& shape) : BackendHost(fixtures::Backend::kProcess, shape) {}

  Capabilities Offers(const Entry& entry) const override {
    Capabilities offers = {{"store", 1}, {"alone", 1}, {"faults", 1}, {"members", MembersFor(entry)}};
    if (shape_.slow) offers["fast-time"] = 1;
    return offers;
  }
  // One member, for its version: a binary that does not run ends the run here.
  Status Start(const std::vector<const Entry*>&) override {
    auto cluster = fixtures::StartCluster<fixtures::StoreCluster>(
        fixtures::StoreClusterOptions{.etcd = shape_.etcd_binary, .members = 1, .enclosed = false});
    if (!cluster.ok()) return cluster.status();
    facts_.server = (*cluster)->ServerIdentity();
    facts_.version = (*cluster)->version();
    return {};
  }
  JobReport Run(const Job& job, const Entry& entry) override {
    auto cluster = fixtures::StoreCluster::StartAnywhere(
        {.etcd = shape_.etcd_binary, .members = MembersFor(entry), .enclosed = BreaksByItself(entry)});
    return cluster.ok() ? RunJob(job, **cluster) : FailedSetup(job, cluster.status().message());
  }

 private:
  int MembersFor(const Entry& entry) const {
    return std::max(shape_.members, static_cast<int>(Needed(entry, "members")));
  }
};

}  // namespace

std::unique_ptr<BackendHost> MakeStoreHost(const ClusterShape& shape) {
  if (shape.etcd) return std::make_unique<StoreHost>(shape);
  return std::make_unique<EtcdHost>(shape);
}

}  // namespace kp::conformance
