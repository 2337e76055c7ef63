// Volumes that live with a pod: what its containers share, and how their files follow the objects behind them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::PatchType;

namespace {

using Command = std::vector<std::string>;

Value MountOf(std::string_view volume, std::string_view path) { return Obj({{"name", volume}, {"mountPath", path}}); }

// `args` run with the volume "v" at /v.
Value Mounting(std::string_view container, const Command& args) {
  return Container(container, args).With("volumeMounts", Arr({MountOf("v", "/v")}));
}

Value WithVolume(const Value& pod, std::string_view kind, const Value& source) {
  return pod.With({"spec", "volumes"}, Arr({Obj({{"name", "v"}, {kind, source}})}));
}

// Runs once.
Value Once(const Value& container) { return WithPolicy(PodOf("p", {container}), "Never"); }

Value After(const Value& pod, const Value& init_container) {
  return pod.With({"spec", "initContainers"}, Arr({init_container}));
}

// Kubelets look after a minute and a half at the latest, at what may be a minute old. Sources: SyncFrequency of
// KubeletConfiguration, and managePodLoop's jitter in pkg/kubelet/pod_workers.go.
void AwaitTheFiles(Context& t) {
  t.EventuallyObject(
      kPods, "p", "the program finds the new text", [](const Value& pod) { return HasPhase(pod, "Succeeded"); }, 150s);
}

void AwaitMountFailure(Context& t, const Value& pod, std::string_view text) {
  t.Eventually("a FailedMount event has the reason", [&] {
    for (const Value& event : EventsAbout(t, pod, "FailedMount")) {
      if (t.Says(event["message"].AsString(), text)) return true;
    }
    return false;
  });
  // The event may come before the pod's first status.
  const Value waiting =
      t.EventuallyObject(kPods, "p", "it has a status", [](const Value& now) { return !StatusOf(now, "c").is_null(); });
  // Admission may have added a native sidecar.
  const char* reason = waiting["spec"]["initContainers"].empty() ? "ContainerCreating" : "PodInitializing";
  t.ExpectEq(StatusOf(waiting, "c")["state"]["waiting"]["reason"], reason, "meanwhile");
}

// Kubelets measure the volumes of a new pod within a minute; where that comes before its program has written, they do
// so again up to two minutes later. Source: StartOnce in pkg/kubelet/server/stats/volume_stat_calculator.go.
void AwaitEvictionForStorage(Context& t, const std::string& name, std::string_view message) {
  const auto has_ended = [](const Value& now) { return HasPhase(now, "Failed") || HasPhase(now, "Succeeded"); };
  const Value ended = t.EventuallyObject(kPods, name, "the pod has ended", has_ended, 180s);
  // If its containers exit with 0 in time, only the event shows the eviction. Source: kubernetes issue 120182.
  if (HasPhase(ended, "Succeeded")) return AwaitEvent(t, ended, "Evicted", message);
  t.ExpectEq(ended["status"]["reason"], "Evicted", "status.reason");
  t.ExpectSays(ended["status"]["message"].AsString(), message);
}

}  // namespace

BEHAVIOUR("pods/volumes/are-shared-by-all-containers") {
  t.KeepContainersAlive();
  for (const Value& source : {Value::EmptyObject(), Obj({{"medium", "Memory"}})}) {
    t.Step("an emptyDir " + api::ToJson(source));
    const Value reader = Mounting("c", {"tell", "cat", "/v/f"});
    t.MustCreate(kPods, WithVolume(After(Once(reader), Mounting("i", {"write", "/v/f", "text"})), "emptyDir", source));
    t.Cite("23eb403f45 4b356f8d77 6a3516707a 704b2e644b 80a55cb821 a89e58ef39 b7b4acadcc baa9b00980");
    t.ExpectEq(StatusOf(AwaitPhase(t, "p", "Succeeded"), "c")["state"]["terminated"]["message"], "text\n", "the file");
    t.EndCitation();
    t.MustDelete(kPods, "p");
    t.EventuallyGone(kPods, "p");
  }
}

