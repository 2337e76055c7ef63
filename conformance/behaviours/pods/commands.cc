// What a container runs, and with which variables.
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::kSecrets;

namespace {

Value SetTo(std::string_view name, std::string_view value) { return Obj({{"name", name}, {"value", value}}); }

Value TakenFrom(std::string_view name, std::string_view kind, const Value& reference) {
  return Obj({{"name", name}, {"valueFrom", Obj({{kind, reference}})}});
}

// What its program has printed.
std::string PrintedBy(Context& t, const Value& pod) {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithPolicy(pod, "Never"));
  const Value ended = AwaitPhase(t, NameOf(pod), "Succeeded");
  return StatusOf(ended, "c")["state"]["terminated"]["message"].str();
}

}  // namespace

BEHAVIOUR("pods/command/is-the-pods-or-the-images") {
  if (IsBusybox(TestImage())) t.NotApplicable("busybox gets a script as its command");
  const Value plain = Container("c");
  const Value variables = Arr({SetTo("COLOR", "blue"), SetTo("WHICH", "COLOR")});
  const Value words = Arr({"tell", "env", "$(WHICH)"});
  const Value whole = Arr({"/testpod", "tell", "env", "$(WHICH)"});
  const auto pod = [&](const char* name, const Value& container) {
    return PodOf(name, {container.With("env", variables)});
  };
  t.Cite("0624ac6539 8467c4e31f 95a4c0e0ec 9680bb583f b398183c6e b53b0248f1 ccadf6fdc9");
  t.ExpectEq(PrintedBy(t, pod("args", plain.With("args", words))), "blue\n", "arguments for the image's program");
  t.Cite("176ad2a785 b398183c6e c556fefba9 ccadf6fdc9");
  t.ExpectEq(PrintedBy(t, pod("command", plain.With("command", whole))), "blue\n", "a command");
  t.Cite("b398183c6e ccadf6fdc9");
  t.ExpectEq(PrintedBy(t, pod("both",
                              plain.With("command", Arr({"/testpod", "tell"})).With("args", Arr({"env", "$(WHICH)"})))),
             "blue\n", "both");
  t.EndCitation();
  t.Step("neither: the image's own program, which runs until it is stopped");
  t.MustCreate(kPods, pod("none", plain));
  AwaitReadyPod(t, "none");
}

BEHAVIOUR("pods/environment/from-objects-in-each-way") {
  t.MustCreate(kConfigMaps, ConfigMap("m", Obj({{"a", "map"}})));
  t.MustCreate(kSecrets, Named("s").With("stringData", Obj({{"a", "secret"}})));
  const Value variables = Arr({TakenFrom("ONE", "configMapKeyRef", Obj({{"name", "m"}, {"key", "a"}})),
                               TakenFrom("TWO", "secretKeyRef", Obj({{"name", "s"}, {"key", "a"}}))});
  std::vector<Value> all;
  std::vector<std::string> command = {"tell", "env", "ONE", "TWO"};
  std::string expected = "map\nsecret\n";
  for (const char* prefix : {"m", "1-", "$_-", "ABC_", "#@!"}) {
    all.push_back(Obj({{"prefix", std::string(prefix) + "m"}, {"configMapRef", Obj({{"name", "m"}})}}));
    all.push_back(Obj({{"prefix", std::string(prefix) + "s"}, {"secretRef", Obj({{"name", "s"}})}}));
    command.push_back(std::string(prefix) + "ma");
    command.push_back(std::string(prefix) + "sa");
    expected += "map\nsecret\n";
  }
  const Value container = Container("c", command).With("env", variables).With("envFrom", Value::Array(std::move(all)));
  t.Cite(
      "0382074d22 09bb06b6c8 17ba4d4fd7 30c9f9a46a 36c2c2572e 4405b269fb 461aa8650d 479baf594d 55ed8ee050 8d5e627178 "
      "8e1650ac08 982a79ecd1 9e800fb9e5 c8d04d70dc c9880985c7 dd3154ab0d eeb0007fc9 ef84fe91c0");
  t.ExpectEq(PrintedBy(t, PodOf("p", {container})), expected, "what the program prints");
}

