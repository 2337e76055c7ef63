#include "conformance/engine/clean_up.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>

#include "conformance/context.h"
#include "conformance/guest/conversion_end.h"
#include "conformance/guest/direct_call.h"
#include "conformance/guest/footprint.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/cluster/run_lease.h"
#include "fixtures/backends/cluster/waiting.h"
#include "reference/api/codecs/json.h"
#include "reference/api/schema.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/paging.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;
using client::ObjectRef;
using client::Resource;

constexpr Duration kCallBudget = 30s;
constexpr Duration kLookEvery = 2s;
// A user with a small share of the API server gets 429 for a burst. A slow call holds the others up only briefly.
constexpr int kCallsAtOnce = 3;
constexpr Duration kLongestTurn = 200ms;
constexpr std::string_view kPrefix = "kubeproof-";
constexpr size_t kDrawn = 6;
constexpr std::string_view kFinalizer = "kubeproof.test/";  // those of tests begin so
constexpr const char* kPlain = "application/json";
// Of lists, names are enough.
constexpr const char* kNamesOnly = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

struct Thing {
  ObjectRef ref;
  Value object;
  std::string mark;
  std::string name() const { return ref.resource.plural + "/" + ref.name; }
  bool is_terminating() const { return !object["metadata"]["deletionTimestamp"].is_null(); }
};

using Selection = std::function<bool(const Thing&)>;

// A user need not have the right to read every group. Aggregated APIs and conversion webhooks are often down on
// healthy clusters, so only the failures of Kubernetes' own groups count.
bool MayHideLeftovers(std::string_view group, const api::ApiStatus& status) {
  // The metrics APIs are built into the bundled cluster, but aggregated everywhere else.
  if (status.ok() || status.IsForbidden() || status.IsNotFound() || group.ends_with("metrics.k8s.io")) return false;
  return std::ranges::any_of(api::BuiltinRegistry().group_versions(),
                             [&](const api::GroupVersion& builtin) { return builtin.group == group; });
}

class Sweeper {
 public:
  explicit Sweeper(fixtures::Cluster& cluster) : cluster_(cluster) {}

  // Whole clusters may be called as runs are, "kubeproof-x7k2qd" say, and their machines and much else after them.
  // Nodes that tests make have no kubelet.
  Status SpareMachines() {
    const auto list = List({client::PathOf({client::kNodes, "", "", ""})}, kPlain)[0];
    if (list.status().IsForbidden() || list.status().IsNotFound()) return Status::Ok();
    if (!list.ok()) return {Code::kUnavailable, "cannot list the cluster's nodes: " + list.error().message()};
    for (const Value& node : (*list)["items"].items()) {
      if (node.At({"status", "nodeInfo", "kubeletVersion"}).AsString().empty()) continue;
      spared_.emplace(MarkIn(node["metadata"]["name"].AsString()));
    }
    return Status::Ok();
  }

  // Of all kinds whose objects can be listed and deleted.
  Status Discover() {
    std::vector<std::string> paths = {"/api/v1"};
    std::vector<std::string> names = {""};
    const auto groups = Get({"/apis"})[0];
    if (!groups.ok() || !groups->is_object())
      return {Code::kUnavailable, "cannot discover the API server's resource types"};
    for (const Value& group : (*groups)["groups"].items()) {
      paths.push_back("/apis/" + group.At({"preferredVersion", "groupVersion"}).str());
      names.push_back(group["name"].str());
    }
    const auto lists = Get(paths);
    for (size_t i = 0; i < lists.size(); ++i) {
      if (MayHideLeftovers(names[i], lists[i].status()))
        return {Code::kUnavailable,
                "cannot discover the resource types of " + paths[i] + ": " + lists[i].error().message()};
      if (!lists[i].ok()) continue;
      const Value& list = *lists[i];
      const std::string version = list["groupVersion"].str();
      const size_t slash = version.find('/');
      for (const Value& kind : list["resources"].items()) {
        const auto can = [&](std::string_view verb) {
          return std::ranges::any_of(kind["verbs"].items(), [&](const Value& each) { return each.AsString() == verb; });
        };
        const std::string plural = kind["name"].str();
        if (!can("list") || !can("delete")) continue;
        const bool namespaced = kind["namespaced"].AsBool();
        (namespaced ? namespaced_kinds_ : kinds_)
            .push_back({slash == std::string::npos ? "" : version.substr(0, slash),
                        slash == std::string::npos ? version : version.substr(slash + 1), plural, namespaced});
      }
    }
    return Status::Ok();
  }

