// Histories of writes, reads, lists and watches of ConfigMaps.
#include <array>

#include "conformance/behaviour.h"
#include "conformance/histories/config_maps.h"

namespace kp::conformance::histories {
namespace {

using api::Value;

// The first explains a wrong version of a write better than the others, which it would also upset.
std::vector<Check> OfVersionsAndStates() { return {{"kube-versions"}, {"kube-watch"}}; }

void GetAny(ConfigMaps& maps, Client& c, const std::string& version = "") {
  c.AwaitTurn();
  maps.Get(c, maps.AnyName(c), version);
}

// Draws a cell of the table "resourceVersionMatch and paging parameters for list".
void ListAnyVersion(ConfigMaps& maps, Client& c, Value input) {
  const std::string version = maps.VersionToRead(c);
  const auto list = [&](const std::string& wanted, const char* match, const char* outcome) {
    if (*match != '\0') input = input.With("resourceVersionMatch", match);
    maps.List(c, input.With("resourceVersion", wanted), outcome);
  };
  switch (c.random().Below(8)) {
    case 0: return list("0", c.random().Chance(0.5) ? "NotOlderThan" : "", "list any");
    case 1: return list(version, "", input.Has("limit") ? "list exact" : "list not older than");
    case 2: return list(version, "NotOlderThan", "list not older than");
    case 3:
    case 4: return list(version, "Exact", "list exact");
    default: maps.List(c, input, "list");
  }
}

// Returns the version from which the watch can be resumed.
std::string WatchBriefly(ConfigMaps& maps, Client& c, Value input, const std::string& outcome) {
  WatchPlan plan{.duration = c.Pick(std::array<Duration, 3>{100ms, 300ms, 600ms})};
  if (c.random().Chance(0.6)) input = input.With("allowWatchBookmarks", true);
  if (c.random().Chance(0.4)) plan.most_events = 1 + c.random().Below(12);
  if (c.random().Chance(0.2)) plan.unread = 400ms;
  // The API server sends a bookmark two seconds before the timeout.
  if (c.index() == 0 && input.Has("allowWatchBookmarks")) {
    input = input.With("timeoutSeconds", 3);
    plan = {.duration = 2s, .is_over = [&] { return !c.GoesOn(); }};
  }
  return maps.Watch(c, input, plan, outcome);
}

BEHAVIOUR("histories/objects/conditional-writes-are-linearizable") {
  ConfigMaps maps(
      t,
      {.outcomes = {"conditional update", "conditional update: Conflict", "conditional delete",
                    "conditional delete: Conflict", "create: AlreadyExists", "name reused", "patch", "get"}},
      /*names=*/3);
  const Rule rule = {
      "A write succeeds exactly if its preconditions hold, no update is lost, and a get returns the most recent state.",
      "reference/using-api/api-concepts/#patch-and-apply"};
  maps.Check([&](Client& c) { c.random().Chance(0.75) ? maps.Write(c) : GetAny(maps, c); },
             {{"kube-versions"}, {"kube-concurrency", rule}, {"kube-linearizable", rule}});
}

BEHAVIOUR("histories/versions/writes-return-their-own") {
  constexpr int kWriters = 12;
  ConfigMaps maps(t, {.clients = kWriters, .duration = 6s, .outcomes = {"name reused", "patch", "watch"}}, kWriters);
  maps.Check([&](Client& c) { c.random().Chance(0.95) ? maps.Churn(c) : GetAny(maps, c); }, OfVersionsAndStates());
}

BEHAVIOUR("histories/versions/reads-are-as-new-as-requested") {
  ConfigMaps maps(
      t,
      {.outcomes = {"get", "get any", "get not older than", "list", "list any", "list not older than", "list exact"}},
      /*names=*/4);
  const auto step = [&](Client& c) {
    if (c.random().Chance(0.4)) return maps.Write(c);
    if (c.random().Chance(0.4))
      return GetAny(maps, c, c.Pick(std::array<std::string, 3>{"", "0", maps.VersionToRead(c)}));
    const Value input = maps.AnySelector(c);
    ListAnyVersion(maps, c, c.random().Chance(0.25) ? input.With("limit", 20) : input);
  };
  maps.Check(step, OfVersionsAndStates());
}

BEHAVIOUR("histories/lists/pages-are-one-snapshot") {
  ConfigMaps maps(t, {.outcomes = {"several pages of a past state", "name reused"}}, /*names=*/8);
  const auto step = [&](Client& c) {
    if (c.index() >= 3) return maps.Write(c);
    const Value input = maps.AnySelector(c);
    ListAnyVersion(maps, c, input.With("limit", c.random().Between(1, 4)));
  };
  maps.Check(step, OfVersionsAndStates());
}

BEHAVIOUR("histories/watches/deliver-each-change-once-and-in-order") {
  constexpr int kWatchers = 4;
  ConfigMaps maps(t, {.clients = kWatchers + 4, .outcomes = {"resumed watch", "name reused"}}, /*names=*/5);
  const auto step = [&](Client& c) {
    if (c.index() >= kWatchers) return maps.Write(c);
    const Value selector = maps.AnySelector(c);
    std::string version = maps.AnyVersion(c);
    if (c.random().Chance(0.4)) version = maps.List(c, selector, "list")["resourceVersion"].str();
    for (int i = 0; i < 3 && !version.empty() && c.GoesOn(); ++i) {
      version = WatchBriefly(maps, c, selector.With("resourceVersion", version), i == 0 ? "watch" : "resumed watch");
    }
  };
  maps.Check(step, OfVersionsAndStates());
}

// Not every release and store serves streaming lists, so the verdict does not need them.
BEHAVIOUR("histories/watches/initial-events-are-one-snapshot") {
  constexpr int kWatchers = 4;
  ConfigMaps maps(t, {.clients = kWatchers + 4, .outcomes = {"whole initial state", "name reused"}}, /*names=*/5);
  const auto step = [&](Client& c) {
    if (c.index() >= kWatchers) return maps.Write(c);
    Value input = maps.AnySelector(c);
    const bool streams = c.random().Chance(0.6);
    if (streams) input = input.With("sendInitialEvents", true).With("allowWatchBookmarks", true);
    if (c.random().Chance(0.5))
      input = input.With("resourceVersion", streams && c.random().Chance(0.7) ? maps.AnyVersion(c) : "0");
    WatchBriefly(maps, c, input, streams ? "streaming list" : "watch with initial events");
  };
  maps.Check(step, OfVersionsAndStates());
}

}  // namespace
}  // namespace kp::conformance::histories
