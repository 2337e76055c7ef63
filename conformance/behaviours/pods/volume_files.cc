// The files of volumes that are made from objects and fields: their modes, what is in them, and how they change.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::kSecrets;
using client::PatchType;

namespace {

constexpr const char* kKinds[] = {"configMap", "secret", "downwardAPI"};
constexpr int kOwnerReads = 0400;

// The file "a" with "text" in it, as an object "text" and as a label of the pod.
void MakeTexts(Context& t) {
  t.MustCreate(kConfigMaps, ConfigMap("text", Obj({{"a", "text"}})));
  t.MustCreate(kSecrets, Named("text").With("stringData", Obj({{"a", "text"}})));
}
Value WithText(const Value& pod) { return WithLabels(pod, Obj({{"a", "text"}})); }

// An entry of `items` for the file.
Value ItemOf(std::string_view kind, std::string_view path) {
  const Value item = Obj({{"path", path}});
  const Value field = Obj({{"fieldPath", "metadata.labels['a']"}});
  return kind == "downwardAPI" ? item.With("fieldRef", field) : item.With("key", "a");
}

// What `kind` makes its files from: all of the object, or what `items` names.
Value FilesFrom(std::string_view kind, bool projected, const Value& items = Value()) {
  if (kind == "downwardAPI") return Obj({{"items", items.is_null() ? Arr({ItemOf(kind, "a")}) : items}});
  const Value source = Obj({{kind == "secret" && !projected ? "secretName" : "name", "text"}});
  return items.is_null() ? source : source.With("items", items);
}

// A volume of this kind, or a projected one with it as the only source.
Value VolumeOf(std::string_view kind, bool projected, const Value& source, const Value& default_mode) {
  Value volume = projected ? Obj({{"sources", Arr({Obj({{kind, source}})})}}) : source;
  if (!default_mode.is_null()) volume = volume.With("defaultMode", default_mode);
  return Obj({{projected ? "projected" : kind, volume}});
}

// A pod that looks once at its volumes, which lie at /0, /1 and so on.
Value Onlooker(const std::vector<Value>& volumes, const std::vector<std::string>& command) {
  std::vector<Value> named;
  std::vector<Value> mounts;
  for (size_t i = 0; i < volumes.size(); ++i) {
    const std::string number = std::to_string(i);
    named.push_back(volumes[i].With("name", "v" + number));
    mounts.push_back(Obj({{"name", "v" + number}, {"mountPath", "/" + number}}));
  }
  const Value container = Container("c", command).With("volumeMounts", Value::Array(std::move(mounts)));
  return WithText(WithPolicy(PodOf("p", {container}), "Never"))
      .With({"spec", "volumes"}, Value::Array(std::move(named)));
}

std::string Seen(Context& t, const Value& pod) {
  t.KeepContainersAlive();
  t.MustCreate(kPods, pod);
  const Value ended = AwaitPhase(t, "p", "Succeeded");
  return StatusOf(ended, "c")["state"]["terminated"]["message"].str();
}

void AwaitNewFiles(Context& t) {
  // See AwaitTheFiles in volumes.cc.
  t.EventuallyObject(
      kPods, "p", "its programs find what they wait for", [](const Value& pod) { return HasPhase(pod, "Succeeded"); },
      150s);
}

}  // namespace

