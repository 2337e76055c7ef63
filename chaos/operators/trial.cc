#include "chaos/operators/trial.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <set>

#include "chaos/operators/faulty_api.h"
#include "chaos/operators/world.h"
#include "fixtures/faults/pause_meter.h"
#include "fixtures/processes/process_cluster.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

using api::Value;

constexpr Duration kClusterTime = 60s;
constexpr Duration kBetweenLives = 100ms;
constexpr Duration kStartOfRest = 1500ms;  // without a reference: nothing has changed for so long
constexpr Duration kStay = 500ms;          // with one
constexpr Duration kEventsLast = 1500ms;
constexpr int kMostDeaths = 20;
constexpr char kOther[] = "another-owner";

// Whose they are is known once the owner has a uid.
Value OwnedBy(const Value& owner, const Value& object) {
  const Value reference = api::Obj({{"apiVersion", "v1"},
                                    {"kind", "ConfigMap"},
                                    {"name", owner["metadata"]["name"]},
                                    {"uid", owner["metadata"]["uid"]},
                                    {"controller", true}});
  return object.With({"metadata", "ownerReferences"}, Value::Array({reference}));
}

Value WithoutRunData(const Value& object) {
  Value kept = object.Without("status");
  Value meta = object["metadata"];
  for (const char* field : {"uid", "resourceVersion", "creationTimestamp", "generation", "managedFields",
                            "ownerReferences", "finalizers", "generateName", "selfLink"}) {
    meta = meta.Without(field);
  }
  return kept.With("metadata", meta);
}

// The process under test, started again whenever it ends.
class Operator {
 public:
  Operator(fixtures::ProcessCluster& cluster, const HuntedOperator& hunted) : cluster_(cluster), hunted_(hunted) {}

  Status Start(const std::string& api) {
    const std::string kubeconfig = cluster_.folder() + "/operator.kubeconfig";
    const std::string text =
        "{apiVersion: v1, kind: Config, current-context: hunt,\n clusters: [{name: hunt, cluster: {server: \"http://" +
        api +
        "\"}}],\n users: [{name: hunt, user: {}}],\n contexts: [{name: hunt, context: {cluster: hunt, user: hunt}}]}\n";
    const auto file = cluster_.env().disk().Open(kubeconfig, runtime::Disk::OpenMode::kCreate);
    const Status written = file.ok() ? (*file)->Write(0, text) : file.status();
    if (!written.ok()) return written;
    words_ = {"KUBECONFIG=" + kubeconfig};
    for (std::string word : hunted_.command) {
      if (const size_t at = word.find("{}"); at != word.npos) word.replace(at, 2, kubeconfig);
      words_.push_back(word);
    }
    return Launch();
  }

  void Kill() {
    if (child_) child_->Signal(SIGKILL);
    killed_ = true;
  }

  // From time to time. An error once it ends again and again by itself.
  Status Keep(const std::function<void(bool was_killed)>& before_launch) {
    if (child_ == nullptr || child_->Running()) return Status::Ok();
    const int code = child_->ExitCode();
    child_.reset();
    const bool was_killed = std::exchange(killed_, false);
    deaths_ += was_killed ? 0 : 1;
    if (deaths_ >= kMostDeaths) {
      return {Code::kUnavailable, "the operator keeps exiting with code " + std::to_string(code) +
                                      (hunted_.log.empty() ? "" : "; see " + hunted_.log)};
    }
    cluster_.Pump([] { return false; }, kBetweenLives);
    before_launch(was_killed);
    return Launch();
  }

 private:
  Status Launch() {
    auto child = fixtures::ChildProcess::Start("/usr/bin/env", words_,
                                               {.output_file = hunted_.log.empty() ? "/dev/null" : hunted_.log});
    if (!child.ok()) return child.status();
    child_ = std::move(*child);
    return Status::Ok();
  }

  fixtures::ProcessCluster& cluster_;
  const HuntedOperator& hunted_;
  std::vector<std::string> words_;
  std::unique_ptr<fixtures::ChildProcess> child_;
  bool killed_ = false;
  int deaths_ = 0;
};