BEHAVIOUR("pods/volumes/outlive-a-crashed-container") {
  t.KeepContainersAlive();
  const Value pod = WithPolicy(PodOf("p", {Mounting("c", {"mark", "/v/f"})}), "OnFailure");
  t.MustCreate(kPods, WithVolume(pod, "emptyDir", Value::EmptyObject()));
  t.Cite("314e77fac3 7cb106ce6a a50bce7445");
  t.ExpectEq(RestartsOf(AwaitPhase(t, "p", "Succeeded"), "c"), 1, "restarts until the file of the first run was found");
}

BEHAVIOUR("pods/volumes/refuse-writes-when-read-only") {
  t.KeepContainersAlive();
  const Value mount = MountOf("v", "/v").With("readOnly", true);
  const Value writer = Container("c", {"write", "/v/f", "text"}).With("volumeMounts", Arr({mount}));
  t.MustCreate(kPods, WithVolume(Once(writer), "emptyDir", Value::EmptyObject()));
  t.Cite("2ffc192e94 4b356f8d77");
  AwaitPhase(t, "p", "Failed");
}

BEHAVIOUR("pods/volumes/show-a-part") {
  t.KeepContainersAlive();
  const Value name = Obj({{"name", "NAME"}, {"valueFrom", Obj({{"fieldRef", Obj({{"fieldPath", "metadata.name"}})}})}});
  const Value fixed = MountOf("v", "/one").With("subPath", "p");
  const Value expanded = MountOf("v", "/two").With("subPathExpr", "$(NAME)");
  const Value reader = Container("c", {"tell", "cat", "/one/f", "/two/f"})
                           .With("env", Arr({name}))
                           .With("volumeMounts", Arr({fixed, expanded}));
  const Value whole = MountOf("v", "/v/p").With("subPath", "p");
  const Value writer = Container("i", {"write", "/v/p/f", "text"}).With("volumeMounts", Arr({whole}));
  t.MustCreate(kPods, WithVolume(After(Once(reader), writer), "emptyDir", Value::EmptyObject()));
  t.Cite("1025cb455a 3d796b7e5a 704b2e644b d397cdecc2");
  t.ExpectEq(StatusOf(AwaitPhase(t, "p", "Succeeded"), "c")["state"]["terminated"]["message"], "text\ntext\n",
             "the file, by a fixed path and by one with a variable");
}

BEHAVIOUR("pods/volumes/show-an-image") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.KeepContainersAlive();
  const Value reader = Mounting("c", {"tell", "cat", "/v/etc/passwd"});
  const Value image = Obj({{"reference", reader["image"]}, {"pullPolicy", "IfNotPresent"}});
  t.MustCreate(kPods, WithVolume(Once(reader), "image", image));
  t.Cite("79043d3a2e def00e5f67");
  const Value ended = StatusOf(AwaitPhase(t, "p", "Succeeded"), "c")["state"]["terminated"];
  t.Expect(ended["message"].AsString().starts_with("root:"), "the program finds a file of the image");
  t.EndCitation();
  t.MustDelete(kPods, "p");
  t.EventuallyGone(kPods, "p");
  t.Step("write there");
  t.Cite("5cde387ac0 79043d3a2e");
  t.MustCreate(kPods, WithVolume(Once(Mounting("c", {"write", "/v/f", "text"})), "image", image));
  AwaitPhase(t, "p", "Failed");
}

BEHAVIOUR("pods/volumes/wait-for-their-image") {
  t.KeepContainersAlive();
  const Value image = Obj({{"reference", "kubeproof.test/missing:1"}, {"pullPolicy", "IfNotPresent"}});
  t.MustCreate(kPods, WithVolume(Once(Mounting("c", {"sleep"})), "image", image));
  t.Cite("1772ce056c 1a97947a2b 2cc9478b50 56a942f6f3");
  t.EventuallyObject(kPods, "p", "the container waits for the image", [](const Value& pod) {
    const std::string_view reason = StatusOf(pod, "c")["state"]["waiting"]["reason"].AsString();
    return reason == "ErrImagePull" || reason == "ImagePullBackOff";
  });
}