BEHAVIOUR("pods/files/have-the-asked-modes") {
  t.LeaveAlone(PodAspect::kSecurity);
  MakeTexts(t);
  std::vector<Value> volumes;
  std::vector<std::string> command = {"tell", "files"};
  std::vector<std::string> expected;
  for (const char* kind : kKinds) {
    for (const bool projected : {false, true}) {
      const auto add = [&](const Value& source, const Value& default_mode, const char* path, const char* mode) {
        command.push_back("/" + std::to_string(volumes.size()) + "/..data/" + path);
        expected.push_back(command.back() + ": mode 100" + mode + " ");
        volumes.push_back(VolumeOf(kind, projected, source, default_mode));
      };
      add(FilesFrom(kind, projected), Value(), "a", "644");
      add(FilesFrom(kind, projected), kOwnerReads, "a", "400");
      const Value item = ItemOf(kind, "deep/a").With("mode", kOwnerReads);
      add(FilesFrom(kind, projected, Arr({item})), Value(), "deep/a", "400");
    }
  }
  t.Cite(
      "03e893a157 1808825525 2096dd22f2 40fe689460 45c79c085f 47d9ffadbd 4e552a35db 549318badb 6a7b49c75f 71a8592726 "
      "74dcdaca2e 8c529c4227 af2ead647b b0f9affb15 c881948eb7 dd606e3f26 ea2c89fb60 f0122dd59f fb67bea32d ff67eda249 "
      "ffb226bb32");
  const std::string seen = Seen(t, Onlooker(volumes, command));
  for (const std::string& file : expected) {
    const size_t at = seen.find(file);
    t.Expect(at != std::string::npos, file + "is part of: " + seen);
    t.ExpectEq(seen.substr(seen.find('\n', at) + 1, 5), "text\n", "the text of " + file);
  }
}

BEHAVIOUR("pods/files/in-scratch-volumes-keep-their-modes") {
  t.LeaveAlone(PodAspect::kSecurity);
  t.KeepContainersAlive();
  const Value mounts = Arr({Obj({{"name", "v"}, {"mountPath", "/v"}})});
  for (const char* medium : {"", "Memory"}) {
    for (const int user : {0, 1000}) {
      const std::string name = std::string(*medium == 0 ? "disk-" : "memory-") + std::to_string(user);
      std::vector<std::string> command = {"tell", "files", "/v"};
      std::vector<Value> writers;
      for (const char* mode : {"0644", "0666", "0777"}) {
        const std::string path = std::string("/v/") + mode;
        command.push_back(path);
        writers.push_back(
            Container("w" + std::string(mode), {"write", path, "text", mode}).With("volumeMounts", mounts));
      }
      const Value scratch = Obj({{"name", "v"}, {"emptyDir", Obj({{"medium", medium}})}});
      t.MustCreate(kPods, WithPolicy(PodOf(name, {Container("c", command).With("volumeMounts", mounts)}), "Never")
                              .With({"spec", "initContainers"}, Value::Array(std::move(writers)))
                              .With({"spec", "securityContext"}, Obj({{"runAsUser", user}}))
                              .With({"spec", "volumes"}, Arr({scratch})));
      const std::string seen = StatusOf(AwaitPhase(t, name, "Succeeded"), "c")["state"]["terminated"]["message"].str();
      // A kubelet leaves the sticky bit of a new tmpfs as it is. Source: setupDir in pkg/volume/emptydir/empty_dir.go.
      const bool is_sticky = *medium != 0 && seen.starts_with("/v: mode 41777 ");
      t.Expect(is_sticky || seen.starts_with("/v: mode 40777 "), name + ": everybody may write there: " + seen);
      for (const char* mode : {"0644", "0666", "0777"}) {
        const std::string file = std::string("/v/") + mode + ": mode 10" + mode + " ";
        const size_t at = seen.find(file);
        t.Expect(at != std::string::npos, name + ": " + file + "is part of: " + seen);
        t.ExpectEq(seen.substr(seen.find('\n', at) + 1, 5), "text\n", name + ": the text of " + file);
      }
    }
  }
  if (t.cluster().Has("simulated-runtime")) return;
  t.Step("the volume that is in memory");
  const Value memory = Obj({{"name", "v"}, {"emptyDir", Obj({{"medium", "Memory"}})}});
  const Value reader = Container("c", {"tell", "cat", "/proc/mounts"}).With("volumeMounts", mounts);
  t.MustCreate(kPods, WithPolicy(PodOf("p", {reader}), "Never").With({"spec", "volumes"}, Arr({memory})));
  const std::string all = StatusOf(AwaitPhase(t, "p", "Succeeded"), "c")["state"]["terminated"]["message"].str();
  t.Cite("44e54600d2 6469b6af7a");
  t.Expect(all.find(" /v tmpfs ") != std::string::npos, "it is a tmpfs: " + all);
}