  // Starts the bulk of the work before discovery, for which there may be no time. An error shows again in Find.
  void DeleteMostUrgent(const Selection& is_selected) {
    // An API whose server has gone keeps every namespace of the cluster from being deleted.
    kinds_ = {{"apiregistration.k8s.io", "v1", "apiservices", false}, client::kNamespaces};
    if (const auto things = Find(is_selected); things.ok()) Delete(*things);
    kinds_.clear();
  }

  // The marks of the runs whose Leases the user can see.
  Result<std::set<std::string>> FindLeases() {
    const auto list = AwaitResponse(cluster_, fixtures::kListBudget, [&](auto done) {
      cluster_.client().List(LeaseOf(""), {.label_selector = std::string(kRunLabel)}, done);
    });
    std::set<std::string> marks;
    if (list.status().IsForbidden() || list.status().IsNotFound()) return marks;
    if (!list.ok()) return Status(Code::kUnavailable, "cannot list the Leases of runs: " + list.error().message());
    for (const Value& lease : (*list)["items"].items()) {
      const std::string name = lease["metadata"]["name"].str();
      if (RunOf(lease["metadata"]) == name) marks.insert(name);
    }
    return marks;
  }

  // Later calls of Find list only namespaces and the kinds of these things.
  void NarrowTo(const std::vector<Thing>& things) {
    std::erase_if(kinds_, [&](const Resource& kind) {
      return kind != client::kNamespaces &&
             std::ranges::none_of(things, [&](const Thing& thing) { return thing.ref.resource == kind; });
    });
  }

  // kUnavailable when nobody can say what is there: most of what tests make is in their namespaces.
  Result<std::vector<Thing>> Find(const Selection& is_selected) {
    std::vector<std::string> paths;
    for (const Resource& kind : kinds_) paths.push_back(client::PathOf({kind, "", "", ""}));
    const auto lists = List(paths, kNamesOnly);
    std::vector<Thing> things;
    bool has_namespaces = false;
    for (size_t i = 0; i < lists.size(); ++i) {
      if (client::IsUnreachable(lists[i].status()) || MayHideLeftovers(kinds_[i].group, lists[i].status())) {
        return Status(Code::kUnavailable,
                      "cannot list the cluster's " + kinds_[i].plural + ": " + lists[i].error().message());
      }
      if (!lists[i].ok()) continue;
      has_namespaces = has_namespaces || kinds_[i] == client::kNamespaces;
      for (const Value& item : (*lists[i])["items"].items()) {
        const std::string name = item["metadata"]["name"].str();
        const std::string_view found = RunOf(item["metadata"]);
        if (found.empty()) continue;
        Thing thing{{kinds_[i], "", name, ""}, item, std::string(found)};
        if (is_selected(thing)) things.push_back(std::move(thing));
      }
    }
    if (!has_namespaces) return Status(Code::kUnavailable, "cannot list the cluster's namespaces");
    return things;
  }

  void Delete(const std::vector<Thing>& things) {
    Responses deletions;
    for (const Thing& thing : things) {
      if (thing.is_terminating()) continue;
      AwaitTurn(deletions);
      cluster_.client().Delete(thing.ref, {}, deletions.emplace_back());
    }
    AwaitAll(deletions, kCallBudget);
  }

  // A test that was killed may have left a finalizer that nobody else removes: on a cluster-scoped object, on its
  // namespace, or on an object in it.
  void Release(const std::vector<Thing>& things) {
    for (const Thing& thing : things) {
      ReleaseObject(client::PathOf(thing.ref), thing.object);
      // The test's conversion webhook is gone, and objects that nobody can read cannot be deleted.
      if (thing.ref.resource == client::kCustomResourceDefinitions)
        Send("PATCH", client::PathOf(thing.ref), "application/merge-patch+json", NoConversionPatch());
      if (thing.ref.resource != client::kNamespaces) continue;
      const auto ns = Get({client::PathOf(thing.ref)})[0];
      if (!ns.ok()) continue;
      ReleaseNamespace(*ns);
      ReleasePods(thing.ref.name);
      if (api::HasCondition(*ns, "NamespaceFinalizersRemaining", "True")) ReleaseContent(*ns);
    }
  }

