// The start of a cluster, its objects and its time.
#include <algorithm>

#include "bindings/cpp/library/cluster_state.h"
#include "chaos/api/component_doors.h"
#include "chaos/experiments/runner/probes/field_check.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/kubeconfig/kubeconfig_login.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/install/manifests.h"

namespace kubeproof {
namespace {

namespace api = kp::api;
namespace client = kp::client;
namespace fixtures = kp::fixtures;

constexpr Duration kPollInterval = std::chrono::milliseconds(100);
// The client's own timeout comes first.
constexpr Duration kRequestTimeout = std::chrono::minutes(1);

api::Value Request(fixtures::Cluster& cluster, const std::function<void(client::ObjectDone)>& send) {
  const api::ApiResult<api::Value> response = fixtures::AwaitResponse(cluster, kRequestTimeout, send);
  if (!response.ok()) throw ApiError(response.error().code(), response.error().message());
  return *response;
}

Ref RefOf(const api::Value& object) {
  const api::Value& metadata = object["metadata"];
  return {object["apiVersion"].str(), object["kind"].str(), metadata["name"].str(),
          std::string(metadata["namespace"].AsString("default"))};
}

std::string Describe(const Ref& ref, const client::ObjectRef& collection) {
  return ref.kind + " " + ref.name + (collection.ns.empty() ? "" : " in the namespace " + collection.ns);
}

std::string NamespaceKey(const std::string& name) { return Describe({"v1", "Namespace", name}, {}); }

// The simulator's clock would overflow with much more.
void CheckDuration(Duration duration) {
  if (duration < Duration::zero() || duration > std::chrono::years(1)) {
    throw Error("a duration must be between zero and one year");
  }
}

}  // namespace

Cluster::Cluster(const ClusterOptions& options) {
  fixtures::SimClusterOptions simulated{
      .seed = options.seed, .members = options.members, .apiservers = options.apiservers, .nodes = options.nodes};
  Must(fixtures::CheckSizes(simulated));
  const auto broken = std::make_shared<kp::chaos::BrokenApi>();
  if (options.api_faults) simulated.way_to_api = kp::chaos::ThroughDoors(broken, /*guarded=*/false);
  std::unique_ptr<fixtures::Cluster> cluster = Must(fixtures::StartCluster(simulated));
  const kp::Time start = cluster->env().Now();
  state_ = std::make_shared<State>(State{options, broken, std::move(cluster), start});
}

Cluster Cluster::Connect(const std::string& kubeconfig, const std::string& context) { return {kubeconfig, context}; }

Cluster::Cluster(const std::string& kubeconfig, const std::string& context) {
  // An empty path usually comes from a variable that is not set, and must not select another cluster.
  if (kubeconfig.empty()) throw Error("Connect needs the path of a kubeconfig");
  const auto login =
      std::make_shared<kp::fixtures::KubeconfigLogin>(Must(kp::fixtures::KubeconfigLogin::Read(kubeconfig, context)));
  const auto renew = [login] {
    login->Refused();
    return login->LogIn();
  };
  std::unique_ptr<fixtures::Cluster> cluster =
      Must(fixtures::StartCluster(fixtures::RemoteClusterOptions{.client = Must(login->LogIn()), .renew = renew}));
  const kp::Time start = cluster->env().Now();
  state_ = std::make_shared<State>(State{{}, nullptr, std::move(cluster), start});
}

client::ObjectRef Cluster::State::CollectionOf(const Ref& ref) {
  if (ref.api_version.empty() || ref.kind.empty()) throw Error("an object needs an apiVersion and a kind");
  const auto found = applier.AwaitResource(api::Obj({{"apiVersion", ref.api_version}, {"kind", ref.kind}}));
  if (found.status().code() == kp::Code::kNotFound)
    throw Error("there is no kind " + ref.kind + " in " + ref.api_version);
  if (!found.ok()) throw ApiError(599, found.status().message());
  return {*found, found->namespaced ? ref.ns : "", "", ""};
}

client::ObjectRef Cluster::State::Resolve(const Ref& ref) {
  client::ObjectRef object = CollectionOf(ref);
  if (ref.name.empty()) throw Error("the " + ref.kind + " needs a name");
  if (object.resource.namespaced && ref.ns.empty()) throw Error("the " + ref.kind + " needs a namespace");
  object.name = ref.name;
  return object;
}

void Cluster::State::NoteObject(const Ref& ref) {
  const client::ObjectRef collection = CollectionOf(ref);
  seen.insert(Describe(ref, collection));
  if (collection.resource.namespaced) seen.insert(NamespaceKey(ref.ns));
}

void Cluster::State::Apply(std::string_view yaml, const std::string& source) {
  kp::Result<std::vector<api::Value>> objects = kp::fixtures::ObjectsIn(yaml);
  if (!objects.ok()) throw Error(source + ": " + objects.status().message());
  if (objects->empty()) throw Error(source + " has no objects");
  std::stable_partition(objects->begin(), objects->end(), kp::fixtures::IsPrerequisite);
  for (const api::Value& written : *objects) {
    const api::Value object = kp::fixtures::WithoutServerFields(written);
    const auto applied = applier.Apply(Resolve(RefOf(object)), object, {.field_validation = "Strict"}).Object();
    if (!applied.ok()) throw ApiError(applied.error().code(), applied.error().message());
    NoteObject(RefOf(object));
  }
}

void Cluster::Apply(std::string_view yaml) { state_->Apply(yaml, "the manifest"); }

void Cluster::ApplyFile(const std::string& path) { state_->Apply(Must(kp::fixtures::ReadText(path)), path); }

Value Cluster::Get(const Ref& object) {
  const client::ObjectRef ref = state_->Resolve(object);
  fixtures::Cluster& cluster = *state_->cluster;
  try {
    const api::Value found = Request(cluster, [&](auto done) { cluster.client().Get(ref, done); });
    state_->NoteObject(object);
    ++state_->telling_reads;
    return ValueAccess::Wrap(found);
  } catch (const ApiError& error) {
    if (error.code() != 404) throw;
    if (const std::string description = Describe(object, ref); state_->seen.contains(description)) {
      ++state_->telling_reads;
    } else {
      state_->unseen_object = description;
    }
    return {};
  }
}

std::vector<Value> Cluster::List(const Ref& kind, const std::string& label_selector) {
  if (!kind.name.empty()) throw Error("List takes no name, but got " + kind.name);
  const client::ObjectRef ref = state_->CollectionOf(kind);
  fixtures::Cluster& cluster = *state_->cluster;
  const api::Value list =
      Request(cluster, [&](auto done) { cluster.client().List(ref, {.label_selector = label_selector}, done); });
  // The items of a list do not say what they are, which Update needs to know.
  std::vector<Value> objects;
  for (const api::Value& item : list["items"].items()) {
    objects.push_back(ValueAccess::Wrap(item.With("apiVersion", kind.api_version).With("kind", kind.kind)));
    state_->NoteObject(RefOf(ValueAccess::Unwrap(objects.back())));
  }
  // The server lists a namespace that does not exist like an empty one.
  if (ref.resource.namespaced && !kind.ns.empty() && !state_->seen.contains(NamespaceKey(kind.ns))) {
    try {
      if (Get({"v1", "Namespace", kind.ns}).is_null()) throw ApiError(404, "there is no namespace " + kind.ns);
    } catch (const ApiError& error) {
      // A user who is confined to namespaces could not have listed a misspelled one.
      if (error.code() != 403) throw;
    }
  }
  ++state_->telling_reads;
  return objects;
}

Value Cluster::State::Create(const Value& object, const client::WriteOptions& write) {
  const api::Value& content = ValueAccess::Unwrap(object);
  const client::ObjectRef ref = CollectionOf(RefOf(content));
  const api::Value created = Request(*cluster, [&](auto done) { cluster->client().Create(ref, content, write, done); });
  if (!write.dry_run) NoteObject({content["apiVersion"].str(), content["kind"].str(), RefOf(created).name, ref.ns});
  return ValueAccess::Wrap(created);
}

Value Cluster::Create(const Value& object) { return state_->Create(object, {.field_validation = "Strict"}); }

Value Cluster::DryRun(const Value& object) {
  return state_->Create(object, {.dry_run = true, .field_validation = "Strict"});
}

Value Cluster::Update(const Value& object) {
  const api::Value& content = ValueAccess::Unwrap(object);
  const client::ObjectRef ref = state_->Resolve(RefOf(content));
  fixtures::Cluster& cluster = *state_->cluster;
  return ValueAccess::Wrap(Request(
      cluster, [&](auto done) { cluster.client().Update(ref, content, {.field_validation = "Strict"}, done); }));
}

void Cluster::Delete(const Ref& object) {
  const client::ObjectRef ref = state_->Resolve(object);
  fixtures::Cluster& cluster = *state_->cluster;
  Request(cluster, [&](auto done) { cluster.client().Delete(ref, {}, done); });
  state_->NoteObject(object);
}

Duration Cluster::Now() const { return state_->cluster->env().Now() - state_->start; }

void Cluster::RunFor(Duration time) {
  CheckDuration(time);
  state_->cluster->Pump([] { return false; }, time);
}

void Cluster::WaitUntil(const std::string& what, const std::function<bool()>& condition, Duration timeout) {
  CheckDuration(timeout);
  for (const Duration deadline = Now() + timeout;; RunFor(std::min(kPollInterval, deadline - Now()))) {
    std::string last_error;
    try {
      const uint64_t earlier_reads = state_->telling_reads;
      state_->unseen_object.clear();
      if (condition()) {
        if (state_->unseen_object.empty() || state_->telling_reads > earlier_reads) return;
        throw Error("NO VERDICT: nothing shows that the " + state_->unseen_object +
                    " ever existed; check its name, or read it before it goes");
      }
    } catch (const ApiError& error) {
      last_error = std::string("; the last request failed: ") + error.what();
    }
    if (Now() >= deadline) {
      throw Timeout("timed out after " + kp::FormatDuration(timeout) + " waiting for " + what + last_error);
    }
  }
}

Value Cluster::WaitFor(const Ref& object, const std::string& expression, Duration timeout) {
  const kp::chaos::Expectation expected = Must(kp::chaos::Expectation::Parse(expression));
  const api::Value type = api::Obj({{"apiVersion", object.api_version}, {"kind", object.kind}});
  Must(kp::chaos::CheckExpressionOf(api::GroupVersionKind::Of(type), expression, *state_->cluster));
  Value found;
  std::string reason = "it could not be read";
  const auto holds = [&] {
    found = Get(object);
    const kp::Status status = found.is_null() ? kp::Status(kp::Code::kNotFound, "it does not exist")
                                              : expected.Check(ValueAccess::Unwrap(found));
    reason = status.message();
    return status.ok();
  };
  try {
    WaitUntil(object.kind + " " + object.name, holds, timeout);
  } catch (const Timeout& error) {
    throw Timeout(std::string(error.what()) + ": " + reason);
  }
  return found;
}

}  // namespace kubeproof