BEHAVIOUR("pods/files/come-from-many-objects-at-once") {
  t.KeepContainersAlive();
  constexpr int kObjects = 50;
  std::vector<Value> volumes;
  std::vector<Value> mounts;
  for (int i = 0; i < kObjects; ++i) {
    const std::string name = "m" + std::to_string(i);
    t.MustCreate(kConfigMaps, ConfigMap(name, Obj({{"a", name}})));
    volumes.push_back(Obj({{"name", name}, {"configMap", Obj({{"name", name}})}}));
    mounts.push_back(Obj({{"name", name}, {"mountPath", "/" + name}}));
  }
  const Value container =
      Container("c", {"tell", "cat", "/m0/a", "/m49/a"}).With("volumeMounts", Value::Array(std::move(mounts)));
  const Value all = Value::Array(std::move(volumes));
  const std::string names[] = {"a", "b", "c", "d", "e"};
  for (const std::string& name : names) {
    t.MustCreate(kPods, WithPolicy(PodOf(name, {container}), "Never").With({"spec", "volumes"}, all));
  }
  t.Cite("7b23f43308 b3d8dee6d6");
  for (const std::string& name : names) {
    const Value ended = AwaitPhase(t, name, "Succeeded");
    t.ExpectEq(StatusOf(ended, "c")["state"]["terminated"]["message"], "m0\nm49\n", "two of its files");
  }
}

BEHAVIOUR("pods/files/are-for-other-users-too") {
  MakeTexts(t);
  t.Step("a Secret of the same name in another namespace");
  const std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  t.Must(t.CreateAt({kSecrets, other, "", ""}, Named("text").With("stringData", Obj({{"a", "other"}}))), "create it");
  std::vector<Value> volumes;
  std::vector<std::string> command = {"tell", "cat"};
  std::string expected;
  for (const char* kind : kKinds) {
    for (const bool projected : {false, true}) {
      for (const Value& mode : {Value(), Value(0440)}) {
        command.push_back("/" + std::to_string(volumes.size()) + "/b");
        volumes.push_back(VolumeOf(kind, projected, FilesFrom(kind, projected, Arr({ItemOf(kind, "b")})), mode));
        expected += "text\n";
      }
    }
  }
  const Value user = Obj({{"runAsUser", 1000}, {"fsGroup", 1001}});
  t.Cite("8461168034 8e486accdb c6643a342a");
  t.ExpectEq(Seen(t, Onlooker(volumes, command).With({"spec", "securityContext"}, user)), expected, "what it reads");
}

