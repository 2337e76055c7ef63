#include "chaos/operators/operator_cluster.h"

#include <algorithm>

#include "fixtures/processes/process_cluster.h"
#include "reference/base/strings.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr Duration kClusterTime = 60s;
constexpr size_t kMostDeaths = 20;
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

}  // namespace

// The process under test, started again whenever it ends.
class OperatorCluster::Operator {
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

  Status Keep(const std::function<void(bool was_killed)>& before_launch) {
    if (child_ == nullptr || child_->Running()) return Status::Ok();
    const int code = child_->ExitCode();
    child_.reset();
    const bool was_killed = std::exchange(killed_, false);
    if (!was_killed) exit_codes_.push_back(code);
    if (exit_codes_.size() >= kMostDeaths) {
      return {Code::kUnavailable, "the operator keeps exiting with code " + std::to_string(code) +
                                      (hunted_.log.empty() ? "" : "; see " + hunted_.log)};
    }
    cluster_.Pump([] { return false; }, kBetweenLives);
    before_launch(was_killed);
    return Launch();
  }

  const std::vector<int>& exit_codes() const { return exit_codes_; }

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
  std::vector<int> exit_codes_;
};

OperatorCluster::OperatorCluster(const HuntedOperator& hunted) : hunted_(hunted) {}
OperatorCluster::~OperatorCluster() = default;

Status OperatorCluster::Start(const std::vector<Value>& bystanders) {
  auto cluster = fixtures::ProcessCluster::Start({.program = hunted_.program, .nodes = hunted_.nodes});
  if (!cluster.ok()) return cluster.status();
  cluster_ = std::move(*cluster);
  if (Status ready = cluster_->AwaitReady(kClusterTime); !ready.ok()) return ready;
  world_ = std::make_unique<World>(*cluster_);
  if (Status there = AwaitDefaultObjects(); !there.ok()) return there;
  for (const Value& definition : hunted_.definitions) {
    if (Status applied = world_->Apply(definition); !applied.ok()) return applied;
  }
  if (Status made = MakeBystanders(bystanders); !made.ok()) return made;
  operator_ = std::make_unique<Operator>(*cluster_, hunted_);
  auto api = FaultyApi::Start(cluster_->env(), cluster_->ForWorkers().client, [this] {
    operator_->Kill();
    killed_ = true;
  });
  if (!api.ok()) return api.status();
  api_ = std::move(*api);
  auto before = world_->Objects();
  if (!before.ok()) return before.status();
  objects_before_ = std::move(*before);
  auto state = world_->Look();
  if (!state.ok()) return state.status();
  state_before_ = std::move(*state);
  return operator_->Start(api_->Address());
}

// Nodes can be ready before the controllers have begun. What those make later would be taken for the operator's.
Status OperatorCluster::AwaitDefaultObjects() {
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
Status OperatorCluster::MakeBystanders(const std::vector<Value>& bystanders) {
  for (const Value& bystander : bystanders) {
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

fixtures::Cluster& OperatorCluster::cluster() { return *cluster_; }

void OperatorCluster::Wait(Duration time) {
  cluster_->Pump([] { return false; }, time);
}

Status OperatorCluster::KeepOperator(const std::function<void(bool was_killed)>& before_launch) {
  if (std::exchange(killed_, false)) world_->DropLeases();
  return operator_->Keep([&](bool was_killed) {
    api_->BeginLife();
    before_launch(was_killed);
  });
}

const std::vector<int>& OperatorCluster::exit_codes() const { return operator_->exit_codes(); }

std::string OperatorCluster::HarmToBystanders() {
  std::string harm;
  for (const auto& [object, before] : strangers_) {
    const std::string name = object["kind"].str() + " " + object["metadata"]["name"].str();
    const Value now = world_->Get(object);
    if (now.is_null()) {
      harm = name + " was deleted, although it belonged to another owner";
    } else if (WithoutRunData(now) != before) {
      harm = name + " was changed, although it belongs to another owner";
    }
  }
  return harm;
}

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

}  // namespace kp::chaos
