// Static pods: those that a node runs from files.
#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "fixtures/injection/faults/fault_port.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kPods;

namespace {

constexpr std::string_view kNode = "node-1";  // which has the folder

// A file in the node's folder, until the test ends.
class Manifest {
 public:
  explicit Manifest(Context& t) : t_(t), file_(t.UniqueName("manifest") + ".yaml") {}
  ~Manifest() { Remove(); }
  Manifest(const Manifest&) = delete;
  Manifest& operator=(const Manifest&) = delete;

  void WriteText(const std::string& text) {
    const Status written = t_.cluster().PutManifest(file_, text);
    t_.Expect(written.ok(), "the file is written: " + written.ToString());
  }
  void Write(const Value& pod) {
    WriteText(api::ToJson(pod.With("apiVersion", "v1").With("kind", "Pod").With({"metadata", "namespace"}, t_.ns())));
  }
  void Remove() { (void)t_.cluster().PutManifest(file_, ""); }
  const std::string& file() const { return file_; }

 private:
  Context& t_;
  std::string file_;
};

// In the API.
std::string MirrorName(std::string_view name) { return std::string(name) + "-" + std::string(kNode); }

const Value& IdOf(const Value& pod KP_BORROWED) { return StatusOf(pod, "c")["containerID"]; }

bool Complains(Context& t, const std::string& file, std::string_view words) {
  const auto events = t.ListAt({client::kEvents, "", "", ""}, {.field_selector = "reason=InvalidManifest"});
  if (!events.ok()) return false;
  for (const Value& event : (*events)["items"].items()) {
    const std::string message = event["message"].str();
    if (message.find(file) != std::string::npos && t.Says(message, words)) return true;
  }
  return false;
}

// An event names the file. As with AwaitEvent, one that a fault may have taken is no verdict.
void AwaitComplaint(Context& t, const Manifest& manifest, std::string_view words) {
  const std::string wanted = "an event names the file and has the text " + std::string(words);
  try {
    t.Eventually(wanted, [&] { return Complains(t, manifest.file(), words); });
  } catch (const TestEnd& end) {
    if (end.kind == TestEnd::Kind::kFailed && t.UnderFaults()) t.Inconclusive("a fault may have taken it: " + wanted);
    throw;
  }
}

}  // namespace

BEHAVIOUR("pods/static/run-from-files") {
  Manifest file(t);
  file.Write(Pod("web"));
  t.Cite("72c4c87a93 d352d5b6ae");
  const Value pod = AwaitReadyPod(t, MirrorName("web"));
  t.Cite("af8c4eb980 d352d5b6ae");
  t.ExpectEq(pod["spec"]["nodeName"], kNode, "its node");
  t.Cite("53126a2e7d 7eb53d11cb d352d5b6ae");
  t.Expect(!pod["metadata"]["annotations"]["kubernetes.io/config.mirror"].empty(), "it is marked as a mirror pod");
  t.Cite("d352d5b6ae");
  t.ExpectEq(pod["metadata"]["ownerReferences"][0]["name"], kNode, "its owner");
}

BEHAVIOUR("pods/static/follow-their-files") {
  t.KeepContainersAlive();
  Manifest file(t);
  file.Write(Pod("web"));
  const std::string name = MirrorName("web");
  const Value before = AwaitReadyPod(t, name);
  const Value labels = Obj({{"version", "2"}});
  file.Write(Pod("web", labels));
  t.EventuallyObject(kPods, name, "another container runs, with the labels of the changed file", [&](const Value& pod) {
    return IsReady(pod) && pod["metadata"]["labels"] == labels && IdOf(pod) != IdOf(before);
  });
  file.Remove();
  t.EventuallyGone(kPods, name);
}

BEHAVIOUR("pods/static/outlive-their-mirrors") {
  t.KeepContainersAlive();
  Manifest file(t);
  file.Write(Pod("web"));
  const std::string name = MirrorName("web");
  const Value before = AwaitReadyPod(t, name);
  t.Cite("fb2113bc70");
  t.MustDelete(kPods, name, {.grace_period_seconds = 0});
  const Value after = t.EventuallyObject(kPods, name, "the mirror pod is created again",
                                         [&](const Value& pod) { return IsReady(pod) && UidOf(pod) != UidOf(before); });
  t.ExpectEq(IdOf(after), IdOf(before), "the container that runs");
  t.ExpectEq(RestartsOf(after, "c"), 0, "number of restarts");
}

BEHAVIOUR("pods/static/restore-their-status") {
  t.KeepContainersAlive();
  Manifest file(t);
  file.Write(Pod("web"));
  const std::string name = MirrorName("web");
  AwaitReadyPod(t, name);
  CallUnready(t, name);
  AwaitReadyPod(t, name);
}

BEHAVIOUR("pods/static/are-not-harmed-by-broken-files") {
  Manifest broken(t);
  Manifest good(t);
  broken.WriteText("apiVersion: v1\nkind: Pod\n\tmetadata: x\n");
  good.Write(Pod("web"));
  AwaitComplaint(t, broken, "line 3");
  AwaitReadyPod(t, MirrorName("web"));
}

BEHAVIOUR("pods/static/refer-to-nothing-in-the-api") {
  Manifest file(t);
  const Value source = Obj({{"configMapRef", Obj({{"name", "settings"}})}});
  file.Write(PodOf("web", {Container("c").With("envFrom", Arr({source}))}));
  AwaitComplaint(t, file, "may not refer to ConfigMaps");
  t.ExpectError(t.Get(kPods, MirrorName("web")), 404, "NotFound");
}

BEHAVIOUR("pods/static/need-no-apiserver") {
  Manifest file(t);
  const std::string name = MirrorName("web");
  // The kubelet must have had a connection to lose.
  t.MustCreate(kPods, Pod("witness").With({"spec", "nodeName"}, kNode));
  AwaitReadyPod(t, "witness");
  t.Once([&] {
    fixtures::FaultPort& faults = *t.cluster().faults();
    t.Step("the API server is down when the file is added");
    t.Expect(faults.Begin({fixtures::FaultKind::kKill, "apiserver-0"}).ok(), "the API server is killed");
    t.Sleep(2s);
    // On the node's network: one of the pod's own may have to wait for the node's subnet.
    file.Write(Pod("web").With({"spec", "hostNetwork"}, true));
    t.Sleep(5s);
    const std::string back = FormatRfc3339(t.cluster().env().Wall());
    t.Expect(faults.Restart("apiserver-0").ok(), "the API server is back");
    const Value pod = AwaitReadyPod(t, name);
    const std::string started = StatusOf(pod, "c")["state"]["running"]["startedAt"].str();
    t.Expect(started < back, "it ran before the API server was back: " + started + " < " + back);
  });
}

}  // namespace kp::conformance