BEHAVIOUR("pods/environment/shows-where-a-pod-runs") {
  std::vector<Value> variables;
  std::vector<std::string> command = {"tell", "env"};
  const auto add = [&](const Value& variable) {
    variables.push_back(variable);
    command.push_back(variable["name"].str());
  };
  for (const char* path : {"metadata.name", "metadata.namespace", "metadata.uid", "status.podIP", "status.hostIP",
                           "status.hostIPs", "spec.nodeName", "spec.serviceAccountName"}) {
    add(TakenFrom("V" + std::to_string(variables.size()), "fieldRef", Obj({{"fieldPath", path}})));
  }
  const auto resource = [](const char* name) { return Obj({{"resource", name}}); };
  for (const char* name : {"limits.cpu", "limits.memory", "requests.cpu", "requests.memory"}) {
    add(TakenFrom("V" + std::to_string(variables.size()), "resourceFieldRef", resource(name)));
  }
  const Value resources = Obj({{"limits", Obj({{"cpu", "1200m"}, {"memory", "48Mi"}})},
                               {"requests", Obj({{"cpu", "100m"}, {"memory", "24Mi"}})}});
  const std::string printed = PrintedBy(
      t, PodOf("p",
               {Container("c", command).With("env", Value::Array(std::move(variables))).With("resources", resources)}));
  const Value pod = t.MustGet(kPods, "p");
  const Value& status = pod["status"];
  std::string hosts;
  for (const Value& host : status["hostIPs"].items()) hosts += (hosts.empty() ? "" : ",") + host["ip"].str();
  std::string expected = "p\n" + t.ns() + "\n" + UidOf(pod) + "\n" + status["podIP"].str() + "\n";
  expected += status["hostIP"].str() + "\n" + hosts + "\n" + pod["spec"]["nodeName"].str() + "\ndefault\n";
  t.Cite(
      "08f242ae56 0e3de78ffb 52b2504a18 5c2cd7fade 79721c2510 9113b6625f a8912caba8 b33f7dc6f9 bbadab1451 ca8f914385 "
      "cf125a543b d1d591fd77 f9aef7b949 fc8524ba48");
  t.ExpectEq(printed, expected + "2\n50331648\n1\n25165824\n", "what the program prints");
}

BEHAVIOUR("pods/environment/names-services") {
  const Value ports = Arr({Obj({{"name", "my-sql"}, {"port", 8765}, {"targetPort", 8080}, {"protocol", "TCP"}})});
  const Value service =
      t.MustCreate(client::kServices, Service("my-db", Obj({{"no", "pod"}})).With({"spec", "ports"}, ports));
  const std::string address = service["spec"]["clusterIP"].str();
  const std::vector<std::string> command = {"tell",
                                            "env",
                                            "MY_DB_SERVICE_HOST",
                                            "MY_DB_SERVICE_PORT",
                                            "MY_DB_SERVICE_PORT_MY_SQL",
                                            "MY_DB_PORT",
                                            "MY_DB_PORT_8765_TCP",
                                            "MY_DB_PORT_8765_TCP_PROTO",
                                            "MY_DB_PORT_8765_TCP_PORT",
                                            "MY_DB_PORT_8765_TCP_ADDR"};
  const std::string url = "tcp://" + address + ":8765";
  const std::string expected = address + "\n8765\n8765\n" + url + "\n" + url + "\ntcp\n8765\n" + address + "\n";
  t.KeepContainersAlive();
  int tries = 0;
  t.Cite("14e018c1df 264d50ee7e 45fe2a33b9 6d46621c4f b81499dcb3 bbc3fdcdee ee84a2208b");
  // Nodes hear of a Service a little later.
  t.Eventually("a new pod has the variables of the Service", [&] {
    const std::string name = "p" + std::to_string(++tries);
    t.MustCreate(kPods, WithPolicy(PodOf(name, {Container("c", command)}), "Never"));
    const Value ended = t.EventuallyObject(kPods, name, "it has ended", [](const Value& pod) {
      return HasPhase(pod, "Succeeded") || HasPhase(pod, "Failed");
    });
    return StatusOf(ended, "c")["state"]["terminated"]["message"].AsString() == expected;
  });
  t.Cite("14e018c1df");
  t.Step("a pod that wants none of them");
  const Value loner = PodOf("loner", {Container("c", command)}).With({"spec", "enableServiceLinks"}, false);
  t.MustCreate(kPods, WithPolicy(loner, "Never"));
  AwaitPhase(t, "loner", "Failed");
  t.EndCitation();
  const Value inside = PodOf("inside", {Container("c", {"tell", "env", "KUBERNETES_SERVICE_PORT"})});
  t.ExpectEq(PrintedBy(t, inside.With({"spec", "enableServiceLinks"}, false)), "443\n", "the port of the API");
}

