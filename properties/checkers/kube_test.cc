#include <gtest/gtest.h>

#include "properties/checkers/test_recorder.h"

namespace kp::checkers {
namespace {

std::string Pod(const char* name, int version, const char* more = "", const char* uid = "u") {
  return R"({"metadata": {"name": ")" + std::string(name) + R"(", "namespace": "default", "uid": ")" + uid + name +
         R"(", "resourceVersion": ")" + std::to_string(version) + R"("})" + more + "}";
}
std::string List(int version, const std::string& items) {
  return R"({"resourceVersion": ")" + std::to_string(version) + R"(", "items": [)" + items + "]}";
}
std::string Event(const char* type, const std::string& object) {
  return R"({"type": ")" + std::string(type) + R"(", "object": )" + object + "}";
}

constexpr const char* kPod = "pods/default/a";
constexpr const char* kPods = "pods/default";

TEST(KubeConcurrency, OneUpdateReplacesOneVersion) {
  Recorder first;
  first.Do(0, "create", "{}", Pod("a", 5).c_str(), kPod)
      .Do(0, "update", Pod("a", 5).c_str(), Pod("a", 6).c_str(), kPod);
  EXPECT_EQ(first.Judge("kube-concurrency").valid, Valid::kTrue);
  EXPECT_EQ(
      Recorder(first).Do(1, "update", Pod("a", 5).c_str(), Pod("a", 8).c_str(), kPod).Judge("kube-concurrency").valid,
      Valid::kFalse);
}

TEST(KubeWatch, MissesNothingAfterItsList) {
  Recorder listed;
  listed.Do(0, "create", "{}", Pod("a", 5).c_str(), kPod)
      .Do(1, "list", "{}", List(5, Pod("a", 5)).c_str(), kPods)
      .Do(0, "create", "{}", Pod("b", 6).c_str(), "pods/default/b")
      .Do(0, "create", "{}", Pod("c", 7).c_str(), "pods/default/c");
  const std::string b = Event("ADDED", Pod("b", 6));
  const std::string c = Event("ADDED", Pod("c", 7));
  auto watch = [&](const std::string& events) {
    const std::string answer = R"({"events": [)" + events + "]}";
    return Recorder(listed).Do(1, "watch", R"({"resourceVersion": "5"})", answer.c_str(), kPods).Judge("kube-watch");
  };
  EXPECT_EQ(watch(b + "," + c).valid, Valid::kTrue) << watch(b + "," + c).explanation;
  EXPECT_TRUE(watch(c).details["broken"].Has("complete"));
  EXPECT_TRUE(watch(c + "," + b).details["broken"].Has("order"));
  EXPECT_TRUE(watch(b + "," + b + "," + c).details["broken"].Has("unique"));
}

TEST(KubeWatch, ListsHaveWhatWasThere) {
  Recorder written;
  written.Do(0, "create", "{}", Pod("a", 5).c_str(), kPod)
      .Do(0, "update", "{}", Pod("a", 6).c_str(), kPod)
      .Do(0, "update", "{}", Pod("a", 9).c_str(), kPod);
  EXPECT_EQ(Recorder(written).Do(1, "list", "{}", List(7, Pod("a", 6)).c_str(), kPods).Judge("kube-watch").valid,
            Valid::kUnknown);
  for (const std::string& stale : {List(7, Pod("a", 5)), List(7, "")}) {
    EXPECT_TRUE(
        Recorder(written).Do(1, "list", "{}", stale.c_str(), kPods).Judge("kube-watch").details["broken"].Has("list"))
        << stale;
  }
}

TEST(KubeWatch, AListedObjectMayLackItsKindButNoOtherField) {
  const auto conflicts = [](const char* fields) {
    Recorder history;
    history.Do(0, "create", "{}", Pod("a", 5, fields).c_str(), kPod)
        .Do(1, "list", "{}", List(5, Pod("a", 5)).c_str(), kPods);
    return history.Judge("kube-watch").details["broken"].Has("contradictions");
  };
  EXPECT_FALSE(conflicts(R"(, "apiVersion": "v1", "kind": "Pod")"));
  EXPECT_TRUE(conflicts(R"(, "spec": {"nodeName": "n1"})"));
}

