// An operator at work in a cluster of its own. Its requests pass a proxy.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "chaos/hunt/operators/process/pod_network.h"
#include "chaos/hunt/operators/trials/faulty_api.h"
#include "chaos/hunt/operators/trials/operator_pod.h"

namespace kp::chaos::operators {

struct Expectation {
  Duration rest{};          // without a change, after which the operator has converged
  Duration long_rest{};     // the same while something has become unready, or a write has failed
  Duration first_write{};   // the time to wait for it
  Duration for_problems{};  // the rest after which they are final
  Duration patience{};
  size_t tolerated_unready = 0;
  int most_exits = 3;
  std::function<Findings(const Observation&)> problems = nullptr;
  size_t most_objects = SIZE_MAX;  // beyond which further ones are no progress
};

struct Ending {
  Trouble trouble = Trouble::kNone;
  Findings problems = {};
};

class OperatorCluster {
 public:
  // The readiness of a supporting custom resource is not judged.
  enum class Role : unsigned char { kOfScenario, kSupporting };

  OperatorCluster(const HuntedOperator& hunted, HostAbilities host, std::string title);
  ~OperatorCluster();

  // Starts the cluster. It must succeed before any other call.
  Status Start(const OperatorRelease& release, PodConduct pods);
  // Starts the operator, without waiting for its first request. `watches` are the paths that it has to watch before it
  // counts as started; without any, they are learned from this start.
  Status Launch(std::set<std::string> watches);
  void Restart();
  Status UpgradeTo(const OperatorRelease& release);

  HuntCluster& place() const { return *place_; }
  FaultyApi& api() const { return *api_; }

  // The time in which the whole machine is paused counts neither as rest nor against the patience.
  Ending Await(const Expectation& expected);
  // Whether Await would find a panic or an exit at once.
  bool HasCrashed() { return process_->FindNewPanic() || (!was_killed_ && process_->ExitCode()); }
  // See RunRecord.
  bool is_cut_off() const { return network_->has_silent_port(); }
  // Counts the operator's writes anew. Until a fault has fired, the same goes for its errors.
  void BeginStep(const std::vector<TimedApiFault>& faults);
  // The outcome of the last Await.
  const StepRecord& step() const { return step_; }

  // These keep trying while the operator's webhook is not reachable. A rejection is kInvalidArgument.
  Status Apply(const api::Value& object, Role role = Role::kOfScenario);
  // Returns the object if it is still there.
  Result<api::Value> Delete(const api::Value& object,
                            client::Propagation propagation = client::Propagation::kBackground);
  // Sets or removes top-level fields, and returns the resulting object.
  Result<api::Value> Replace(const api::Value& object, const api::Value& fields, const client::WriteOptions& options);
  api::Value Get(const api::Value& object) { return place_->world().Get(Placed(object)); }

  // The problems of an Expectation that waits until these custom resources are gone.
  std::function<Findings(const Observation&)> RemainsOf(const std::vector<api::Value>& objects);

  // Fills in the parts of the record that belong to no step.
  void Describe(RunRecord& record);

 private:
  class Wait;
  using Sender = std::function<void(client::KubeClient&, const client::ObjectRef&, client::ObjectDone)>;

  Status Install(const OperatorRelease& release);
  Status LaunchAgain();
  // Restarts the operator if it has ended. Returns whether it has.
  Result<bool> KeepOperator();
  bool HasStarted();
  std::set<std::string> Unscripted() const;
  api::Value Placed(const api::Value& object);
  // Returns null if the object does not exist.
  Result<api::Value> Request(const api::Value& object, const Sender& send);
  Status WithWebhook(const std::function<Status()>& request);
  Findings WithLastWords(Finding problem);

  const HuntedOperator& hunted_;
  const HostAbilities host_;
  const std::string title_;
  std::unique_ptr<HuntCluster> place_;
  std::unique_ptr<PodNetwork> network_;
  std::unique_ptr<SocketRedirect> sockets_;
  std::unique_ptr<FaultyApi> api_;
  std::unique_ptr<OperatorPod> pod_;
  std::unique_ptr<OperatorProcess> process_;
  std::set<std::string> watches_;
  bool has_started_ = false;  // in this life
  bool has_ever_started_ = false;
  bool was_killed_ = false;
  int lives_after_kill_ = 0;
  std::vector<int> exit_codes_;  // only those that no fault caused
  std::vector<std::string> notes_;
  std::string command_;
  StepRecord step_;
};

}  // namespace kp::chaos::operators