BEHAVIOUR("pods/admission/takes-over-from-its-account") {
  t.LeaveAlone(PodAspect::kPullSecrets);
  const auto secrets = [](const char* name) { return Arr({Obj({{"name", name}})}); };
  t.MustCreate(client::kServiceAccounts, Named("robot").With("imagePullSecrets", secrets("of-account")));
  const auto made = [&](const Value& pod) {
    return t.Must(t.Create(kPods, pod, {.dry_run = true}), "create a pod")["spec"];
  };
  const Value idle = IdlePod("p").Without({"spec", "imagePullSecrets"});
  t.Cite("268a09f7bb 837adaf42a f6ebecc91a");
  t.ExpectEq(made(idle)["serviceAccountName"], "default", "the account of a pod that names none");
  t.EndCitation();
  const Value own = idle.With({"spec", "serviceAccountName"}, "robot");
  t.Cite("26abb2142a bb682716dc");
  // A controller may add pull secrets to every ServiceAccount.
  t.Eventually("a pod that names no pull secrets gets those of its account", [&] {
    const Value inherited = made(own)["imagePullSecrets"];
    return std::ranges::count(inherited.items(), secrets("of-account")[0]) == 1 &&
           inherited == t.MustGet(client::kServiceAccounts, "robot")["imagePullSecrets"];
  });
  t.Cite("bb682716dc");
  t.ExpectEq(made(own.With({"spec", "imagePullSecrets"}, secrets("own")))["imagePullSecrets"], secrets("own"),
             "logins of a pod that names some");
  t.Cite("5297665170 ");
  t.ExpectError(t.Create(kPods, idle.With({"spec", "serviceAccountName"}, "nobody")), 403, "Forbidden", "nobody");
}