TEST(KubeWatch, AfterGoneComesAList) {
  Recorder gone;
  gone.Do(1, "watch", R"({"resourceVersion": "5"})", R"({"events": [], "expired": true})", kPods);
  const char* again = R"({"resourceVersion": "5"})";
  EXPECT_TRUE(Recorder(gone)
                  .Do(1, "watch", again, R"({"events": []})", kPods)
                  .Judge("kube-watch")
                  .details["broken"]
                  .Has("relist"));
  EXPECT_FALSE(Recorder(gone)
                   .Do(1, "list", "{}", List(9, "").c_str(), kPods)
                   .Do(1, "watch", again, R"({"events": []})", kPods)
                   .Judge("kube-watch")
                   .details["broken"]
                   .Has("relist"));
}

std::string Events(const std::string& events) { return R"({"events": [)" + events + "]}"; }
std::string Red(const char* name, int version) {
  std::string pod = Pod(name, version);
  return pod.insert(pod.find(R"("name")"), R"("labels": {"colour": "red"}, )");
}
std::string Broken(const Recorder& history, const char* checker) {
  const Verdict verdict = history.Judge(checker);
  std::string names;
  for (const api::Member& rule : verdict.details["broken"].members()) names += rule.key.text();
  return names;
}

TEST(KubeWatch, OnlyAWatchWithoutASelectorShowsThatAnObjectStillMatched) {
  Recorder history;
  history.Do(0, "create", "{}", Red("a", 5).c_str(), kPod)
      .Do(1, "list", R"({"labels": {"colour": "red"}})", List(7, "").c_str(), kPods);
  EXPECT_EQ(Broken(history, "kube-watch"), "");
  history.Do(2, "watch", R"({"resourceVersion": "5"})", Events(Event("ADDED", Pod("b", 8))).c_str(), kPods);
  EXPECT_EQ(Broken(history, "kube-watch"), "list");
  EXPECT_EQ(history.Judge("kube-watch").details["witness"]["core"], api::Arr({0, 2, 4}));
}

TEST(KubeWatch, AnObjectThatStopsMatchingLeavesTheWatch) {
  const auto broken = [](const std::string& events) {
    Recorder history;
    history.Do(0, "create", "{}", Red("a", 5).c_str(), kPod)
        .Do(0, "update", "{}", Pod("a", 6).c_str(), kPod)
        .Do(1, "watch", R"({"resourceVersion": "5", "labels": {"colour": "red"}})", Events(events).c_str(), kPods);
    return Broken(history, "kube-watch");
  };
  EXPECT_EQ(broken(Event("DELETED", Red("a", 6))), "");
  EXPECT_EQ(broken(Event("MODIFIED", Pod("a", 6))), "type");
  EXPECT_EQ(broken(Event("BOOKMARK", Pod("", 6))), "complete");
}

TEST(KubeWatch, InitialEventsAreTheStateAtTheirBookmark) {
  const std::string end = Event("BOOKMARK", R"({"metadata": {"resourceVersion": "6",
                                                "annotations": {"k8s.io/initial-events-end": "true"}}})");
  const auto broken = [](const std::string& events) {
    Recorder history;
    history.Do(0, "update", "{}", Pod("a", 6).c_str(), kPod)
        .Do(1, "watch", R"({"sendInitialEvents": true, "allowWatchBookmarks": true})", Events(events).c_str(), kPods);
    return Broken(history, "kube-watch");
  };
  EXPECT_EQ(broken(Event("ADDED", Pod("a", 6)) + "," + end), "");
  EXPECT_EQ(broken(Event("ADDED", Pod("b", 3))), "");  // it was cut
  EXPECT_EQ(broken(Event("ADDED", Pod("a", 5)) + "," + end), "list");
  EXPECT_EQ(broken(Event("ADDED", Pod("a", 6)) + "," + Event("MODIFIED", Pod("a", 7))), "initial-end");
}

TEST(KubeWatch, PagesHaveOneVersion) {
  const auto broken = [](const std::string& last) {
    const std::string list = R"({"resourceVersion": "5", "items": [], "pages": [)"
                             R"({"resourceVersion": "5", "continue": true}, )" +
                             last + "]}";
    return Broken(Recorder().Do(0, "list", R"({"limit": 1})", list.c_str(), kPods), "kube-watch");
  };
  EXPECT_EQ(broken(R"({"resourceVersion": "5", "items": 1})"), "");
  for (const char* last : {R"({"resourceVersion": "6"})", R"({"resourceVersion": "5", "items": 2})",
                           R"({"resourceVersion": "5", "remainingItemCount": 0})"}) {
    EXPECT_EQ(broken(last), "pages") << last;
  }
}

