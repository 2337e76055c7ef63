// Whom the programs of a pod run as, and what they may do.
#include <algorithm>
#include <cstdlib>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

// What `key` has in /proc/self/status of a container with this securityContext.
std::string StatusLine(Context& t, const Value& of_pod, const Value& of_container, const std::string& key) {
  const Value container = Container("c", {"tell", "cat", "/proc/self/status"}).With("securityContext", of_container);
  const std::string name = t.UniqueName("p");
  t.MustCreate(kPods, WithPolicy(PodOf(name, {container}), "Never").With({"spec", "securityContext"}, of_pod));
  const Value ended = AwaitPhase(t, name, "Succeeded");
  const std::string text = StatusOf(ended, "c")["state"]["terminated"]["message"].str();
  const size_t at = text.find("\n" + key + ":\t");
  t.Expect(at != std::string::npos, key + " is part of " + text);
  const size_t start = at + key.size() + 3;
  return text.substr(start, text.find_first_of("\t\n", start) - start);
}

}  // namespace

BEHAVIOUR("pods/security/chooses-user-and-group") {
  t.KeepContainersAlive();
  const Value none = Value::EmptyObject();
  const Value first = Obj({{"runAsUser", 1001}, {"runAsGroup", 2002}});
  const Value second = Obj({{"runAsUser", 65534}, {"runAsGroup", 3003}});
  t.Cite("007ae0209a 099e59b430 54395916ee 643c82ac34 94f4a7586c a2884f3ffe ed7cf8b63a");
  t.ExpectEq(StatusLine(t, first, none, "Uid"), "1001", "the user that the pod says");
  t.Cite("3c8d977733 4d22e55f5f 54395916ee 94f4a7586c a2884f3ffe b1cccbb163 ed7cf8b63a");
  t.ExpectEq(StatusLine(t, first, none, "Gid"), "2002", "the group that the pod says");
  t.Cite("82ed1b2e17 94f4a7586c 9fb331b31e afd557086d cd1c3382dc d74ffffd3d");
  t.ExpectEq(StatusLine(t, first, second, "Uid"), "65534", "the user that the container says");
  t.Cite("3bf070a5ea 78b28d1f2e 94f4a7586c b418a2e704 cd1c3382dc de47887e67");
  t.ExpectEq(StatusLine(t, first, second, "Gid"), "3003", "the group that the container says");
}

BEHAVIOUR("pods/security/withholds-privileges") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.KeepContainersAlive();
  const Value none = Value::EmptyObject();
  const Value plain = Obj({{"allowPrivilegeEscalation", false}, {"runAsUser", 1000}});
  t.Cite("073b7b45fd");
  t.ExpectEq(StatusLine(t, none, plain, "NoNewPrivs"), "1", "no_new_privs without allowPrivilegeEscalation");
  constexpr unsigned long long kAdministration = 1ULL << 21U;  // CAP_SYS_ADMIN
  t.Cite("073b7b45fd e4b2944799");
  const std::string may = StatusLine(t, none, Obj({{"privileged", false}}), "CapEff");
  t.Expect((std::strtoull(may.c_str(), nullptr, 16) & kAdministration) == 0, "CAP_SYS_ADMIN is not among " + may);
  t.Cite("073b7b45fd");
  t.Step("write to the root of the file system");
  t.Cite("073b7b45fd b4a0770725 f559da43b6");
  for (const bool read_only : {false, true}) {
    const std::string name = read_only ? "reader" : "writer";
    const Value container = Container("c", {"write", "/made", "text"})
                                .With("securityContext", Obj({{"readOnlyRootFilesystem", read_only}}));
    t.MustCreate(kPods, WithPolicy(PodOf(name, {container}), "Never"));
    AwaitPhase(t, name, read_only ? "Failed" : "Succeeded");
  }
}

BEHAVIOUR("pods/security/status-reports-the-user") {
  t.KeepContainersAlive();
  const Value context =
      Obj({{"runAsUser", 1001}, {"runAsGroup", 2002}, {"supplementalGroups", Arr({3003})}, {"fsGroup", 4004}});
  t.MustCreate(kPods, Pod("p").With({"spec", "securityContext"}, context));
  const Value pod = AwaitReadyPod(t, "p");
  const Value node = t.MustGet(client::kNodes, pod["spec"]["nodeName"].str());
  if (!node["status"]["features"]["supplementalGroupsPolicy"].AsBool()) {
    t.NotApplicable("the node's container runtime does not support supplementalGroupsPolicy");
  }
  t.Cite("7ee8875b32");
  const Value& user = StatusOf(pod, "c")["user"]["linux"];
  t.Cite("166ef6a5d5 7ee8875b32 a4d340968b d0dfa53eb0");
  t.ExpectEq(user["uid"], 1001, "user.linux.uid");
  t.Cite("7ee8875b32 a4d340968b d0dfa53eb0 f1f2ad7fb9");
  t.ExpectEq(user["gid"], 2002, "user.linux.gid");
  t.Cite("07b443e9e4 7ee8875b32 a4d340968b d0dfa53eb0");
  for (const int group : {3003, 4004}) {
    t.Expect(std::ranges::count(user["supplementalGroups"].items(), Value(group)) > 0,
             "supplementalGroups has " + std::to_string(group));
  }
}

}  // namespace kp::conformance