class Trial {
 public:
  Trial(const HuntedOperator& hunted, const std::vector<TimedApiFault>& plan, const Reference* reference,
        const std::vector<Value>& bystanders)
      : hunted_(hunted), plan_(plan), reference_(reference), bystanders_(bystanders) {}

  Result<TrialEnd> Run();

 private:
  Status Begin();
  Status AwaitDefaultObjects();
  Status MakeBystanders();
  Status Do(int step);
  Status Change(int step);
  Status Await(int step);
  std::vector<std::string> Judge(size_t index, const State& state) const;
  std::string LatestActivity() const;
  Status NoteWhatWasMade();
  Status LookAtBystanders(int step);
  bool Plans(FaultKind fault, int step) const {
    return std::ranges::any_of(plan_,
                               [&](const TimedApiFault& each) { return each.fault == fault && each.step == step; });
  }
  void Fail(int step, std::vector<std::string> problems) {
    end_.step = step;
    end_.problems = std::move(problems);
  }

  const HuntedOperator& hunted_;
  const std::vector<TimedApiFault>& plan_;
  const Reference* const reference_;
  const std::vector<Value>& bystanders_;
  std::unique_ptr<fixtures::ProcessCluster> cluster_;
  std::unique_ptr<World> world_;
  std::unique_ptr<Operator> operator_;
  std::unique_ptr<FaultyApi> api_;
  std::vector<Value> applied_;  // what is to be deleted in the end
  std::vector<Value> before_;   // the operator began
  std::vector<std::pair<Value, Value>> strangers_;
  bool killed_ = false;
  bool is_starting_ = true;  // its patience begins with its first request
  TrialEnd end_;
};

Status Trial::Begin() {
  auto cluster = fixtures::ProcessCluster::Start({.program = hunted_.program, .nodes = hunted_.nodes});
  if (!cluster.ok()) return cluster.status();
  cluster_ = std::move(*cluster);
  if (Status ready = cluster_->AwaitReady(kClusterTime); !ready.ok()) return ready;
  world_ = std::make_unique<World>(*cluster_);
  if (Status there = AwaitDefaultObjects(); !there.ok()) return there;
  for (const Value& definition : hunted_.definitions) {
    if (Status applied = world_->Apply(definition); !applied.ok()) return applied;
  }
  if (Status made = MakeBystanders(); !made.ok()) return made;
  operator_ = std::make_unique<Operator>(*cluster_, hunted_);
  auto api = FaultyApi::Start(cluster_->env(), cluster_->ForWorkers().client, [this] {
    operator_->Kill();
    killed_ = true;
  });
  if (!api.ok()) return api.status();
  api_ = std::move(*api);
  auto before = world_->Objects();
  if (!before.ok()) return before.status();
  before_ = std::move(*before);
  auto state = world_->Look();
  if (!state.ok()) return state.status();
  end_.before = std::move(*state);
  return operator_->Start(api_->Address());
}

// Nodes can be ready before the controllers have begun. What those make later would be taken for the operator's.
Status Trial::AwaitDefaultObjects() {
  const auto is_complete = [this](const Value& space) {
    const std::string path = "/api/v1/namespaces/" + space["metadata"]["name"].str();
    return !world_->At(path + "/serviceaccounts/default").is_null() &&
           !world_->At(path + "/configmaps/kube-root-ca.crt").is_null();
  };
  const Time deadline = cluster_->env().Now() + kClusterTime;
  while (cluster_->env().Now() < deadline) {
    const Value spaces = world_->At("/api/v1/namespaces")["items"];
    if (!spaces.empty() && std::ranges::all_of(spaces.items(), is_complete)) return Status::Ok();
    cluster_->Pump([] { return false; }, kBetweenLives);
  }
  return {Code::kDeadlineExceeded, "the cluster's controllers have not started"};
}