TEST(KubeVersions, ACreationReturnsTheFirstVersionOfItsObject) {
  const auto broken = [](int returned) {
    Recorder history;
    history.Call(1, "watch", R"({"resourceVersion": "3"})", kPods)
        .Do(0, "create", "{}", Pod("a", returned).c_str(), kPod)
        .Answer(1, "watch", Events(Event("ADDED", Pod("a", 5))).c_str(), kPods);
    return Broken(history, "kube-versions");
  };
  EXPECT_EQ(broken(5), "");
  EXPECT_EQ(broken(4), "write");
  EXPECT_EQ(broken(6), "write");
}

TEST(KubeVersions, ReadsAreAsNewAsRequested) {
  Recorder written;
  written.Do(0, "create", "{}", Pod("a", 5).c_str(), kPod).Do(0, "update", "{}", Pod("a", 7).c_str(), kPod);
  const std::string old_list = List(6, Pod("a", 5));
  const struct {
    const char* function;
    const char* input;
    std::string output;
    const char* broken;
  } cases[] = {
      {"get", "null", Pod("a", 5), "most-recent"},
      {"get", "null", R"({"reason": "NotFound"})", "most-recent"},
      {"get", R"({"resourceVersion": "0"})", Pod("a", 5), ""},
      {"get", R"({"resourceVersion": "6"})", Pod("a", 5), ""},
      {"get", R"({"resourceVersion": "7"})", Pod("a", 5), "not-older-than"},
      {"list", "{}", old_list, "most-recent"},
      {"list", R"({"resourceVersion": "5"})", old_list, ""},
      {"list", R"({"resourceVersion": "7"})", old_list, "not-older-than"},
      {"list", R"({"resourceVersion": "5", "limit": 9})", old_list, "exact"},
      {"list", R"({"resourceVersion": "6", "resourceVersionMatch": "Exact"})", old_list, ""},
      {"create", "{}", Pod("b", 6), "growing"},
  };
  for (const auto& each : cases) {
    Recorder history(written);
    history.Do(1, each.function, each.input, each.output.c_str(), each.output == old_list ? kPods : kPod)
        .Do(0, "get", "null", Pod("a", 7).c_str(), kPod);
    EXPECT_EQ(Broken(history, "kube-versions"), each.broken) << each.function << " " << each.input;
  }
}

TEST(KubeLinearizable, APreconditionDoesNotHoldForAnotherObjectOfTheSameName) {
  const auto verdict = [](const char* answer) {
    Recorder history;
    history.Do(0, "create", "{}", Pod("a", 5).c_str(), kPod)
        .Do(0, "delete", "null", "null", kPod)
        .Do(0, "create", "{}", Pod("a", 7, "", "new").c_str(), kPod)
        .Do(1, "delete", R"({"uid": "ua"})", answer, kPod);
    return history.Judge("kube-linearizable").valid;
  };
  EXPECT_EQ(verdict(R"({"reason": "Conflict"})"), Valid::kTrue);
  EXPECT_EQ(verdict(R"({"reason": "NotFound"})"), Valid::kFalse);
  EXPECT_EQ(verdict("null"), Valid::kFalse);
}

TEST(KubeLinearizable, OnlyAWriteWithoutAnAnswerExplainsAnUnknownState) {
  const char* patch = R"({"data": {"y": "2"}})";
  const auto verdict = [](Recorder history, const char* data) {
    return history.Do(2, "get", "null", Pod("a", 6, data).c_str(), kPod).Judge("kube-linearizable").valid;
  };
  Recorder created;
  created.Do(0, "create", R"({"data": {"x": "1"}})", Pod("a", 5, R"(, "data": {"x": "1"})").c_str(), kPod);
  const char* merged = R"(, "data": {"x": "1", "y": "2"})";
  EXPECT_EQ(verdict(Recorder(created).Crash(1, "patch", patch, kPod), merged), Valid::kTrue);
  EXPECT_EQ(verdict(Recorder(created).Crash(1, "patch", patch, kPod), R"(, "data": {"y": "2"})"), Valid::kFalse);
  EXPECT_EQ(verdict(Recorder(created).Fail(1, "patch", patch, kPod), merged), Valid::kFalse);
  // Nobody saw the state that causes this conflict.
  created.Crash(1, "patch", patch, kPod).Do(2, "update", Pod("a", 5).c_str(), R"({"reason": "Conflict"})", kPod);
  EXPECT_EQ(created.Judge("kube-linearizable").valid, Valid::kTrue);
}