BEHAVIOUR("pods/files/tell-names-and-resources") {
  t.LeaveAlone(PodAspect::kResources);
  t.Cite("45ee10677b");
  t.MustCreate(kConfigMaps, ConfigMap("text", Obj({{"a", "map"}})).With("binaryData", Obj({{"b", "Ynl0ZXM="}})));
  t.EndCitation();
  t.MustCreate(kSecrets, Named("text").With("stringData", Obj({{"s", "secret"}})));
  std::vector<Value> items = {Obj({{"path", "name"}, {"fieldRef", Obj({{"fieldPath", "metadata.name"}})}})};
  std::vector<std::string> paths = {"name"};
  for (const char* container : {"c", "free"}) {
    for (const char* resource : {"limits.cpu", "limits.memory", "requests.cpu", "requests.memory"}) {
      const std::string path = container + std::string(".") + resource;
      const char* unit = std::string_view(resource).ends_with("cpu") ? "1m" : "1Mi";
      const Value reference = Obj({{"containerName", container}, {"resource", resource}, {"divisor", unit}});
      items.push_back(Obj({{"path", path}, {"resourceFieldRef", reference}}));
      if (container[0] == 'c' || resource[0] == 'l') paths.push_back(path);
    }
  }
  const Value fields = Obj({{"items", Value::Array(std::move(items))}});
  const Value all = Obj({{"sources", Arr({Obj({{"downwardAPI", fields}}), Obj({{"configMap", Obj({{"name", "text"}})}}),
                                          Obj({{"secret", Obj({{"name", "text"}})}})})}});
  std::vector<std::string> command = {"tell", "cat", "/1/a", "/1/b", "/1/s"};
  for (const char* volume : {"/0/", "/1/"}) {
    for (const std::string& path : paths) command.push_back(volume + path);
  }
  Value pod = Onlooker({Obj({{"downwardAPI", fields}}), Obj({{"projected", all}})}, command);
  const Value resources = Obj({{"limits", Obj({{"cpu", "200m"}, {"memory", "48Mi"}})},
                               {"requests", Obj({{"cpu", "100m"}, {"memory", "24Mi"}})}});
  pod = pod.With({"spec", "containers"},
                 Arr({pod["spec"]["containers"][0].With("resources", resources), Container("free", {"exit", "0"})}));
  t.Cite(
      "3ea9d177d0 444c1721c4 463b5d802a 46de208539 6741515154 83fd64c2d4 8da09a03a7 943cad7705 9c19d64880 b80f0f0479 "
      "cd45936a49 d230cefa02");
  const std::string seen = Seen(t, pod);
  const Value node = t.MustGet(client::kNodes, t.MustGet(kPods, "p")["spec"]["nodeName"].str());
  const auto amount = [&](const char* name) { return api::Quantity::OrZero(node["status"]["allocatable"][name]); };
  constexpr int64_t kMebi = 1 << 20;
  const std::string fields_seen = "p\n200\n48\n100\n24\n" + std::to_string(amount("cpu").MilliValue()) + "\n" +
                                  std::to_string((amount("memory").Value() + kMebi - 1) / kMebi) + "\n";
  t.Cite(
      "08f242ae56 3ea9d177d0 444c1721c4 45ee10677b 463b5d802a 46de208539 5e351208a6 6741515154 79721c2510 83fd64c2d4 "
      "8c9abc2511 8da09a03a7 943cad7705 9c19d64880 b194d977e9 b80f0f0479 cd45936a49 cf125a543b d1d591fd77 d230cefa02 "
      "fc8524ba48");
  t.ExpectEq(seen, "map\nbytes\nsecret\n" + fields_seen + fields_seen, "what the files say");
}

BEHAVIOUR("pods/files/follow-optional-sources") {
  t.KeepContainersAlive();
  for (const char* name : {"gone", "kept"}) {
    t.MustCreate(kConfigMaps, ConfigMap(name, Obj({{"a", "old"}})));
    t.MustCreate(kSecrets, Named(name).With("stringData", Obj({{"a", "old"}})));
  }
  std::vector<Value> volumes;
  std::vector<Value> containers;
  for (const char* kind : {"configMap", "secret"}) {
    for (const bool projected : {false, true}) {
      for (const std::string name : {"gone", "kept", "late"}) {
        const Value source =
            Obj({{std::string_view(kind) == "secret" && !projected ? "secretName" : "name", name}, {"optional", true}});
        const std::string number = std::to_string(volumes.size());
        volumes.push_back(VolumeOf(kind, projected, source, Value()).With("name", "v" + number));
        const std::vector<std::string> command = name == "gone" ? std::vector<std::string>{"changed", "/v/a"}
                                                                : std::vector<std::string>{"await", "/v/a", "new"};
        const Value mount = Obj({{"name", "v" + number}, {"mountPath", "/v"}});
        containers.push_back(Container("c" + number, command).With("volumeMounts", Arr({mount})));
      }
    }
  }
  const Value pod = WithPolicy(PodOf("p", {}), "Never").With({"spec", "volumes"}, Value::Array(std::move(volumes)));
  t.Cite("0a2e0ae48f 56d3457e3e");
  t.MustCreate(kPods, pod.With({"spec", "containers"}, Value::Array(std::move(containers))));
  AwaitPhase(t, "p", "Running");
  t.EndCitation();
  t.Step("delete, change and create the objects");
  t.MustDelete(kConfigMaps, "gone");
  t.MustDelete(kSecrets, "gone");
  const Value text = Obj({{"a", "new"}});
  t.MustPatch(kConfigMaps, "kept", PatchType::kMerge, Obj({{"data", text}}));
  t.MustPatch(kSecrets, "kept", PatchType::kMerge, Obj({{"stringData", text}}));
  t.MustCreate(kConfigMaps, ConfigMap("late", text));
  t.MustCreate(kSecrets, Named("late").With("stringData", text));
  t.Cite("1a8b891ca8 1d869d83c2");
  AwaitNewFiles(t);
}

