// What containers have written to their standard output.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/test_image.h"
#include "reference/base/time.h"

namespace kp::conformance {

using client::kPods;

namespace {

Exchange ReadLog(Context& t, const char* pod, const std::string& query = "") {
  return Send(t, "GET", PathTo(t, kPods, pod) + "/log?" + query, {.accept = "*/*"});
}

// Of a pod whose only own container is "c".
Exchange ReadOwnLog(Context& t, const char* pod, const std::string& query = "") {
  return ReadLog(t, pod, OnlyContainer().empty() ? query : "container=c&" + query);
}

std::string LogOf(Context& t, const std::string& query) {
  return (query.starts_with("container=") ? ReadLog(t, "p", query) : ReadOwnLog(t, "p", query)).text;
}

// Says its name and then does `more`.
Value Speaker(const std::string& name, const std::string& more) {
  return Container(name, {"sh", "-c", "echo " + name + more});
}

}  // namespace

BEHAVIOUR("pods/logs/are-what-a-container-wrote") {
  t.KeepContainersAlive();
  const std::string line = "echo one; echo two; echo three; sleep infinity";
  t.MustCreate(kPods, PodOf("p", {Container("c", {"sh", "-c", line})}));
  AwaitReadyPod(t, "p");
  t.Cite("41346493e1 b97aea7574 f6dc7356d6 fee5709932");
  t.Eventually("the log has what it wrote", [&] { return LogOf(t, "container=c") == "one\ntwo\nthree\n"; });
  t.EndCitation();
  t.ExpectEq(LogOf(t, "tailLines=2"), "two\nthree\n", "its last two lines");
  t.ExpectEq(LogOf(t, "limitBytes=5"), "one\nt", "its first five bytes");
  t.ExpectEq(LogOf(t, "sinceSeconds=3600"), "one\ntwo\nthree\n", "what it wrote within an hour");
  const std::string dated = LogOf(t, "timestamps=true&tailLines=1");
  t.Expect(dated.ends_with(" three\n") && ParseRfc3339(dated.substr(0, dated.find(' '))).ok(),
           "a line begins with its time where that is asked for: " + dated);
}

BEHAVIOUR("pods/logs/add-no-line-end") {
  t.KeepContainersAlive();
  const Value container = Container("c", {"sh", "-c", "echo one; echo -n two; exit 1"});
  t.MustCreate(kPods,
               WithPolicy(PodOf("p", {container.With("terminationMessagePolicy", "FallbackToLogsOnError")}), "Never"));
  const Value ended = AwaitPhase(t, "p", "Failed");
  const std::string log = LogOf(t, "container=c");
  if (log.find("-n two") != std::string::npos)
    t.NotApplicable("the test image is of an earlier kubeproof, without echo -n");
  t.ExpectEq(log, "one\ntwo", "the log");
  t.ExpectEq(StatusOf(ended, "c")["state"]["terminated"]["message"], "one\ntwo", "the termination message");
}

BEHAVIOUR("pods/logs/of-the-run-before") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, PodOf("p", {Container("c", {"sh", "-c", "echo one; sleep 4; exit 1"})}));
  t.MustCreate(kPods, Pod("first"));
  AwaitReadyPod(t, "first");
  const Exchange none = ReadOwnLog(t, "first", "previous=true");
  t.ExpectEq(none.status, 400, "the response for the run before the first");
  t.ExpectSays(none.text, "previous terminated container");
  t.Cite("e31b9ee4ba eb76e3de90");
  t.Eventually("after a restart there are two logs, the first one older", [&] {
    if (RestartsOf(t.MustGet(kPods, "p"), "c") == 0) return false;
    const std::string before = LogOf(t, "previous=true&timestamps=true");
    const std::string now = LogOf(t, "timestamps=true");
    return before.ends_with(" one\n") && now.ends_with(" one\n") && before < now;
  });
}

BEHAVIOUR("pods/logs/are-of-one-container") {
  t.KeepContainersAlive();
  const std::string stay = "; sleep infinity";
  const Value first = Arr({Speaker("first", "")});
  t.MustCreate(kPods, PodOf("p", {Speaker("a", stay), Speaker("b", stay)}).With({"spec", "initContainers"}, first));
  AwaitReadyPod(t, "p");
  const Value patch = Obj({{"spec", Obj({{"ephemeralContainers", Arr({Speaker("look", stay)})}})}});
  t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, patch, "ephemeralcontainers"), "add a container");
  t.Cite("c10b360bb4 c39ead6608");
  for (const std::string name : {"first", "a", "b", "look"}) {
    t.Eventually("the log of " + name + " is its own", [&] { return LogOf(t, "container=" + name) == name + "\n"; });
  }
  t.EndCitation();
  const Exchange any = ReadLog(t, "p");
  const std::string message = any.body["message"].str();
  t.ExpectEq(any.status, 400, "the answer to a request that names no container");
  t.ExpectSays(message, "a container name must be specified for pod p");
}

BEHAVIOUR("pods/logs/need-a-container-that-has-started") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, IdlePod("idle"));
  t.ExpectEq(ReadOwnLog(t, "idle").text, "", "the log of a pod without a node");
  t.MustCreate(kPods, PodOf("p", {Container("c").With("image", MissingImage())}));
  t.EventuallyObject(kPods, "p", "it waits for its image", [](const Value& pod) {
    return StatusOf(pod, "c")["state"]["waiting"]["reason"].AsString() == "ImagePullBackOff";
  });
  const Exchange none = ReadOwnLog(t, "p");
  const std::string message = none.body["message"].str();
  t.ExpectEq(none.status, 400, "the answer to a request for its log");
  t.ExpectSays(message, "container \"c\" in pod \"p\" is waiting to start: ");
}

BEHAVIOUR("pods/logs/options-have-bounds") {
  t.MustCreate(kPods, IdlePod("p"));
  for (const char* query :
       {"tailLines=-1", "limitBytes=0", "sinceSeconds=0", "sinceSeconds=1&sinceTime=2025-01-01T00:00:00Z"}) {
    t.ExpectEq(ReadOwnLog(t, "p", query).status, 422, "the answer to " + std::string(query));
  }
}

BEHAVIOUR("pods/logs/are-among-the-logs-of-their-node") {
  t.KeepContainersAlive();
  t.MustCreate(client::kPods, WithPolicy(PodOf("p", {Container("c", {"sh", "-c", "echo hello; exit 0"})}), "Never"));
  const Value pod = AwaitPhase(t, "p", "Succeeded");
  std::string path = "/api/v1/nodes/" + pod["spec"]["nodeName"].str() + "/proxy/logs/";
  const std::string entries[] = {"pods/", t.ns() + "_p_" + UidOf(pod) + "/", "c/", "0.log", "stdout F hello"};
  t.Cite("1d877e4bb9");
  for (const std::string& entry : entries) {
    t.Eventually(path + " has " + entry,
                 [&] { return Send(t, "GET", path, {.accept = "*/*"}).text.find(entry) != std::string::npos; });
    path += entry;
  }
}

}  // namespace kp::conformance
