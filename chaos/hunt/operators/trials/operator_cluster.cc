#include "chaos/hunt/operators/trials/operator_cluster.h"

#include <algorithm>

#include "chaos/hunt/operators/shipped/installation.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/host/secrets/command_line.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

constexpr Duration kRetryPeriod = 100ms;
constexpr Duration kRequestTimeout = 40s;
// A probe that never passes, or a watch that never begins again, does not keep the operator from working.
constexpr Duration kLongestStartupPause = 6s;

}  // namespace

OperatorCluster::OperatorCluster(const HuntedOperator& hunted, HostAbilities host, std::string title)
    : hunted_(hunted), host_(host), title_(std::move(title)) {}

OperatorCluster::~OperatorCluster() = default;

Status OperatorCluster::Start(const OperatorRelease& release, PodConduct pods) {
  auto place = HuntCluster::Start(hunted_, pods, [this](const std::string& plural, const Value&) {
    if (pod_ && (plural == "secrets" || plural == "configmaps")) (void)pod_->WriteVolumes();
  });
  if (!place.ok()) return place.status();
  place_ = std::move(*place);
  network_ = std::make_unique<PodNetwork>(
      place_->env(), hunted_.answers,
      PodNetworkOptions{std::bind_front(&HuntCluster::Resolve, place_.get()),
                        std::bind_front(&HuntCluster::HasAddress, place_.get()), place_->NodeNetwork(),
                        hunted_.is_confined, hunted_.allowed_hosts});
  sockets_ = std::make_unique<SocketRedirect>(place_->env(), host_.sockets,
                                              std::bind_front(&PodNetwork::Route, network_.get()));
  process_ = std::make_unique<OperatorProcess>(
      *sockets_, OperatorProcess::Options{place_->directory(), hunted_.log, title_, hunted_.passed_variables});
  if (Status installed = Install(release); !installed.ok()) return installed;
  place_->mirror().BeginOperator();
  return Status::Ok();
}

Status OperatorCluster::Install(const OperatorRelease& release) {
  Result<InstalledOperator> installed = InstalledOperator();
  FaultyApiOptions options{place_->AdminOptions(), release.shipped.has_value(),
                           hunted_.has_real_containers ? nullptr : &hunted_.answers, [this] { Restart(); },
                           [this] { process_->ForgetErrors(); }};
  if (release.shipped) {
    installed = place_->Install(*release.shipped, std::bind_front(&SocketRedirect::PortFor, sockets_.get()));
    if (!installed.ok()) return installed.status();
    options.server.tls.certificate_pem = options.server.tls.key_pem = "";
    options.server.bearer_token = installed->token;
    notes_ = installed->notes;
  }
  auto api = FaultyApi::Start(place_->env(), place_->mirror(), std::move(options));
  if (!api.ok()) return api.status();
  api_ = std::move(*api);
  pod_ = std::make_unique<OperatorPod>(
      *place_, *sockets_,
      OperatorPod::Options{release, *installed, api_->door().Way(), hunted_.takes_shipped_arguments, host_.mounts});
  return Status::Ok();
}

Status OperatorCluster::Launch(std::set<std::string> watches) {
  watches_ = std::move(watches);
  return LaunchAgain();
}

Status OperatorCluster::LaunchAgain() {
  const Result<OperatorLaunch> launch = pod_->Prepare();
  if (!launch.ok()) return launch.status();
  command_ = Join(fixtures::CommandWithoutValues(launch->command), " ");
  has_started_ = false;
  api_->BeginLife();
  return process_->Launch(*launch);
}

void OperatorCluster::BeginStep(const std::vector<TimedApiFault>& faults) {
  api_->BeginStep(faults);
  if (!api_->has_any_fired()) process_->ForgetErrors();
}

void OperatorCluster::Restart() {
  process_->Kill();
  was_killed_ = true;
}

Status OperatorCluster::UpgradeTo(const OperatorRelease& release) {
  Restart();
  watches_.clear();
  return Install(release);
}

Result<bool> OperatorCluster::KeepOperator() {
  const std::optional<int> code = process_->ExitCode();
  if (!code) return false;
  if (std::exchange(was_killed_, false)) {
    ++lives_after_kill_;
  } else {
    exit_codes_.push_back(*code);
    place_->Wait(kRetryPeriod);
  }
  place_->DropLeases();
  const Status launched = LaunchAgain();
  return launched.ok() ? Result<bool>(true) : launched;
}

bool OperatorCluster::HasStarted() {
  if (was_killed_ || !api_->last_new_path()) return false;
  if (has_started_) return true;
  const bool watches_all = std::ranges::includes(api_->watched(), watches_) && !api_->watched().empty();
  const Duration pause = std::min(kLongestStartupPause, hunted_.patience / 3);
  has_started_ = (watches_all && pod_->IsReady()) || place_->env().Now() > *api_->last_new_path() + pause;
  return has_started_;
}

Findings OperatorCluster::WithLastWords(Finding problem) {
  problem.evidence = process_->LastWords();
  return {problem};
}