// A kind that cannot be copied in this way has none.
Status Trial::MakeBystanders() {
  for (const Value& bystander : bystanders_) {
    const Value owner =
        api::Obj({{"apiVersion", "v1"},
                  {"kind", "ConfigMap"},
                  {"metadata", api::Obj({{"name", kOther}, {"namespace", bystander["metadata"]["namespace"]}})}});
    if (Status made = world_->Apply(owner); !made.ok()) return made;
    if (!world_->Apply(OwnedBy(world_->Get(owner), bystander)).ok()) continue;
    strangers_.emplace_back(bystander, WithoutRunData(world_->Get(bystander)));
  }
  return Status::Ok();
}

Status Trial::Change(int step) {
  const bool last = step > static_cast<int>(hunted_.steps.size());
  if (!last) {
    for (const Value& object : hunted_.steps[step - 1]) {
      if (Status applied = world_->Apply(object); !applied.ok()) return applied;
      const auto same = [&](const Value& other) {
        return other["kind"] == object["kind"] && other["metadata"]["name"] == object["metadata"]["name"] &&
               other["metadata"]["namespace"] == object["metadata"]["namespace"];
      };
      if (std::ranges::none_of(applied_, same)) applied_.push_back(object);
    }
    return Status::Ok();
  }
  for (size_t left = applied_.size(); left > 0; --left) {
    if (Status deleted = world_->Delete(applied_[left - 1]); !deleted.ok()) return deleted;
  }
  return Status::Ok();
}

std::vector<std::string> Trial::Judge(size_t index, const State& state) const {
  if (reference_ == nullptr) return {};
  return Differences(reference_->states[index], state, reference_->masks[index]);
}

// Until the operator has done its work and everything stays as it is. It is not at rest while it starts, and the time
// in which the whole machine is paused counts neither as rest nor against its patience.
Status Trial::Await(int step) {
  const size_t index = static_cast<size_t>(step) - 1;
  const Duration rest = reference_ == nullptr ? kStartOfRest : kStay;
  const fixtures::PauseMeter pauses(cluster_->env());
  const auto now = [&] { return cluster_->env().Now() - pauses.total(); };
  Time deadline = now() + hunted_.patience;
  Time quiet_since = now();
  State last;
  const auto activity = [this] { return std::pair(api_->last_write(), api_->last_new_path()); };
  auto seen = activity();
  std::vector<std::string> problems;
  while (now() < deadline) {
    if (std::exchange(killed_, false)) world_->DropLeases();
    // One that ends by itself gets no more time.
    const auto begin_life = [&](bool was_killed) {
      api_->BeginLife();
      is_starting_ = is_starting_ || was_killed;
      if (was_killed) deadline = now() + hunted_.patience;
    };
    if (Status kept = operator_->Keep(begin_life); !kept.ok()) return kept;
    cluster_->Pump([] { return false; }, kBetweenLives);
    Result<State> state = world_->Look();
    if (!state.ok()) return state.status();
    if (!api_->last_new_path()) continue;
    if (std::exchange(is_starting_, false)) deadline = now() + hunted_.patience;
    if (activity() != seen) quiet_since = now();
    seen = activity();
    if (*state != last) {
      quiet_since = now();
      last = std::move(*state);
      problems = Judge(index, last);
    }
    if (now() - quiet_since < rest || !problems.empty()) continue;
    end_.states.push_back(last);
    return Status::Ok();
  }
  if (!api_->last_new_path() && reference_ == nullptr) {
    return {Code::kUnavailable, "the operator has sent no request within " + FormatDuration(hunted_.patience) +
                                    "; its kubeconfig is in $KUBECONFIG and replaces {} in its command"};
  }
  if (!api_->last_new_path()) problems.emplace_back("it has sent no request since it was started");
  if (problems.empty()) problems = {"it never converges" + LatestActivity()};
  Fail(step, std::move(problems));
  return Status::Ok();
}

std::string Trial::LatestActivity() const {
  const std::vector<ApiWrite>& writes = api_->writes();
  if (api_->last_new_path() > api_->last_write() + kStartOfRest) return ": it keeps reading new paths";
  return writes.empty() ? "" : ": " + writes.back().method + " " + writes.back().path + ", repeatedly";
}

