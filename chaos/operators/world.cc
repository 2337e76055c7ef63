#include "chaos/operators/world.h"

#include <algorithm>
#include <memory>

#include "fixtures/cluster/await.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

using api::Value;

constexpr Duration kAnswerTime = 20s;
constexpr Duration kToBeServed = 10s;

// Of every cluster at work, whatever an operator does.
bool ChangesByItself(std::string_view plural) {
  static const std::vector<std::string_view> kNames = {"events",
                                                       "leases",
                                                       "endpoints",
                                                       "endpointslices",
                                                       "nodes",
                                                       "apiservices",
                                                       "csinodes",
                                                       "componentstatuses",
                                                       "ipaddresses",
                                                       "customresourcedefinitions",
                                                       "clustertrustbundles"};
  return std::ranges::find(kNames, plural) != kNames.end();
}

// A request without a response has the status 599.
Code CodeOfRefusal(int status) { return status == 429 || status == 599 ? Code::kUnavailable : Code::kInvalidArgument; }

bool CanBeListed(const Value& resource) {
  const auto verbs = resource["verbs"].items();
  return std::ranges::any_of(verbs, [](const Value& verb) { return verb.AsString() == "list"; });
}

}  // namespace

World::Answer World::Ask(const std::string& method, const std::string& target, const std::string& body) {
  // The client of a remote cluster waits when it is throttled.
  const Duration budget = cluster_.backend() == fixtures::Backend::kRemote ? fixtures::kListBudget : kAnswerTime;
  const std::string type = method == "PATCH" ? "application/apply-patch+yaml" : "application/json";
  const auto response = fixtures::AwaitResponse<transport::HttpResponse>(cluster_, budget, [&](auto done) {
    cluster_.client().Raw(method, target, type, "application/json", body, done);
  });
  if (!response.ok()) return {response.error().code(), api::Obj({{"message", response.error().message()}})};
  const Result<Value> parsed = api::ParseJson(response->body);
  return {response->status, parsed.ok() ? *parsed : Value()};
}

std::vector<World::Answer> World::GetAll(const std::vector<std::string>& targets) {
  struct Answers {
    std::vector<Answer> all;
    size_t missing;
  };
  const auto answers = std::make_shared<Answers>(Answers{std::vector<Answer>(targets.size()), targets.size()});
  for (size_t i = 0; i < targets.size(); ++i) {
    cluster_.client().Raw("GET", targets[i], "", "application/json", "", [answers, i](const auto& result) {
      --answers->missing;
      if (!result.ok()) return;
      answers->all[i].status = result->status;
      if (auto parsed = api::ParseJson(result->body); parsed.ok()) answers->all[i].body = *parsed;
    });
  }
  cluster_.Pump([answers] { return answers->missing == 0; }, kAnswerTime);
  return answers->all;
}

Result<World::Kind> World::KindOf(const Value& object) {
  const std::string version = object["apiVersion"].str();
  const std::string kind = object["kind"].str();
  Kind& known = known_[{version, kind}];
  if (!known.plural.empty()) return known;
  const std::string base = (version.find('/') == version.npos ? "/api/" : "/apis/") + version;
  const Time deadline = cluster_.env().Now() + kToBeServed;
  Answer answer;
  while (cluster_.env().Now() < deadline) {
    answer = Ask("GET", base);
    for (const Value& resource : answer.body["resources"].items()) {
      const bool subresource = resource["name"].AsString().find('/') != std::string_view::npos;
      if (subresource || resource["kind"].AsString() != kind) continue;
      known = {base, resource["name"].str(), kind, resource["namespaced"].AsBool()};
      return known;
    }
    cluster_.Pump([] { return false; }, 20ms);
  }
  if (answer.status == 429 || answer.status >= 500) {
    return Status(Code::kUnavailable, "cannot discover " + version + ": " + answer.body["message"].str());
  }
  return Status(Code::kNotFound,
                "no kind " + kind + " in " + version + ": use --crds to name a directory that contains its CRD");
}

Result<client::ObjectRef> World::RefTo(const Value& object) {
  const Result<Kind> kind = KindOf(object);
  if (!kind.ok()) return kind.status();
  const std::string version = object["apiVersion"].str();
  const size_t slash = version.find('/');
  const bool is_core = slash == version.npos;
  const Value& metadata = object["metadata"];
  const std::string space = metadata["namespace"].empty() ? "default" : metadata["namespace"].str();
  return client::ObjectRef{{is_core ? "" : version.substr(0, slash), is_core ? version : version.substr(slash + 1),
                            kind->plural, kind->namespaced},
                           kind->namespaced ? space : "",
                           metadata["name"].str(),
                           ""};
}

Result<std::string> World::PathOf(const Value& object) {
  const Result<client::ObjectRef> ref = RefTo(object);
  return ref.ok() ? Result<std::string>(client::PathOf(*ref)) : ref.status();
}