BEHAVIOUR("pods/volumes/have-no-parts-outside") {
  for (const char* part : {"../p", "a/../../p"}) {
    const Value reader = Container("c").With("volumeMounts", Arr({MountOf("v", "/v").With("subPath", part)}));
    const auto refused =
        t.MustFail(t.Create(kPods, WithVolume(Once(reader), "emptyDir", Value::EmptyObject())), 422, "Invalid");
    t.Expect(NamesField(refused, "spec.containers[0].volumeMounts.subPath"), "the error names the field");
  }
}

BEHAVIOUR("pods/volumes/wait-for-a-part-inside") {
  t.KeepContainersAlive();
  const Value field = Obj({{"fieldRef", Obj({{"fieldPath", "metadata.annotations['part']"}})}});
  const Value mount = MountOf("v", "/v").With("subPathExpr", "$(PART)");
  const Value container = Container("c", {"write", "/v/f", "text"})
                              .With("env", Arr({Obj({{"name", "PART"}, {"valueFrom", field}})}))
                              .With("volumeMounts", Arr({mount}));
  const std::pair<const char*, const char*> parts[] = {{"above", ".."}, {"absolute", "/tmp"}, {"none", ""}};
  for (const auto& [name, part] : parts) {
    const Value pod = WithVolume(Once(container), "emptyDir", Value::EmptyObject());
    t.MustCreate(kPods, pod.With({"metadata", "name"}, name).With({"metadata", "annotations"}, Obj({{"part", part}})));
  }
  for (const auto& [name, part] : parts) {
    t.EventuallyObject(kPods, name, "it does not start", [](const Value& pod) {
      return StatusOf(pod, "c")["state"]["waiting"]["reason"].AsString() == "CreateContainerConfigError";
    });
    t.MustPatch(kPods, name, PatchType::kMerge, Obj({{"metadata", Obj({{"annotations", Obj({{"part", "inside"}})}})}}));
  }
  for (const auto& [name, part] : parts) AwaitPhase(t, name, "Succeeded");
}

BEHAVIOUR("pods/volumes/are-devices-by-claims-alone") {
  const Value device = Obj({{"name", "v"}, {"devicePath", "/dev/disk"}});
  const Value pod = Once(Container("c").With("volumeDevices", Arr({device})));
  const auto refused = t.MustFail(t.Create(kPods, WithVolume(pod, "emptyDir", Value::EmptyObject())), 422, "Invalid",
                                  "can only use volume source type of PersistentVolumeClaim or Ephemeral");
  t.Expect(NamesField(refused, "spec.containers[0].volumeDevices[0].name"), "the error names the field");
}

BEHAVIOUR("pods/volumes/follow-their-config-map") {
  t.KeepContainersAlive();
  t.MustCreate(kConfigMaps, ConfigMap("settings", Obj({{"a", "old"}, {"b", "old"}})));
  const std::vector<std::string> command = {"await", "/v/a", "new", "/v/b", "new"};
  const Value settings = Obj({{"name", "settings"}});
  const Value projected = Obj({{"sources", Arr({Obj({{"configMap", settings}})})}});
  const Value pod = WithPolicy(
      PodOf("p", {Mounting("c", command), Container("d", command).With("volumeMounts", Arr({MountOf("w", "/v")}))}),
      "Never");
  const Value volumes =
      Arr({Obj({{"name", "v"}, {"configMap", settings}}), Obj({{"name", "w"}, {"projected", projected}})});
  t.MustCreate(kPods, pod.With({"spec", "volumes"}, volumes));
  AwaitPhase(t, "p", "Running");
  t.Step("change both entries");
  t.Cite("39cea97ef1 73da0fa5e7");
  t.MustPatch(kConfigMaps, "settings", PatchType::kMerge, Obj({{"data", Obj({{"a", "new"}, {"b", "new"}})}}));
  AwaitTheFiles(t);
}