Status Trial::NoteWhatWasMade() {
  const auto now = world_->Objects();
  if (!now.ok()) return now.status();
  const auto same = [](const Value& a, const Value& b) { return a["metadata"]["uid"] == b["metadata"]["uid"]; };
  for (const Value& object : *now) {
    const auto is = [&](const Value& other) { return same(object, other); };
    if (std::ranges::any_of(before_, is)) continue;
    const auto ours = [&](const Value& other) {
      return other["kind"] == object["kind"] && other["metadata"]["name"] == object["metadata"]["name"];
    };
    if (std::ranges::none_of(applied_, ours)) end_.made.push_back(object);
  }
  return Status::Ok();
}

Status Trial::LookAtBystanders(int step) {
  for (const auto& [object, before] : strangers_) {
    const std::string name = object["kind"].str() + " " + object["metadata"]["name"].str();
    const Value now = world_->Get(object);
    if (now.is_null()) {
      Fail(step, {name + " was deleted, although it belonged to another owner"});
    } else if (WithoutRunData(now) != before) {
      Fail(step, {name + " was changed, although it belongs to another owner"});
    }
  }
  return Status::Ok();
}

Status Trial::Do(int step) {
  std::vector<TimedApiFault> faults;
  std::ranges::copy_if(plan_, std::back_inserter(faults), [&](const auto& each) { return each.step == step; });
  api_->BeginStep(faults, world_->Revision());
  const bool misses = Plans(FaultKind::kMissedEvents, step);
  const bool missed = Plans(FaultKind::kMissedEvents, step - 1);
  if (misses && !missed) api_->HoldEvents();
  api_->DelayEvents(Plans(FaultKind::kSlowWatch, step));
  if (Status changed = Change(step); !changed.ok()) return changed;
  const bool last = step > static_cast<int>(hunted_.steps.size());
  // What happened in this step and in the next one is seen as one change.
  if (misses && !last) {
    end_.states.emplace_back();
    end_.writes.push_back(0);
    return Status::Ok();
  }
  if (misses || missed) {
    cluster_->Pump([] { return false; }, kBetweenLives);
    api_->ReleaseEvents();
  }
  if (Plans(FaultKind::kSlowWatch, step)) {
    cluster_->Pump([] { return false; }, kEventsLast);
    api_->DelayEvents(false);
  }
  if (Status settled = Await(step); !settled.ok()) return settled;
  end_.writes.push_back(static_cast<int>(api_->writes().size()));
  if (step == 1 && reference_ == nullptr) {
    if (Status noted = NoteWhatWasMade(); !noted.ok()) return noted;
  }
  return end_.step == 0 ? LookAtBystanders(step) : Status::Ok();
}

Result<TrialEnd> Trial::Run() {
  if (Status begun = Begin(); !begun.ok()) return begun;
  for (int step = 1; step <= static_cast<int>(hunted_.steps.size()) + 1 && end_.step == 0; ++step) {
    if (Status done = Do(step); !done.ok()) return done;
  }
  end_.fired = api_->fired();
  return end_;
}

}  // namespace

std::vector<Value> BystandersOf(const std::vector<Value>& made) {
  std::vector<Value> bystanders;
  for (const Value& object : made) {
    if (object["metadata"]["namespace"].empty()) continue;
    Value copy = WithoutRunData(object);
    copy = copy.With({"metadata", "name"}, object["metadata"]["name"].str() + "-of-another");
    for (const char* address : {"clusterIP", "clusterIPs", "nodeName"}) {
      if (!copy["spec"][address].is_null()) copy = copy.With("spec", copy["spec"].Without(address));
    }
    bystanders.push_back(copy);
  }
  return bystanders;
}

Result<TrialEnd> RunTrial(const HuntedOperator& hunted, const std::vector<TimedApiFault>& plan,
                          const Reference* reference, const std::vector<Value>& bystanders) {
  return Trial(hunted, plan, reference, bystanders).Run();
}

}  // namespace kp::chaos