// An object without a namespace goes where the operator looks for its kind.
Value OperatorCluster::Placed(const Value& object) {
  if (!object["metadata"]["namespace"].empty()) return object;
  std::set<std::string> namespaces;
  for (const std::string& path : watches_) {
    const ApiRequest watch = ApiRequestOf({.method = "GET", .path = path});
    if (IsCustomGroup(watch.ref.resource.group)) namespaces.insert(watch.ref.ns);
  }
  namespaces.erase("");
  const Result<client::ObjectRef> ref = place_->world().RefTo(object);
  if (namespaces.empty() || namespaces.contains("default") || !ref.ok() || !ref->resource.namespaced) return object;
  const bool watches_all = watches_.contains(client::PathOf({ref->resource, "", "", ""}));
  return watches_all && IsCustomGroup(ref->resource.group)
             ? object
             : object.With({"metadata", "namespace"}, *namespaces.begin());
}

Status OperatorCluster::WithWebhook(const std::function<Status()>& request) {
  for (const Time end = place_->env().Now() + hunted_.patience;; place_->Wait(kRetryPeriod)) {
    Status status = request();
    const std::string& text = status.message();
    // text of: the API server
    if (text.find("failed calling webhook") == text.npos && text.find("conversion webhook for") == text.npos)
      return status;
    if (place_->env().Now() > end || process_->FindNewPanic()) return {Code::kDeadlineExceeded, text};
    if (const Result<bool> kept = KeepOperator(); !kept.ok()) return kept.status();
  }
}

Status OperatorCluster::Apply(const Value& object, Role role) {
  if (!place_->ServedGroups().contains(ApiGroupOf(object))) {
    return {Code::kInvalidArgument, "no kind " + object["kind"].str() + " in " + object["apiVersion"].str() +
                                        ": use --crds to name a directory that contains its CRD"};
  }
  const Result<client::ObjectRef> kind = place_->world().RefTo(object);
  if (!kind.ok()) return {Code::kInvalidArgument, kind.status().message()};
  const Value placed = Placed(object);
  const Value& ns = placed["metadata"]["namespace"];
  Status status = ns.empty() ? Status::Ok() : place_->EnsureNamespace(ns.str());
  if (status.ok()) status = WithWebhook([&] { return place_->world().Apply(placed); });
  // The hunt's own class is in the way, and the provisioner that the sample names does not exist.
  if (object["kind"] == Value("StorageClass") && status.message().find("Forbidden") != std::string::npos)
    return Status::Ok();
  if (!status.ok()) return status;
  const Value stored = place_->world().Get(placed);
  IsCustomGroup(kind->resource.group) && role == Role::kOfScenario ? place_->mirror().NoteGiven(kind->resource, stored)
                                                                   : place_->mirror().NoteSupporting(stored);
  return Status::Ok();
}

Result<Value> OperatorCluster::Request(const Value& object, const Sender& send) {
  const Result<client::ObjectRef> ref = place_->world().RefTo(Placed(object));
  if (!ref.ok()) return ref.status();
  Value result;
  const Status status = WithWebhook([&] {
    const auto answer = fixtures::AwaitResponse(place_->cluster(), kRequestTimeout,
                                                [&](auto done) { send(place_->cluster().client(), *ref, done); });
    if (answer.ok()) result = *answer;
    if (answer.ok() || answer.error().IsNotFound()) return Status::Ok();
    return Status(client::IsUnreachable(answer.error()) ? Code::kUnavailable : Code::kInvalidArgument,
                  answer.error().message());
  });
  return status.ok() ? Result<Value>(result) : status;
}

Result<Value> OperatorCluster::Delete(const Value& object, client::Propagation propagation) {
  return Request(object, [=](client::KubeClient& client, const client::ObjectRef& ref, client::ObjectDone done) {
    client.Delete(ref, {.propagation = propagation}, std::move(done));
  });
}

Result<Value> OperatorCluster::Replace(const Value& object, const Value& fields, const client::WriteOptions& options) {
  Value patch = Value::EmptyArray();
  for (const auto& [name, value] : fields.members()) {
    const std::string path = "/" + std::string(name.text());
    patch = patch.Append(value.is_null() ? api::Obj({{"op", "remove"}, {"path", path}})
                                         : api::Obj({{"op", "add"}, {"path", path}, {"value", value}}));
  }
  return Request(object, [&](client::KubeClient& client, const client::ObjectRef& ref, client::ObjectDone done) {
    client.Patch(ref, client::PatchType::kJson, patch, options, std::move(done));
  });
}

std::function<Findings(const Observation&)> OperatorCluster::RemainsOf(const std::vector<Value>& objects) {
  std::set<std::string> keys;
  for (const Value& object : objects) {
    const Result<client::ObjectRef> ref = place_->world().RefTo(Placed(object));
    if (ref.ok()) keys.insert(KeyOf(ref->resource.plural, object.With({"metadata", "namespace"}, ref->ns)));
  }
  return [keys](Observation seen) {
    seen.given = keys;
    return Leaks(seen, seen);
  };
}

std::set<std::string> OperatorCluster::Unscripted() const {
  std::set<std::string> questions = api_->unscripted();
  questions.insert(network_->unscripted().begin(), network_->unscripted().end());
  return questions;
}

void OperatorCluster::Describe(RunRecord& record) {
  if (!api_) return;
  record.watched = watches_;
  record.used_permissions = api_->used_permissions();
  record.denied_permissions = api_->denied_permissions();
  record.unscripted = Unscripted();
  record.is_cut_off = is_cut_off();
  record.notes = notes_;
  record.last_words = process_->LastWords();
  if (!process_->has_logged_error()) record.last_words.clear();
  record.command = command_;
  record.exits = static_cast<int>(exit_codes_.size());
}

}  // namespace kp::chaos::operators