 private:
  using Responses = std::vector<fixtures::Pending<api::ApiResult<Value>>>;

  // Earlier releases gave no label: by the name, which others may give as well.
  std::string_view RunOf(const Value& metadata) const {
    if (const Value& label = metadata["labels"][kRunLabel]; !label.is_null()) return label.AsString();
    const std::string_view named = MarkIn(metadata["name"].AsString());
    return spared_.contains(named) ? "" : named;
  }

  static bool IsHeld(const Value& finalizers) {
    return std::ranges::any_of(finalizers.items(),
                               [](const Value& name) { return name.AsString().starts_with(kFinalizer); });
  }

  void ReleaseObject(const std::string& path, const Value& object) {
    if (const auto patch = ReleasingPatch(object)) Send("PATCH", path, "application/merge-patch+json", *patch);
  }

  // The namespace controller may wait for the pods before it deletes or reports anything else. A Job with
  // backoffLimitPerIndex keeps its finalizer on a deleted pod until it has created the replacement, which it cannot.
  void ReleasePods(const std::string& ns) {
    const std::string path = client::PathOf({client::kPods, ns, "", ""});
    const auto list = List({path}, kNamesOnly)[0];
    if (!list.ok() || (*list)["items"].empty()) return;
    for (const Value& pod : (*list)["items"].items()) ReleaseObject(path + "/" + pod["metadata"]["name"].str(), pod);
    Send("DELETE", client::PathOf({client::kJobs, ns, "", ""}), "application/json",
         api::Obj({{"apiVersion", "v1"}, {"kind", "DeleteOptions"}, {"propagationPolicy", "Background"}}));
  }

  // The namespace controller names the resources that are left.
  void ReleaseContent(const Value& ns) {
    const std::string_view remaining = api::ConditionOf(ns, "NamespaceContentRemaining")["message"].AsString();
    std::vector<std::string> paths;
    for (const Resource& kind : namespaced_kinds_) {
      if (remaining.find(kind.plural) == std::string_view::npos) continue;
      paths.push_back(client::PathOf({kind, ns["metadata"]["name"].str(), "", ""}));
    }
    const auto lists = List(paths, kNamesOnly);
    for (size_t i = 0; i < lists.size(); ++i) {
      if (!lists[i].ok()) continue;
      for (const Value& item : (*lists[i])["items"].items())
        ReleaseObject(paths[i] + "/" + item["metadata"]["name"].str(), item);
    }
  }

  void ReleaseNamespace(const Value& object) {
    const std::string path = client::PathOf({client::kNamespaces, "", object["metadata"]["name"].str(), ""});
    if (!IsHeld(object["spec"]["finalizers"])) return;
    std::vector<Value> others;  // the cluster's own have still to do their work
    for (const Value& name : object["spec"]["finalizers"].items()) {
      if (!name.AsString().starts_with(kFinalizer)) others.push_back(name);
    }
    Send("PUT", path + "/finalize", "application/json",
         object.With({"spec", "finalizers"}, Value::Array(std::move(others))));
  }

  void Send(const std::string& method, const std::string& path, const char* type, const Value& body) {
    (void)fixtures::AwaitResponse<transport::HttpResponse>(cluster_, kCallBudget, [&](auto done) {
      cluster_.client().Raw(method, path, type, "application/json", api::ToJson(body), done);
    });
  }

  void AwaitTurn(const Responses& responses) {
    const auto is_open = [](const auto& response) { return !response.result().has_value(); };
    cluster_.Pump([&] { return std::ranges::count_if(responses, is_open) < kCallsAtOnce; }, kLongestTurn);
  }

  std::vector<api::ApiResult<Value>> Get(const std::vector<std::string>& paths) {
    Responses responses;
    for (const std::string& path : paths) {
      AwaitTurn(responses);
      StartCall(cluster_.client(), {.target = path}, responses.emplace_back());
    }
    return AwaitAll(responses, kCallBudget);
  }