TEST(KubeBinding, APodKeepsItsNode) {
  Recorder bound;
  bound.Do(0, "create", "{}", Pod("a", 5).c_str(), kPod)
      .Do(0, "get", "null", Pod("a", 6, R"(, "spec": {"nodeName": "n1"})").c_str(), kPod);
  EXPECT_EQ(bound.Judge("kube-binding").valid, Valid::kTrue);
  const std::string moved = Pod("a", 7, R"(, "spec": {"nodeName": "n2"})");
  EXPECT_EQ(Recorder(bound).Do(0, "get", "null", moved.c_str(), kPod).Judge("kube-binding").valid, Valid::kFalse);
  // Another pod of the same name may go elsewhere.
  const std::string next = Pod("a", 7, R"(, "spec": {"nodeName": "n2"})", "other");
  EXPECT_EQ(Recorder(bound).Do(0, "get", "null", next.c_str(), kPod).Judge("kube-binding").valid, Valid::kTrue);
}

TEST(KubeIdentity, NoTwoOfOneNameRunAtATime) {
  const char* first = R"({"uid": "1", "node": "n1"})";
  const char* second = R"({"uid": "2", "node": "n2"})";
  EXPECT_EQ(Recorder()
                .Do(0, "run", first, first, "pods/default/web-0")
                .Do(1, "run", second, second, "pods/default/web-0")
                .Judge("kube-identity")
                .valid,
            Valid::kTrue);
  EXPECT_EQ(Recorder()
                .Call(0, "run", first, "pods/default/web-0")
                .Do(1, "run", second, second, "pods/default/web-0")
                .Judge("kube-identity")
                .valid,
            Valid::kFalse);
}

TEST(KubeQuota, IsNeverExceeded) {
  const std::string quota = R"({"metadata": {"name": "q", "namespace": "default", "uid": "q", "resourceVersion": "2"},
                               "status": {"hard": {"pods": "1"}}})";
  Recorder limited;
  limited.Do(0, "get", "null", quota.c_str(), "resourcequotas/default/q")
      .Do(0, "create", "{}", Pod("a", 5).c_str(), kPod);
  EXPECT_EQ(limited.Judge("kube-quota").valid, Valid::kTrue);
  Recorder two(limited);
  two.Do(0, "create", "{}", Pod("b", 6).c_str(), "pods/default/b");
  // Nobody saw the first again, so it may be gone.
  EXPECT_EQ(two.Judge("kube-quota").valid, Valid::kTrue);
  EXPECT_EQ(Recorder(two).Do(0, "list", "{}", List(6, Pod("a", 5)).c_str(), kPods).Judge("kube-quota").valid,
            Valid::kFalse);
  two.Do(0, "get", "null", Pod("a", 8).c_str(), kPod);
  EXPECT_EQ(two.Judge("kube-quota").valid, Valid::kFalse) << two.Judge("kube-quota").explanation;
}

TEST(KubeQuota, DoesNotBlameObjectsThatMayBeOlderThanTheLimit) {
  const auto verdict = [](const char* start, const char* type) {
    const std::string events = R"({"events": [)" + Event(type, Pod("b", 6)) + "]}";
    Recorder history;
    history
        .Do(0, "get", "null", Pod("q", 2, R"(, "status": {"hard": {"pods": "1"}})").c_str(), "resourcequotas/default/q")
        .Do(0, "get", "null", Pod("a", 5).c_str(), kPod)
        .Do(0, "watch", start, events.c_str(), kPods)
        .Do(0, "get", "null", Pod("a", 8).c_str(), kPod);
    return history.Judge("kube-quota").valid;
  };
  EXPECT_EQ(verdict(R"({"resourceVersion": "5"})", "ADDED"), Valid::kFalse);
  EXPECT_EQ(verdict(R"({"resourceVersion": "5"})", "MODIFIED"), Valid::kUnknown);
  EXPECT_EQ(verdict(R"({"resourceVersion": "0"})", "ADDED"), Valid::kUnknown);
}

}  // namespace
}  // namespace kp::checkers
