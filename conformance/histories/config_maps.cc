#include "conformance/histories/config_maps.h"

#include <algorithm>
#include <array>

#include "conformance/guest/direct_call.h"
#include "conformance/trials/contradictions.h"
#include "properties/checkers/kube/words.h"
#include "reference/api/codecs/json.h"
#include "reference/client/refusal.h"

namespace kp::conformance::histories {
namespace {

using api::Obj;
using api::Value;
using checkers::kube::NumberOf;
using client::KubeClient;
using client::ObjectDone;
using history::Effect;

constexpr const char* kLabel = "kubeproof.test/colour";
constexpr std::array kColours = {"red", "blue"};
constexpr const char* kInexactListOfOne = "list-of-one-name-with-a-limit-is-not-exact";
constexpr size_t kRecentVersions = 30;
constexpr int kMostPages = 40;
constexpr Duration kSegment = 1s;  // of the watch of everything

// Each write stores a new token, so none of them leaves its object unchanged.
Value ConfigMap(const std::string& name, const char* colour, const std::string& token) {
  return Obj(
      {{"metadata", Obj({{"name", name}, {"labels", Obj({{kLabel, colour}})}})}, {"data", Obj({{"write", token}})}});
}

std::string LabelSelector(const Value& input) {
  return input["labels"].empty() ? "" : std::string(kLabel) + "=" + input["labels"][kLabel].str();
}

std::string FieldSelector(const Value& input) {
  return input["name"].empty() ? "" : "metadata.name=" + input["name"].str();
}

Plan WithOneMoreClient(Plan plan) {
  ++plan.clients;
  return plan;
}

}  // namespace

ConfigMaps::ConfigMaps(Context& t, Plan plan, int names)
    : t_(t), workers_(plan.clients), run_(t, WithOneMoreClient(std::move(plan))) {
  for (int i = 0; i < names; ++i) names_.emplace_back(1, static_cast<char>('a' + i));
  const Value sample = ConfigMap("sample", kColours[0], "sample");
  const Value stored = run_.setup().MustCreate(client::kConfigMaps, sample);
  if (stored["data"] != sample["data"])
    t.NotApplicable(
        reports::Inferred("mutating-admission", "a ConfigMap is stored with other data, as when admission changes it"));
  versions_.push_back(stored["metadata"]["resourceVersion"].str());
  const std::string release = ReadDirectly(t.cluster(), "/version")["gitVersion"].str();
  has_inexact_lists_of_one_ =
      t.generation().tolerates_contradictions && IsAcceptedContradiction(kInexactListOfOne, release);
}

void ConfigMaps::Check(const std::function<void(Client&)>& step, const std::vector<histories::Check>& checks) {
  working_ = workers_;
  run_.Record([&](Client& c) {
    if (c.index() == workers_) return WatchEverything(c);
    while (c.GoesOn()) step(c);
    --working_;
  });
  run_.Judge(checks, [this] {
    return foreign_change_.empty() ? "" : "somebody else has changed the ConfigMap " + foreign_change_;
  });
}

void ConfigMaps::WatchEverything(Client& c) {
  std::string version = versions_.front();
  const auto watch = [&](Duration duration, const std::function<bool()>& is_over) {
    if (version.empty()) version = List(c, {}, "list")["resourceVersion"].str();
    if (!version.empty()) version = Watch(c, Obj({{"resourceVersion", version}}), {duration, is_over}, "watch");
  };
  while (working_ > 0) watch(kSegment, [this] { return working_ == 0; });
  watch(kSegment / 4, nullptr);
  List(c, {}, "list");
}

std::string ConfigMaps::AnyVersion(Client& c) const {
  const size_t age = c.random().Chance(0.4) ? 0 : c.random().Below(std::min(kRecentVersions, versions_.size()));
  return versions_[versions_.size() - 1 - age];
}

std::string ConfigMaps::VersionToRead(Client& c) const {
  if (c.index() > 0 || c.random().Chance(0.7)) return AnyVersion(c);
  return std::to_string(NumberOf(versions_.back()) + c.random().Between(1, 8));
}

Value ConfigMaps::AnySelector(Client& c) const {
  Value input = Value::EmptyObject();
  if (c.random().Chance(0.4)) input = input.With({"labels", kLabel}, c.Pick(kColours));
  return c.random().Chance(0.15) ? input.With("name", AnyName(c)) : input;
}

// Returns what the history keeps of the object.
Value ConfigMaps::Saw(const Value& object) {
  const Value metadata = object["metadata"].Without("managedFields").Without("creationTimestamp");
  const std::string token = object["data"]["write"].str();
  if (token.empty()) return Obj({{"metadata", metadata}});
  Value kept = Obj({{"metadata", metadata}, {"data", object["data"]}});
  const Value content = kept.Without({"metadata", "resourceVersion"});
  if (contents_.try_emplace(token, content).first->second != content) foreign_change_ = metadata["name"].str();
  return kept;
}

void ConfigMaps::Perform(Client& c, const std::string& function, const std::string& name, const Value& input,
                         const std::string& outcome, const Request& request) {
  c.Invoke(function, run_.KeyOf(client::kConfigMaps, name), input);
  const Answer answer = c.Send(request);
  Name& known = known_[name];
  if (!answer.ok()) {
    const api::ApiStatus& error = answer.error();
    // A load balancer can answer 404, too, and so can admission about the namespace.
    const bool is_absent = error.IsNotFound() && error.name() == name && function != "create";
    if (!is_absent && !error.IsAlreadyExists() && !error.IsConflict())
      return c.Fail(error, function == "get" ? Effect::kReads : Effect::kWrites);
    known.seems_to_exist = !is_absent;
    const std::string reason = is_absent ? "NotFound" : error.reason();
    return c.Succeed(Obj({{"reason", reason}}), outcome + ": " + reason);
  }
  known.seems_to_exist = function != "delete";
  if (function == "delete") {
    // Only somebody else's finalizer can hold the object back.
    if (!(*answer)["metadata"]["finalizers"].empty()) foreign_change_ = name;
    return c.Succeed({}, outcome);
  }
  if (function == "create" && !known.states.empty()) c.Count("name reused");
  known.states.push_back(Saw(*answer));
  if (function != "get") versions_.push_back((*answer)["metadata"]["resourceVersion"].str());
  c.Succeed(known.states.back(), outcome);
}

void ConfigMaps::Write(Client& c) {
  c.AwaitTurn();
  const std::string name = AnyName(c);
  const Name& known = known_[name];
  const char* colour = c.Pick(kColours);
  const Value object = ConfigMap(name, colour, c.NewToken());
  if (known.states.empty() || c.random().Chance(known.seems_to_exist ? 0.08 : 0.8)) return Create(c, object);
  const size_t age = c.random().Chance(0.8) ? 0 : c.random().Below(std::min<size_t>(known.states.size(), 6));
  const Value base = known.states[known.states.size() - 1 - age]["metadata"];
  if (c.random().Chance(0.25)) return Delete(c, name, base);
  c.random().Chance(0.5) ? Update(c, object, base) : Patch(c, object, base);
}

void ConfigMaps::Churn(Client& c) {
  c.AwaitTurn();
  const std::string name = names_.at(static_cast<size_t>(c.index()));
  const Name& known = known_[name];
  const Value object = ConfigMap(name, kColours[0], c.NewToken());
  if (known.states.empty() || !known.seems_to_exist) return Create(c, object);
  const Value base = known.states.back()["metadata"];
  if (c.random().Chance(0.8)) return Delete(c, name, base);
  c.random().Chance(0.5) ? Update(c, object, base) : Patch(c, object, base);
}

void ConfigMaps::Create(Client& c, const Value& object) {
  Perform(c, "create", object["metadata"]["name"].str(), object, "create",
          {[&](KubeClient& kube, ObjectDone done) { kube.Create(Ref(), object, {}, std::move(done)); }});
}

// It keeps the labels and annotations that admission has added.
void ConfigMaps::Update(Client& c, const Value& object, const Value& base) {
  Value metadata = base.With({"labels", kLabel}, object["metadata"]["labels"][kLabel]);
  if (c.random().Chance(0.25)) metadata = metadata.Without("resourceVersion");
  if (c.random().Chance(0.5)) metadata = metadata.Without("uid");
  const Value body = object.With("metadata", metadata);
  const std::string name = metadata["name"].str();
  Perform(c, "update", name, body, metadata.Has("resourceVersion") ? "conditional update" : "update",
          {[&](KubeClient& kube, ObjectDone done) { kube.Update(Ref(name), body, {}, std::move(done)); }});
}

// Each client also sets a key of its own, which a concurrent patch must not lose.
void ConfigMaps::Patch(Client& c, const Value& object, const Value& base) {
  const bool is_conditional = c.random().Chance(0.35);
  Value patch = object.With({"data", "c" + std::to_string(c.index())}, object["data"]["write"]);
  if (is_conditional) patch = patch.With({"metadata", "resourceVersion"}, base["resourceVersion"]);
  const client::PatchType type = c.random().Chance(0.5) ? client::PatchType::kMerge : client::PatchType::kStrategic;
  const std::string name = base["name"].str();
  Perform(c, "patch", name, patch, is_conditional ? "conditional patch" : "patch",
          {[&](KubeClient& kube, ObjectDone done) { kube.Patch(Ref(name), type, patch, {}, std::move(done)); }});
}

void ConfigMaps::Delete(Client& c, const std::string& name, const Value& base) {
  Value input = Value::EmptyObject();
  for (const char* field : {"uid", "resourceVersion"}) {
    if (c.random().Chance(0.5)) input = input.With(field, base[field]);
  }
  const client::DeleteOptions options{.precondition_uid = input["uid"].str(),
                                      .precondition_resource_version = input["resourceVersion"].str()};
  Perform(c, "delete", name, input, input.empty() ? "delete" : "conditional delete",
          {[&](KubeClient& kube, ObjectDone done) { kube.Delete(Ref(name), options, std::move(done)); }});
}

void ConfigMaps::Get(Client& c, const std::string& name, const std::string& version) {
  if (version.empty()) {
    return Perform(c, "get", name, {}, "get",
                   {[&](KubeClient& kube, ObjectDone done) { kube.Get(Ref(name), std::move(done)); }});
  }
  const auto send = [&](KubeClient& kube, ObjectDone done) {
    kube.Raw("GET", client::PathOf(Ref(name)) + "?resourceVersion=" + version, "", "application/json", "",
             [done = std::move(done)](const api::ApiResult<transport::HttpResponse>& response) {
               if (!response.ok()) return done(response.error());
               if (response->status >= 400) return done(client::RefusalOf(*response));
               const Result<Value> object = api::ParseJson(response->body);
               done(object.ok() ? Answer(*object) : Answer(client::Unreachable(object.status())));
             });
  };
  Perform(c, "get", name, Obj({{"resourceVersion", version}}), version == "0" ? "get any" : "get not older than",
          {send});
}

Value ConfigMaps::List(Client& c, const Value& input, const std::string& outcome) {
  client::ListOptions options{LabelSelector(input), FieldSelector(input), input["resourceVersion"].str(),
                              input["resourceVersionMatch"].str(), input["limit"].AsInt()};
  const bool may_be_newer = has_inexact_lists_of_one_ && input.Has("name") && options.limit > 0 &&
                            NumberOf(input["resourceVersion"]) > 0 && options.resource_version_match.empty();
  const Value promised = may_be_newer ? input.With("resourceVersionMatch", "NotOlderThan") : input;
  std::vector<Value> items;
  std::vector<Value> pages;
  do {
    c.AwaitTurn();
    if (pages.empty()) c.Invoke("list", run_.KeyOf(client::kConfigMaps), promised);
    if (!pages.empty() && c.random().Chance(0.15)) c.Reconnect();
    const Answer page =
        c.Send({[&](KubeClient& kube, ObjectDone done) { kube.List(Ref(), options, std::move(done)); }});
    if (!page.ok() || pages.size() == kMostPages) {
      c.Fail(page.ok() ? api::ApiStatus::InternalError("the pages do not end") : page.error(), Effect::kReads);
      return {};
    }
    for (const Value& item : (*page)["items"].items()) items.push_back(Saw(item));
    const Value& metadata = (*page)["metadata"];
    options.continue_token = metadata["continue"].str();
    options.resource_version = options.resource_version_match = "";
    pages.push_back(Obj({{"resourceVersion", metadata["resourceVersion"]},
                         {"items", (*page)["items"].size()},
                         {"continue", !options.continue_token.empty()},
                         {"remainingItemCount", metadata["remainingItemCount"]}}));
  } while (!options.continue_token.empty());
  const Value version = pages[0]["resourceVersion"];
  if (may_be_newer && version != input["resourceVersion"]) ++t_.exploration().contradictions[kInexactListOfOne];
  if (pages.size() > 1) c.Count("several pages");
  if (pages.size() > 1 && NumberOf(versions_.back()) > NumberOf(version)) c.Count("several pages of a past state");
  Value output = Obj({{"resourceVersion", version}, {"items", Value::Array(items)}, {"pages", Value::Array(pages)}});
  c.Succeed(output, outcome);
  return output;
}

std::string ConfigMaps::Watch(Client& c, const Value& input, const WatchPlan& plan, const std::string& outcome) {
  c.AwaitTurn();
  c.Invoke("watch", run_.KeyOf(client::kConfigMaps), input);
  const client::WatchOptions options{LabelSelector(input),
                                     FieldSelector(input),
                                     input["resourceVersion"].str(),
                                     input["allowWatchBookmarks"].AsBool(),
                                     input["sendInitialEvents"].AsBool(),
                                     input["timeoutSeconds"].AsInt()};
  const Value output = c.Watch(Ref(), options, plan);
  bool is_initial = checkers::kube::BeginsWithState(input);
  std::string version = is_initial ? "" : options.resource_version;
  std::vector<Value> events;
  for (const Value& event : output["events"].items()) {
    events.push_back(event.With("object", Saw(event["object"])));
    if (event["type"] == Value("BOOKMARK")) c.Count("bookmark");
    if (is_initial && event["type"] != Value("ADDED")) {
      c.Count(options.send_initial_events ? "whole streaming list" : "whole initial state");
      is_initial = false;
    }
    if (!is_initial) version = event["object"]["metadata"]["resourceVersion"].str();
  }
  const bool has_expired = output["expired"].AsBool();
  c.Succeed(output.With("events", Value::Array(events)), has_expired      ? "watch: Gone"
                                                         : events.empty() ? "watch without events"
                                                                          : outcome);
  // The checker expects a list after 410 Gone.
  while (has_expired && List(c, {}, "list").is_null() && c.GoesOn()) continue;
  return has_expired ? "" : version;
}

}  // namespace kp::conformance::histories
