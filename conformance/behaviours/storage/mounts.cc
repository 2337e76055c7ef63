// The checks and the changes of ownership with which a kubelet mounts a volume.
#include "conformance/behaviour.h"
#include "conformance/behaviours/storage/storage.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value AtData(std::string_view container, const std::vector<std::string>& args, std::string_view sub_path = "") {
  const Value mount = Obj({{"name", "data"}, {"mountPath", "/data"}});
  return Container(container, args)
      .With("volumeMounts", Arr({sub_path.empty() ? mount : mount.With("subPath", sub_path)}));
}

Value WithData(const Value& pod, std::string_view kind, const Value& source) {
  return WithPolicy(pod, "Never").With({"spec", "volumes"}, Arr({Obj({{"name", "data"}, {kind, source}})}));
}

std::vector<Value> NodesForMounts(Context& t, size_t at_least) {
  std::vector<Value> nodes = t.MustList(client::kNodes);
  std::erase_if(nodes, [](const Value& node) { return !TakesTestPods(node); });
  if (nodes.size() < at_least) t.NotApplicable("too few nodes take the tests' pods");
  return nodes;
}

// Binds the claim "a" to a volume that only this node can use.
void ClaimOnNode(Context& t, const Value& node, std::string_view kind, const std::string& path) {
  const std::string name = t.UniqueName("volume");
  const Value& host = node["metadata"]["labels"]["kubernetes.io/hostname"];
  const Value is_it = Obj({{"key", "kubernetes.io/hostname"}, {"operator", "In"}, {"values", Arr({host})}});
  const Value required = Obj({{"nodeSelectorTerms", Arr({Obj({{"matchExpressions", Arr({is_it})}})})}});
  const Value volume = HostVolume(name, name, "1Gi");
  const Value spec = volume["spec"].Without("hostPath").With(kind, Obj({{"path", path}}));
  t.MustCreate(kPersistentVolumes, volume.With("spec", spec.With("nodeAffinity", Obj({{"required", required}}))));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", name, "1Gi"));
  AwaitBinding(t, "a");
}

}  // namespace

BEHAVIOUR("pods/volumes/sub-paths-follow-only-links-inside") {
  t.KeepContainersAlive();
  struct Link {
    const char* pod;
    const char* target;
    bool is_inside = false;
  };
  const Link links[] = {{"inside", ".", true}, {"parent", ".."}, {"absolute", "/"}, {"dangling", "/kubeproof/none"}};
  for (const Link& link : links) {
    const Value pod = PodOf(link.pod, {AtData("c", {"true"}, "link")})
                          .With({"spec", "initContainers"}, Arr({AtData("i", {"link", link.target, "/data/link"})}));
    t.MustCreate(kPods, WithData(pod, "emptyDir", Value::EmptyObject()));
  }
  const auto is_refused = [](const Value& pod) {
    return StatusOf(pod, "c")["state"]["waiting"]["reason"].AsString() == "CreateContainerConfigError";
  };
  for (const Link& link : links) {
    t.Step("a link to " + std::string(link.target));
    const Value pod = t.EventuallyObject(kPods, link.pod, "the container has run or is refused", [&](const Value& now) {
      return is_refused(now) || HasPhase(now, "Succeeded") || HasPhase(now, "Failed");
    });
    if (StatusOf(pod, "i")["state"]["terminated"]["exitCode"].AsInt() == 2) {
      t.NotApplicable(TestImage() + " is of an earlier release: it has no link");
    }
    if (link.is_inside) {
      t.Expect(HasPhase(pod, "Succeeded"), "the container runs");
    } else {
      t.Expect(is_refused(pod), "the container waits with the reason CreateContainerConfigError");
      t.ExpectSays(StatusOf(pod, "c")["state"]["waiting"]["message"].AsString(), "subPath");
    }
  }
}

BEHAVIOUR("storage/volume/is-not-mounted-on-another-node") {
  t.KeepContainersAlive();
  const std::vector<Value> nodes = NodesForMounts(t, 2);
  ClaimOnNode(t, nodes[0], "hostPath", "/tmp");
  const Value pod = t.MustCreate(kPods, PodWithClaim("p", "a", {"true"}).With({"spec", "nodeName"}, NameOf(nodes[1])));
  t.Cite("5b9c399f32 7bad9b59c4 fc18887dcf");
  AwaitEvent(t, pod, "FailedMount", "NodeAffinity check failed");
  KeepsPhase(t, "p", "Pending");
}

BEHAVIOUR("storage/volume/local-gets-the-group-of-its-first-writer") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.KeepContainersAlive();
  const Value node = NodesForMounts(t, 1).front();
  const std::string path = "/tmp/" + t.UniqueName("local");
  const auto create = [&](const Value& pod, int group) {
    t.MustCreate(kPods,
                 pod.With({"spec", "nodeName"}, NameOf(node)).With({"spec", "securityContext", "fsGroup"}, group));
  };
  const auto expect_group = [&](const char* name, const char* kind, const Value& source, const std::string& expected) {
    create(WithData(PodOf(name, {AtData("c", {"tell", "files", "/data/f"})}), kind, source), 2000);
    const std::string seen = TextSeenBy(t, name);
    t.Expect(seen.find(" owner 0:" + expected + " ") != std::string::npos,
             "pod " + std::string(name) + " finds the group " + expected + " in " + seen);
    // Afterwards, the volume is no longer mounted for it.
    t.MustDelete(kPods, name);
    t.EventuallyGone(kPods, name);
  };
  const Value host_path = Obj({{"path", path}, {"type", "DirectoryOrCreate"}});
  t.Cite("1d8db861e2 55e7090456");
  create(WithData(PodOf("writer", {AtData("c", {"write", "/data/f", "text"})}), "hostPath", host_path), 2000);
  AwaitPhase(t, "writer", "Succeeded");
  t.Cite("1d8db861e2 551498a37e 55e7090456");
  expect_group("host-path", "hostPath", host_path, "0");
  t.Cite("09b574ae82 1bc3cd81fe 1d8db861e2 551498a37e 5b0c83bace");
  ClaimOnNode(t, node, "local", path);
  const Value claim = Obj({{"claimName", "a"}});
  expect_group("read-only", "persistentVolumeClaim", claim.With("readOnly", true), "0");
  t.Cite("551498a37e");
  create(PodWithClaim("first", "a", {"sleep"}), 1000);
  t.Cite("28c8d8d183 551498a37e");
  AwaitPhase(t, "first", "Running");
  t.Cite("28c8d8d183 3b0b39e432 551498a37e");
  expect_group("second", "persistentVolumeClaim", claim, "1000");
}

}  // namespace kp::conformance
