// What a program says of its end, for the status of its pod.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

std::string LastWords(Context& t, const Value& container, std::string_view phase) {
  t.KeepContainersAlive();
  const std::string name = t.UniqueName("p");
  t.MustCreate(kPods, WithPolicy(PodOf(name, {container}), "Never"));
  return StatusOf(AwaitPhase(t, name, phase), "c")["state"]["terminated"]["message"].str();
}

}  // namespace

BEHAVIOUR("pods/last-words/are-in-the-file-that-the-pod-names") {
  const Value user = Obj({{"runAsUser", 1000}});
  const auto writer = [&](const char* path) {
    return Container("c", {"write", path, "done"})
        .With("terminationMessagePath", "/dev/last-words")
        .With("securityContext", user);
  };
  t.Cite("6d46f052b0 aed7b52d7f ea1028adf1 f4e6a97824 ffb7a38691");
  t.ExpectEq(LastWords(t, writer("/dev/last-words"), "Succeeded"), "done", "the message of a program without root");
  t.ExpectEq(LastWords(t, writer("/dev/shm/last-words"), "Succeeded"), "", "the message of one that wrote elsewhere");
}

BEHAVIOUR("pods/last-words/are-the-end-of-the-log-after-a-failure") {
  const auto asking = [](const std::vector<std::string>& args) {
    return Container("c", args).With("terminationMessagePolicy", "FallbackToLogsOnError");
  };
  t.Cite("157b8f9f42");
  const std::string failed = LastWords(t, asking({"sh", "-c", "echo done; exit 1"}), "Failed");
  t.Cite("157b8f9f42 74371f2e28");
  t.Expect(failed.starts_with("done"), "it is what the program printed, not '" + failed + "'");
  t.ExpectEq(LastWords(t, asking({"sh", "-c", "echo done; exit 0"}), "Succeeded"), "", "without a failure");
  t.Cite("74371f2e28");
  t.ExpectEq(LastWords(t, asking({"write", "/dev/termination-log", "done"}), "Succeeded"), "done", "with a file");
  t.Cite("073cc8e85d");
  t.ExpectEq(LastWords(t, Container("c", {"sh", "-c", "echo done; exit 1"}), "Failed"), "", "without being asked for");
}

}  // namespace kp::conformance