BEHAVIOUR("pods/files/follow-labels-and-annotations") {
  t.KeepContainersAlive();
  std::vector<Value> items;
  for (const char* map : {"labels", "annotations"}) {
    const Value field = Obj({{"fieldPath", std::string("metadata.") + map + "['a']"}});
    items.push_back(Obj({{"path", map}, {"fieldRef", field}}));
  }
  const Value fields = Obj({{"items", Value::Array(std::move(items))}});
  std::vector<Value> containers;
  std::vector<Value> volumes;
  for (const bool projected : {false, true}) {
    const std::string number = projected ? "1" : "0";
    volumes.push_back(VolumeOf("downwardAPI", projected, fields, Value()).With("name", "v" + number));
    const Value mount = Obj({{"name", "v" + number}, {"mountPath", "/v"}});
    containers.push_back(Container("c" + number, {"await", "/v/annotations", "new", "/v/labels", "new"})
                             .With("volumeMounts", Arr({mount})));
  }
  const auto noted = [](const char* text) {
    return Obj({{"metadata", Obj({{"labels", Obj({{"a", text}})}, {"annotations", Obj({{"a", text}})}})}});
  };
  const Value pod = WithPolicy(PodOf("p", {}), "Never").With({"spec", "volumes"}, Value::Array(std::move(volumes)));
  t.MustCreate(kPods, WithLabels(pod, Obj({{"a", "old"}}))
                          .With({"metadata", "annotations"}, Obj({{"a", "old"}}))
                          .With({"spec", "containers"}, Value::Array(std::move(containers))));
  AwaitPhase(t, "p", "Running");
  t.MustPatch(kPods, "p", PatchType::kMerge, noted("new"));
  AwaitNewFiles(t);
}

BEHAVIOUR("pods/files/can-be-mounted-alone") {
  MakeTexts(t);
  std::vector<Value> volumes;
  std::vector<Value> mounts;
  std::vector<std::string> command = {"tell", "cat"};
  std::string expected;
  for (const char* kind : kKinds) {
    for (const bool projected : {false, true}) {
      const std::string number = std::to_string(volumes.size());
      volumes.push_back(VolumeOf(kind, projected, FilesFrom(kind, projected), Value()).With("name", "v" + number));
      // The first one takes the place of a file that is there already.
      command.push_back(number == "0" ? "/etc/hosts" : "/alone" + number);
      mounts.push_back(Obj({{"name", "v" + number}, {"mountPath", command.back()}, {"subPath", "a"}}));
      expected += "text\n";
    }
  }
  const Value container = Container("c", command).With("volumeMounts", Value::Array(std::move(mounts)));
  t.Cite("29c2ecb5e1 989b803a99");
  t.ExpectEq(Seen(t, WithText(WithPolicy(PodOf("p", {container}), "Never"))
                         .With({"spec", "volumes"}, Value::Array(std::move(volumes)))),
             expected, "what the files say");
}

}  // namespace kp::conformance