BEHAVIOUR("pods/volumes/keep-what-is-immutable") {
  t.KeepContainersAlive();
  const auto with = [](std::string_view text) {
    return ConfigMap("settings", Obj({{"a", text}})).With("immutable", true);
  };
  const auto reader = [](const Value& pod) { return WithVolume(pod, "configMap", Obj({{"name", "settings"}})); };
  t.MustCreate(kConfigMaps, with("old"));
  t.MustCreate(kPods, reader(Once(Mounting("c", {"await", "/v/a", "new"}))));
  AwaitPhase(t, "p", "Running");
  t.Step("replace the ConfigMap by another one with its name");
  t.MustDelete(kConfigMaps, "settings");
  t.MustCreate(kConfigMaps, with("new"));
  KeepsPhase(t, "p", "Running");
  // Not by force: a kubelet keeps its copy of an immutable object for as long as any of its pods refers to it.
  t.MustDelete(kPods, "p", {.grace_period_seconds = 1});
  t.EventuallyGone(kPods, "p");
  t.MustCreate(kPods, reader(Once(Mounting("c", {"await", "/v/a", "new"}))));
  AwaitTheFiles(t);
}

BEHAVIOUR("pods/volumes/follow-the-pods-labels") {
  t.KeepContainersAlive();
  const Value field = Obj({{"path", "app"}, {"fieldRef", Obj({{"fieldPath", "metadata.labels['app']"}})}});
  const Value reader = Mounting("c", {"await", "/v/app", "new"});
  const Value pod = WithVolume(Once(reader), "downwardAPI", Obj({{"items", Arr({field})}}));
  t.MustCreate(kPods, WithLabels(pod, Obj({{"app", "old"}})));
  AwaitPhase(t, "p", "Running");
  t.MustPatch(kPods, "p", PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"app", "new"}})}})}}));
  t.Cite("5e4652a107");
  AwaitTheFiles(t);
}

BEHAVIOUR("pods/volumes/renew-tokens") {
  t.KeepContainersAlive();
  const Value token = Obj({{"path", "token"}, {"expirationSeconds", 600}});
  const Value source = Obj({{"sources", Arr({Obj({{"serviceAccountToken", token}})})}});
  t.MustCreate(kPods, WithVolume(Once(Mounting("c", {"changed", "/v/token"})), "projected", source));
  t.Cite("4a1b9c4e2d 4bd922d40e a206acfe61 c22e8d5424");
  AwaitPhase(t, "p", "Running");
  t.Cite("4a1b9c4e2d 4bd922d40e a206acfe61 aded3a16ed c22e8d5424");
  t.EventuallyObject(
      kPods, "p", "the file has another token before the first expires",
      [](const Value& pod) { return HasPhase(pod, "Succeeded"); }, 600s);
}

BEHAVIOUR("pods/volumes/evict-a-pod-that-exceeds-its-limit") {
  t.KeepContainersAlive();
  const Value writer = Mounting("i", {"write", "/v/f", "more than ten bytes"});
  const Value pod = After(PodOf("p", {Mounting("c", {"sleep"})}), writer);
  t.MustCreate(kPods, WithVolume(pod, "emptyDir", Obj({{"sizeLimit", "10"}})));
  t.Cite("02574051b7 147564685f 47b9e82bca");
  AwaitEvictionForStorage(t, "p", "Usage of EmptyDir volume \"v\" exceeds the limit \"10\". ");
}