  std::vector<api::ApiResult<Value>> List(const std::vector<std::string>& paths, const char* accept) {
    Responses responses;
    for (const std::string& path : paths) {
      AwaitTurn(responses);
      client::ListInPages(cluster_.client(), path, accept, responses.emplace_back());
    }
    return AwaitAll(responses, fixtures::kListBudget);
  }

  std::vector<api::ApiResult<Value>> AwaitAll(const Responses& responses, Duration budget) {
    const Time deadline = cluster_.env().Now() + budget;
    std::vector<api::ApiResult<Value>> results;
    for (const auto& response : responses) {
      const auto& result = response.Await(cluster_, std::max(deadline - cluster_.env().Now(), Duration(0)));
      results.push_back(result.value_or(client::Unreachable({Code::kDeadlineExceeded, "no answer"})));
    }
    return results;
  }

  fixtures::Cluster& cluster_;
  std::vector<Resource> kinds_;  // cluster-scoped
  std::vector<Resource> namespaced_kinds_;
  std::set<std::string, std::less<>> spared_;  // marks that are none
};

// Begins with `things`, and returns the names of those that are still there in the end.
Result<std::vector<std::string>> Remove(fixtures::Cluster& cluster, Sweeper& sweeper, Result<std::vector<Thing>> things,
                                        const Selection& is_selected, Duration patience,
                                        const std::function<bool()>& interrupted) {
  if (things.ok()) sweeper.NarrowTo(*things);
  Time last_progress = cluster.env().Now();
  size_t fewest = things.ok() ? things->size() : 0;
  for (Duration pause = 50ms; things.ok() && !things->empty(); pause = std::min(pause * 2, kLookEvery)) {
    const fixtures::Waiting waiting(
        "the deletion of " + things->front().name() +
        (things->size() == 1 ? "" : " and " + std::to_string(things->size() - 1) + " more"));
    if (things->size() < fewest) last_progress = cluster.env().Now();
    fewest = std::min(fewest, things->size());
    sweeper.Delete(*things);
    sweeper.Release(*things);
    if (cluster.env().Now() - last_progress >= patience || interrupted()) break;
    if (cluster.Pump(interrupted, pause)) break;
    things = sweeper.Find(is_selected);
  }
  if (!things.ok()) return things.status();
  std::vector<std::string> names;
  for (const Thing& thing : *things) names.push_back(thing.name());
  return names;
}

// Checks the Leases of `marks`, or only that of `named`. Returns the marks of the runs whose objects may be removed.
Result<std::set<std::string>> AwaitEnds(fixtures::Cluster& cluster, const std::set<std::string>& marks,
                                        const std::string& named, const std::function<bool()>& interrupted,
                                        std::set<std::string>& in_progress) {
  std::vector<ObjectRef> leases;
  for (const std::string& mark : named.empty() ? marks : std::set{named}) leases.push_back(LeaseOf(mark));
  const auto states = fixtures::AwaitRunStates(cluster, leases, interrupted);
  if (!states.ok()) return states.status();
  std::set<std::string> ended;
  for (size_t i = 0; i < leases.size(); ++i) {
    const fixtures::RunState state = (*states)[i];
    if (state == fixtures::RunState::kInProgress) {
      in_progress.insert(leases[i].name);
    } else if (state == fixtures::RunState::kEnded || !named.empty()) {
      ended.insert(leases[i].name);
    }
  }
  return ended;
}

}  // namespace

std::string DrawMark(Random& random) {
  for (;;) {
    const std::string mark = std::string(kPrefix) + random.NameSuffix(kDrawn);
    if (MarkIn(mark + "-") == mark) return mark;
  }
}

std::string_view MarkIn(std::string_view name) {
  const size_t size = kPrefix.size() + kDrawn;
  if (!name.starts_with(kPrefix) || name.size() <= size || name[size] != '-') return "";
  // Words have vowels and no digits, and numbers of builds have no letters.
  constexpr std::string_view kLetters = "bcdfghjklmnpqrstvwxz";
  constexpr std::string_view kDigits = "2456789";
  const auto is_letter = [&](char c) { return kLetters.find(c) != std::string_view::npos; };
  const auto is_digit = [&](char c) { return kDigits.find(c) != std::string_view::npos; };
  const std::string_view drawn = name.substr(kPrefix.size(), kDrawn);
  const bool is_mark = std::ranges::any_of(drawn, is_letter) && std::ranges::any_of(drawn, is_digit) &&
                       std::ranges::all_of(drawn, [&](char c) { return is_letter(c) || is_digit(c); });
  return is_mark ? name.substr(0, size) : "";
}