BEHAVIOUR("pods/admission/gives-each-container-the-files-of-its-account") {
  t.KeepContainersAlive();
  const std::string folder = "/var/run/secrets/kubernetes.io/serviceaccount/";
  const std::vector<std::string> command = {"tell", "cat", folder + "namespace", folder + "ca.crt"};
  // Hardened clusters turn the token off for the ServiceAccounts that do not ask for it.
  t.MustCreate(client::kServiceAccounts, Named("robot").With("automountServiceAccountToken", true));
  const auto pod = [](const char* name, const std::vector<std::string>& args) {
    return WithPolicy(PodOf(name, {Container("c", args)}), "Never").With({"spec", "serviceAccountName"}, "robot");
  };
  t.MustCreate(kPods, pod("p", command).With({"spec", "initContainers"}, Arr({Container("first", command)})));
  const Value ended = AwaitPhase(t, "p", "Succeeded");
  t.Cite("0964999482 48397eea4a d50f6752eb ed31ae63bd");
  const std::string root = t.MustGet(kConfigMaps, "kube-root-ca.crt")["data"]["ca.crt"].str();
  t.Cite("0964999482 0f8bcd3b19 48397eea4a 6389f2e93d 7a968bcba2 d50f6752eb ed31ae63bd f9aef7b949");
  for (const char* name : {"first", "c"}) {
    const std::string said = StatusOf(ended, name)["state"]["terminated"]["message"].str();
    t.ExpectEq(said, t.ns() + "\n" + root + "\n", std::string("what ") + name + " finds");
  }
  t.Cite("7a968bcba2");
  t.Step("the token");
  t.Cite(
      "0964999482 10890b4b66 1dae02a3f3 368dd401b5 48397eea4a 6b73d2898c 79518d17a9 7a968bcba2 b77f7a4036 d0497fba6d "
      "e0c002ff75 e6b1a729d8 f4cd899630");
  t.MustCreate(kPods, pod("q", {"tell", "cat", folder + "token"}));
  t.Cite(
      "0964999482 10890b4b66 1dae02a3f3 368dd401b5 48397eea4a 6b73d2898c 70cc9b78fb 79518d17a9 7a968bcba2 80e5b15219 "
      "872389fb52 87318e956d 984c45e990 b77f7a4036 c1fb8b1d2f cc11fc1d57 d0497fba6d d6b352d8a2 e0c002ff75 e6b1a729d8 "
      "f29b6e1d77 f4cd899630");
  const std::string token = StatusOf(AwaitPhase(t, "q", "Succeeded"), "c")["state"]["terminated"]["message"].str();
  const Value review = ReviewToken(t, token.substr(0, token.find('\n')));
  t.Cite(
      "0964999482 10890b4b66 1dae02a3f3 368dd401b5 37ddd5d958 48397eea4a 6b73d2898c 70cc9b78fb 79518d17a9 7a968bcba2 "
      "80e5b15219 872389fb52 87318e956d 984c45e990 b77f7a4036 c1fb8b1d2f cc11fc1d57 d0497fba6d d6b352d8a2 e0c002ff75 "
      "e6b1a729d8 f29b6e1d77 f4cd899630");
  t.ExpectEq(review["user"]["username"], "system:serviceaccount:" + t.ns() + ":robot", "whom it stands for");
}

BEHAVIOUR("pods/admission/mounts-a-token-where-asked") {
  std::map<std::string, bool> account_mounts;
  const auto account = [&](const char* name, const Value& mounts) {
    const Value plain = Named(name);
    const Value made = t.MustCreate(client::kServiceAccounts,
                                    mounts.is_null() ? plain : plain.With("automountServiceAccountToken", mounts));
    // A company's admission may set the field.
    account_mounts[name] = (IsRemote(t) ? made["automountServiceAccountToken"] : mounts).AsBool(true);
  };
  account("unset", Value());
  account("yes", true);
  account("no", false);
  t.Cite("17404b578c 58785348df 624d952798 70e6c9517a 8d8bbcf0c6 92a73f408b c01a1a652a c8bb629a65 fd7fba569d");
  for (const std::string of_account : {"unset", "yes", "no"}) {
    for (const Value& of_pod : {Value(), Value(true), Value(false)}) {
      const std::string name = of_account + (of_pod.is_null() ? "-unset" : of_pod.AsBool() ? "-yes" : "-no");
      Value pod = IdlePod(name).With({"spec", "serviceAccountName"}, of_account);
      if (!of_pod.is_null()) pod = pod.With({"spec", "automountServiceAccountToken"}, of_pod);
      const bool expected = of_pod.is_null() ? account_mounts[of_account] : of_pod.AsBool();
      const Value made = t.MustCreate(kPods, pod);
      bool mounted = false;
      for (const Value& mount : ContainerOf(made, "c")["volumeMounts"].items()) {
        mounted |= mount["mountPath"] == Value("/var/run/secrets/kubernetes.io/serviceaccount");
      }
      t.Expect(mounted == expected, name + (expected ? " has" : " has no") + " token");
    }
  }
}

}  // namespace kp::conformance
