// What the programs of a pod find: variables and files. Each program tells it by its last words
// (terminationMessagePath), which the pod's status shows.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::kSecrets;

namespace {

Value Variable(std::string_view name, const Value& value) { return Obj({{"name", name}, {"value", value}}); }

Value VariableFrom(std::string_view name, std::string_view kind, const Value& reference) {
  return Obj({{"name", name}, {"valueFrom", Obj({{kind, reference}})}});
}

// Runs once; `container` has what the program is about to look at.
Value Teller(const std::vector<std::string>& command, const Value& container, const Value& volumes = Value()) {
  std::vector<std::string> args = {"tell"};
  args.insert(args.end(), command.begin(), command.end());
  Value teller = Container("c", args);
  for (const api::Member& member : container.members()) teller = teller.With(member.key.text(), member.value);
  const Value pod = WithPolicy(PodOf("teller", {teller}), "Never");
  return volumes.is_null() ? pod : pod.With({"spec", "volumes"}, volumes);
}

std::string LastWords(Context& t, std::string_view pod) {
  return StatusOf(AwaitPhase(t, pod, "Succeeded"), "c")["state"]["terminated"]["message"].str();
}

void ExpectTold(Context& t, const Value& teller, std::string_view text) {
  t.KeepContainersAlive();
  t.MustCreate(kPods, teller);
  t.ExpectEq(LastWords(t, "teller"), text, "the program's output");
}

Value Volume(std::string_view kind, const Value& source) { return Arr({Obj({{"name", "v"}, {kind, source}})}); }

Value MountedAt(std::string_view path) {
  return Obj({{"volumeMounts", Arr({Obj({{"name", "v"}, {"mountPath", path}})})}});
}

}  // namespace

BEHAVIOUR("pods/security/what-must-not-be-root-waits") {
  t.KeepContainersAlive();
  const Value strict = Obj({{"runAsNonRoot", true}, {"runAsUser", 0}});
  t.MustCreate(kPods, PodOf("p", {Container("c").With("securityContext", strict)}));
  const auto waits = [](const Value& pod) {
    return StatusOf(pod, "c")["state"]["waiting"]["reason"].AsString() == "CreateContainerConfigError";
  };
  t.Cite("73bae916aa e5b1f94357");
  t.EventuallyObject(kPods, "p", "it waits with CreateContainerConfigError", waits);
  t.ExpectEq(RestartsOf(t.MustGet(kPods, "p"), "c"), int64_t{0}, "restarts of a container that never ran");
}

BEHAVIOUR("pods/environment/variables-refer-to-earlier-ones") {
  const Value variables = Arr({Variable("A", "one"), Variable("B", "$(A) $$(A) $(C)"), Variable("C", "late")});
  t.Cite(
      "02e200db28 0d5ecf6e3d 0df937064a 2fa7ab1786 555ff9b60e 7957300b21 7c8da7114c 8a16c559a2 942b430282 ce055b5a95 "
      "dbf8d9e93e fc9d129b63");
  ExpectTold(t, Teller({"env", "B"}, Obj({{"env", variables}})), "one $(A) $(C)\n");
}

BEHAVIOUR("pods/environment/from-config-maps-and-secrets") {
  t.MustCreate(kConfigMaps, ConfigMap("settings", Obj({{"COLOUR", "blue"}, {"SIZE", "small"}})));
  t.MustCreate(kSecrets, Named("login").With("stringData", Obj({{"password", "open sesame"}})));
  const Value all = Obj({{"prefix", "MY_"}, {"configMapRef", Obj({{"name", "settings"}})}});
  const Value one = VariableFrom("PASSWORD", "secretKeyRef", Obj({{"name", "login"}, {"key", "password"}}));
  t.Cite(
      "1150146901 387940e568 3d6f96b1c2 3d81cb6cb9 4146e4bfdf 5e7446882e 971ddcb01a abb29ed33a beb9d1ac36 f921a9745a");
  ExpectTold(t,
             Teller({"env", "MY_COLOUR", "MY_SIZE", "PASSWORD"}, Obj({{"envFrom", Arr({all})}, {"env", Arr({one})}})),
             "blue\nsmall\nopen sesame\n");
}

BEHAVIOUR("pods/environment/from-a-file-of-an-init-container") {
  t.KeepContainersAlive();
  const Value mounts = Arr({Obj({{"name", "v"}, {"mountPath", "/v"}})});
  const Value writer = Container("i", {"write", "/v/f", "# made\nA='one two'\n"}).With("volumeMounts", mounts);
  const Value reference = Obj({{"volumeName", "v"}, {"path", "f"}, {"key", "A"}});
  const Value pod = Teller({"env", "X"}, Obj({{"env", Arr({VariableFrom("X", "fileKeyRef", reference)})}}));
  t.Cite("0ae12fa851 1af61fcd79 810854c28a aa51a39322 d13df34127 e0fb78f189 ec513b8ee9 f59565fd16");
  ExpectTold(t,
             pod.With({"spec", "initContainers"}, Arr({writer}))
                 .With({"spec", "volumes"}, Arr({Obj({{"name", "v"}, {"emptyDir", Value::EmptyObject()}})})),
             "one two\n");
}