Status World::Apply(const Value& object) {
  const Result<std::string> path = PathOf(object);
  if (!path.ok()) return path.status();
  const Answer answer = Ask("PATCH", *path + "?fieldManager=hunt&force=true", api::ToJson(object));
  if (answer.status == 200 || answer.status == 201) return Status::Ok();
  return {CodeOfRefusal(answer.status), *path + ": " + answer.body["message"].str()};
}

Status World::Delete(const Value& object) {
  const Result<std::string> path = PathOf(object);
  if (!path.ok()) return path.status();
  const Answer answer = Ask("DELETE", *path);
  if (answer.status < 300 || answer.status == 404) return Status::Ok();
  return {CodeOfRefusal(answer.status), *path + ": " + answer.body["message"].str()};
}

Value World::Get(const Value& object) {
  const Result<std::string> path = PathOf(object);
  return path.ok() ? At(*path) : Value();
}

Value World::At(const std::string& path) {
  const Answer answer = Ask("GET", path);
  return answer.status == 200 ? answer.body : Value();
}

Result<std::vector<World::Kind>> World::Kinds() {
  std::vector<std::string> bases = {"/api/v1"};
  const Answer groups = Ask("GET", "/apis");
  if (groups.status != 200) return Status(Code::kUnavailable, "/apis cannot be read");
  for (const Value& group : groups.body["groups"].items()) {
    const std::string_view name = group["name"].AsString();
    if (name.ends_with("metrics.k8s.io") || name == "flowcontrol.apiserver.k8s.io") continue;
    bases.push_back("/apis/" + group["preferredVersion"]["groupVersion"].str());
  }
  std::vector<Kind> kinds;
  const std::vector<Answer> lists = GetAll(bases);
  for (size_t i = 0; i < bases.size(); ++i) {
    // A group whose last CRD has just been deleted gives 404, and an aggregated API that is down gives 503.
    if (lists[i].status != 200 && lists[i].status != 404 && lists[i].status != 503)
      return Status(Code::kUnavailable, bases[i] + " cannot be read");
    for (const Value& resource : lists[i].body["resources"].items()) {
      const std::string name = resource["name"].str();
      if (name.find('/') != name.npos || ChangesByItself(name) || !CanBeListed(resource)) continue;
      kinds.push_back({bases[i], name, resource["kind"].str(), resource["namespaced"].AsBool()});
    }
  }
  return kinds;
}

Result<std::vector<std::pair<World::Kind, Value>>> World::Lists() {
  const Result<std::vector<Kind>> discovered = Kinds();
  if (!discovered.ok()) return discovered.status();
  const std::vector<Kind>& kinds = *discovered;
  std::vector<std::string> targets;
  for (const Kind& kind : kinds) targets.push_back(kind.base + "/" + kind.plural);
  const std::vector<Answer> lists = GetAll(targets);
  std::vector<std::pair<Kind, Value>> found;
  for (size_t i = 0; i < kinds.size(); ++i) {
    // A kind whose definition has just been deleted.
    if (lists[i].status == 404) continue;
    if (lists[i].status != 200) return Status(Code::kUnavailable, targets[i] + " cannot be listed");
    found.emplace_back(kinds[i], lists[i].body["items"]);
  }
  return found;
}

Result<State> World::Look() {
  const auto lists = Lists();
  if (!lists.ok()) return lists.status();
  State state;
  for (const auto& [kind, items] : *lists) {
    const std::string_view base = kind.base;
    const bool built_in = base == "/api/v1" || base.find('.') == base.npos || base.find(".k8s.io/") != base.npos;
    for (const Value& object : items.items()) AddTo(state, kind.plural, !built_in, object);
  }
  return state;
}

Result<std::vector<Value>> World::Objects() {
  const auto lists = Lists();
  if (!lists.ok()) return lists.status();
  std::vector<Value> objects;
  for (const auto& [kind, items] : *lists) {
    const std::string version = kind.base.substr(kind.base.find('/', 1) + 1);
    for (const Value& object : items.items()) {
      if (!IsMadeByKubernetes(object)) objects.push_back(object.With("apiVersion", version).With("kind", kind.name));
    }
  }
  return objects;
}

std::string World::Revision() {
  return Ask("GET", "/api/v1/namespaces?limit=1").body["metadata"]["resourceVersion"].str();
}

void World::DropLeases() {
  const Answer leases = Ask("GET", "/apis/coordination.k8s.io/v1/leases");
  for (const Value& lease : leases.body["items"].items()) {
    const std::string space = lease["metadata"]["namespace"].str();
    if (space == "kube-system" || space == "kube-node-lease") continue;
    Ask("DELETE", "/apis/coordination.k8s.io/v1/namespaces/" + space + "/leases/" + lease["metadata"]["name"].str());
  }
}

}  // namespace kp::chaos