BEHAVIOUR("pods/resources/storage-has-a-limit") {
  t.LeaveAlone(PodAspect::kSecurity);
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  t.KeepContainersAlive();
  const auto limited = [](std::string_view name, const char* limit, const Command& args) {
    return Container(name, args).With("resources", Obj({{"limits", Obj({{"ephemeral-storage", limit}})}}));
  };
  const Value writer = limited("writer", "64Ki", {"hold", "/written", std::string(100'000, 'x')});
  t.MustCreate(kPods, PodOf("all", {writer}));
  t.MustCreate(kPods, PodOf("one", {writer, limited("idle", "1Gi", {"sleep"})}));
  t.Cite("6e71b11d85 8febf8c857 bde79fc902");
  AwaitEvictionForStorage(t, "all", "Pod ephemeral local storage usage exceeds the total limit of containers 64Ki. ");
  AwaitEvictionForStorage(t, "one", "Container writer exceeded its local ephemeral storage limit \"64Ki\". ");
}

BEHAVIOUR("pods/volumes/wait-for-what-they-are-made-from") {
  t.KeepContainersAlive();
  const Value reader = Mounting("c", {"tell", "cat", "/v/a"});
  const Value pod = t.MustCreate(kPods, WithVolume(Once(reader), "configMap", Obj({{"name", "late"}})));
  t.Cite("9a4f9e146e");
  AwaitMountFailure(t, pod, "configmap \"late\" not found");
  t.EndCitation();
  t.MustCreate(kConfigMaps, ConfigMap("late", Obj({{"a", "here"}})));
  AwaitPhase(t, "p", "Succeeded");
}

BEHAVIOUR("pods/volumes/are-tried-again-soon") {
  t.KeepContainersAlive();
  t.Once([&] {
    const Value reader = Mounting("c", {"tell", "cat", "/v/a"});
    const Time began = t.cluster().env().Now();
    const Value pod = t.MustCreate(kPods, WithVolume(Once(reader), "configMap", Obj({{"name", "late"}})));
    AwaitMountFailure(t, pod, "configmap \"late\" not found");
    t.MustCreate(kConfigMaps, ConfigMap("late", Obj({{"a", "here"}})));
    // The back-off doubles, so the next attempt can be as far away as the first one.
    t.EventuallyObject(
        kPods, "p", "the container has started",
        [](const Value& p) {
          return StatusOf(p, "c")["state"].Has("running") || StatusOf(p, "c")["state"].Has("terminated");
        },
        5s + (t.cluster().env().Now() - began));
    AwaitPhase(t, "p", "Succeeded");
  });
}

BEHAVIOUR("pods/volumes/check-the-type-of-host-paths") {
  t.KeepContainersAlive();
  const Value source = Obj({{"path", "/kubeproof/none"}, {"type", "Directory"}});
  const Value pod = t.MustCreate(kPods, WithVolume(Once(Mounting("c", {"true"})), "hostPath", source));
  t.Cite("202c0258b2 db78d9f409");
  AwaitMountFailure(t, pod, "/kubeproof/none is not a directory");
}

BEHAVIOUR("pods/volumes/may-be-of-a-driver") {
  const Value volumes = Arr(
      {Obj({{"name", "a"}, {"csi", Obj({{"driver", "none.example.com"}})}}),
       Obj({{"name", "b"}, {"csi", Obj({{"driver", "none.example.com"}, {"fsType", "ext4"}, {"readOnly", true}})}})});
  const Value mounts =
      Arr({Obj({{"name", "a"}, {"mountPath", "/mnt/a"}}), Obj({{"name", "b"}, {"mountPath", "/mnt/b"}})});
  const Value idle = IdlePod("p");
  const Value container = idle["spec"]["containers"][0].With("volumeMounts", mounts);
  const Value pod = idle.With({"spec", "containers"}, Arr({container})).With({"spec", "volumes"}, volumes);
  const auto drivers = [](const Value& object) {
    std::vector<Value> found;
    for (const Value& volume : object["spec"]["volumes"].items()) {
      if (volume.Has("csi")) found.push_back(volume["csi"]);
    }
    return Value::Array(std::move(found));
  };
  const Value wanted = Arr({volumes[0]["csi"], volumes[1]["csi"]});
  const Value made = t.MustCreate(kPods, pod);
  t.ExpectEq(drivers(made), wanted, "the volumes of the new pod");
  t.Once([&] { t.ExpectError(t.Create(kPods, pod), 409, "AlreadyExists"); });
  t.ExpectEq(UidOf(t.MustGet(kPods, "p")), UidOf(made), "whom reading finds");
  const std::vector<Value> listed = t.MustList(kPods);
  t.ExpectEq(listed.size(), size_t{1}, "pods in the list");
  t.ExpectEq(drivers(listed[0]), wanted, "the volumes in the list");
  const Value note = Obj({{"metadata", Obj({{"annotations", Obj({{"a", "b"}})}})}});
  t.ExpectEq(drivers(t.MustPatch(kPods, "p", client::PatchType::kMerge, note)), wanted, "the volumes after a patch");
  t.MustDelete(kPods, "p");
  t.EventuallyGone(kPods, "p");
}

}  // namespace kp::conformance