BEHAVIOUR("pods/environment/waits-for-what-it-refers-to") {
  t.KeepContainersAlive();
  const Value reference = Obj({{"name", "late"}, {"key", "K"}});
  t.MustCreate(kPods, Teller({"env", "K"}, Obj({{"env", Arr({VariableFrom("K", "configMapKeyRef", reference)})}})));
  const auto waits = [](const Value& pod) {
    return StatusOf(pod, "c")["state"]["waiting"]["reason"].AsString() == "CreateContainerConfigError";
  };
  t.Cite("9a4f9e146e");
  t.EventuallyObject(kPods, "teller", "its container waits with CreateContainerConfigError", waits);
  t.EndCitation();
  t.Step("create what it waits for");
  t.MustCreate(kConfigMaps, ConfigMap("late", Obj({{"K", "here"}})));
  t.ExpectEq(LastWords(t, "teller"), "here\n", "the program's output");
}

BEHAVIOUR("pods/environment/optional-references-may-be-absent") {
  const Value reference = Obj({{"name", "none"}, {"key", "K"}, {"optional", true}});
  const Value variables = Arr({VariableFrom("K", "secretKeyRef", reference), Variable("A", "$(K)")});
  t.Cite("942b430282");
  ExpectTold(t, Teller({"env", "A"}, Obj({{"env", variables}})), "$(K)\n");
}

BEHAVIOUR("pods/environment/shows-fields-and-resources") {
  const Value variables =
      Arr({VariableFrom("NAME", "fieldRef", Obj({{"fieldPath", "metadata.name"}})),
           VariableFrom("APP", "fieldRef", Obj({{"fieldPath", "metadata.labels['app']"}})),
           VariableFrom("CPU", "resourceFieldRef", Obj({{"resource", "limits.cpu"}})),
           VariableFrom("MEMORY", "resourceFieldRef", Obj({{"resource", "limits.memory"}, {"divisor", "1Mi"}}))});
  const Value limits = Obj({{"limits", Obj({{"cpu", "100m"}, {"memory", "24Mi"}})}});
  const Value pod = Teller({"env", "NAME", "APP", "CPU", "MEMORY"}, Obj({{"env", variables}, {"resources", limits}}));
  t.Cite("3843644c5b 5e4652a107 bbadab1451 c303e6fac4");
  ExpectTold(t, WithLabels(pod, Obj({{"app", "web"}})), "teller\nweb\n1\n24\n");
}

BEHAVIOUR("pods/volumes/show-config-maps") {
  t.MustCreate(kConfigMaps, ConfigMap("settings", Obj({{"a.conf", "first"}, {"b.conf", "second"}})));
  const Value items = Arr({Obj({{"key", "b.conf"}, {"path", "deep/b"}})});
  const Value source = Obj({{"name", "settings"}, {"items", items}});
  t.Cite(
      "01fd8077dd 1aef7cfebb 430ada7a73 63ff4bc43e 673b66a496 7487916d8d 84bc5987cf 90ce1fdaa3 a028f9b906 a0c0a4342c "
      "db7057b58a e37ea15af1 eb28ef1b69 ece082a6cc");
  ExpectTold(t, Teller({"cat", "/etc/app/deep/b"}, MountedAt("/etc/app"), Volume("configMap", source)), "second\n");
  t.Cite("63ff4bc43e ece082a6cc");
  t.Step("a file that `items` leaves out");
  const Value other = Teller({"cat", "/etc/app/a.conf"}, MountedAt("/etc/app"), Volume("configMap", source));
  t.MustCreate(kPods, other.With({"metadata", "name"}, "other"));
  AwaitPhase(t, "other", "Failed");
}

BEHAVIOUR("pods/volumes/show-secrets-decoded") {
  t.MustCreate(kSecrets, Named("login").With("data", Obj({{"password", "b3BlbiBzZXNhbWU="}})));
  t.Cite("4146e4bfdf 5ae9590106 8164f4694a ca36474b78 dd154dbd0f e2e12d2bf9");
  ExpectTold(t,
             Teller({"cat", "/login/password"}, MountedAt("/login"), Volume("secret", Obj({{"secretName", "login"}}))),
             "open sesame\n");
}

BEHAVIOUR("pods/volumes/project-several-sources") {
  t.MustCreate(kConfigMaps, ConfigMap("settings", Obj({{"a", "map"}})));
  const Value field = Obj({{"path", "me"}, {"fieldRef", Obj({{"fieldPath", "metadata.name"}})}});
  const Value sources =
      Arr({Obj({{"configMap", Obj({{"name", "settings"}})}}), Obj({{"downwardAPI", Obj({{"items", Arr({field})}})}})});
  t.Cite("555eb89ce5");
  ExpectTold(t,
             Teller({"cat", "/all/a", "/all/me"}, MountedAt("/all"), Volume("projected", Obj({{"sources", sources}}))),
             "map\nteller\n");
}

BEHAVIOUR("pods/environment/shows-resources-of-other-containers") {
  const auto requesting = [](const Value& container, const char* cpu) {
    return container.With({"resources", "requests", "cpu"}, cpu);
  };
  Value variables = Arr({});
  for (const char* name : {"init", "side", "other"}) {
    const Value reference = Obj({{"containerName", name}, {"resource", "requests.cpu"}, {"divisor", "1m"}});
    variables = variables.Append(VariableFrom(name, "resourceFieldRef", reference));
  }
  const Value pod = Teller({"env", "init", "side", "other"}, Obj({{"env", variables}}));
  const Value init = Arr({requesting(Container("init", {"exit", "0"}), "10m"),
                          requesting(Container("side").With("restartPolicy", "Always"), "20m")});
  const Value containers = pod["spec"]["containers"].Append(requesting(Container("other", {"exit", "0"}), "30m"));
  ExpectTold(t, pod.With({"spec", "initContainers"}, init).With({"spec", "containers"}, containers), "10\n20\n30\n");
}

}  // namespace kp::conformance