ObjectRef LeaseOf(const std::string& mark) { return fixtures::LeaseRef("default", mark); }

Value LeaseLabelsOf(const std::string& mark) { return Obj({{kRunLabel, mark}}); }

Result<std::vector<std::string>> RemoveLeftovers(fixtures::Cluster& cluster, const std::string& mark, Duration patience,
                                                 const std::function<bool()>& interrupted) {
  Sweeper sweeper(cluster);
  if (Status spared = sweeper.SpareMachines(); !spared.ok()) return spared;
  const auto is_own = [&](const Thing& thing) { return thing.mark == mark; };
  sweeper.DeleteMostUrgent(is_own);
  if (Status known = sweeper.Discover(); !known.ok()) return known;
  return Remove(cluster, sweeper, sweeper.Find(is_own), is_own, patience, interrupted);
}

Result<CleanUpEnd> RemoveEndedRuns(fixtures::Cluster& cluster, const std::string& mark, Duration patience,
                                   const std::function<bool()>& interrupted) {
  Sweeper sweeper(cluster);
  if (Status spared = sweeper.SpareMachines(); !spared.ok()) return spared;
  const Result<std::set<std::string>> first_leases = sweeper.FindLeases();
  if (!first_leases.ok()) return first_leases.status();
  CleanUpEnd end;
  const Result<std::set<std::string>> ended = AwaitEnds(cluster, *first_leases, mark, interrupted, end.in_progress);
  if (!ended.ok()) return ended.status();
  sweeper.DeleteMostUrgent([&](const Thing& thing) { return ended->contains(thing.mark); });
  if (Status known = sweeper.Discover(); !known.ok()) return known;
  auto things = sweeper.Find([&](const Thing& thing) { return mark.empty() || thing.mark == mark; });
  const Result<std::set<std::string>> leases = things.ok() ? sweeper.FindLeases() : things.status();
  if (!leases.ok()) return leases.status();
  // A run without a Lease may have ended before all that it deleted was gone.
  std::set<std::string> terminating;
  for (const Thing& thing : *things) {
    if (ended->contains(thing.mark) || end.in_progress.contains(thing.mark)) continue;
    const bool has_begun_since = leases->contains(thing.mark) && !first_leases->contains(thing.mark);
    (has_begun_since ? end.in_progress : thing.is_terminating() ? terminating : end.unknown).insert(thing.mark);
  }
  const auto is_selected = [&](const Thing& thing) {
    return ended->contains(thing.mark) ||
           (thing.is_terminating() && terminating.contains(thing.mark) && !end.unknown.contains(thing.mark));
  };
  std::erase_if(*things, std::not_fn(is_selected));
  Result<std::vector<std::string>> left = Remove(cluster, sweeper, things, is_selected, patience, interrupted);
  if (!left.ok()) return left.status();
  end.left = std::move(*left);
  for (const std::string& run : end.left.empty() ? *ended : std::set<std::string>())
    fixtures::DeleteLease(cluster, LeaseOf(run));
  return end;
}

Result<std::string> DescribeSpared(const CleanUpEnd& end, const std::string& mark) {
  const std::string in_progress = Join({end.in_progress.begin(), end.in_progress.end()}, ", ");
  if (!mark.empty() && !in_progress.empty())
    return Status(Code::kUnavailable, "the run " + mark + " is still in progress, so nothing was removed");
  if (!end.unknown.empty()) {
    return Status(Code::kUnavailable,
                  "these runs have no Lease that you can read and patch in the namespace default, so they may be in "
                  "progress: " +
                      Join({end.unknown.begin(), end.unknown.end()}, ", ") +
                      "; remove each that has ended by its name, as in --clean-up=" + *end.unknown.begin());
  }
  return "nothing created by tests is left on the cluster" +
         (in_progress.empty() ? "" : ", except by these runs, which are in progress: " + in_progress);
}

}  // namespace kp::conformance
