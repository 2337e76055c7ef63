// What a kubelet asks of the container runtime for a pod, and what it tells of its failures.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/kubelet/test_stage.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kConfigMaps;
using client::kPods;
using client::kRuntimeClasses;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;
using testing::StartsWith;

class ContainerStarterTest : public testing::Test, protected KubeletStage {
 protected:
  void SetUp() override { Start(); }
  bool BecomesReady() {
    return Until([this] { return IsReady(Get(kPods, "p")); });
  }
  bool IsTold(const std::string& event) {
    return Until([&] { return std::ranges::count(Events(), event) == 1; });
  }
  // Its only container, with more fields.
  static Value PodWith(const Value& more) {
    const Value pod = PodOnNode("p");
    Value container = pod["spec"]["containers"][0];
    for (const api::Member& member : more.members()) container = container.With(member.key.text(), member.value);
    return pod.With({"spec", "containers"}, Arr({container}));
  }
  static Value PodWithRecursiveMount(const char* mode) {
    const Value mount = Obj({{"name", "v"}, {"mountPath", "/v"}, {"readOnly", true}, {"recursiveReadOnly", mode}});
    return PodWith(Obj({{"volumeMounts", Arr({mount})}}))
        .With({"spec", "volumes"}, Arr({Obj({{"name", "v"}, {"emptyDir", Value::EmptyObject()}})}));
  }
  std::string ReportedRecursiveMode() {
    return Get(kPods, "p")["status"]["containerStatuses"][0]["volumeMounts"][0]["recursiveReadOnly"].str();
  }
  bool HasRecursiveMount() { return std::ranges::any_of(runtime.containers.at(0).mounts, &Mount::recursive_read_only); }
  std::string IdOfContainer() {
    return Get(kPods, "p")["status"]["containerStatuses"][0]["containerID"].str().substr(12);
  }
};

TEST_F(ContainerStarterTest, EachRunIsOfThePodsSandboxAndItsSpec) {
  Add(kPods, PodOnNode("p"));
  EXPECT_TRUE(BecomesReady());
  ASSERT_EQ(runtime.containers.size(), 1U);
  EXPECT_EQ(runtime.containers[0].image, "kubeproof/testpod:v1");
  EXPECT_EQ(runtime.containers[0].attempt, 0);
  EXPECT_NE(runtime.containers[0].sandbox_id, "");
  runtime.on_exit({.id = IdOfContainer()});
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 2; }));
  EXPECT_EQ(runtime.containers[1].attempt, 1);
  EXPECT_EQ(runtime.containers[1].sandbox_id, runtime.containers[0].sandbox_id);
}

TEST_F(ContainerStarterTest, WhatHasNoLimitMayUseTheNode) {
  const auto variable = [](const char* name, const char* resource) {
    return Obj({{"name", name}, {"valueFrom", Obj({{"resourceFieldRef", Obj({{"resource", resource}})}})}});
  };
  Add(kPods, PodWith(Obj({{"env", Arr({variable("CPU", "limits.cpu"), variable("MEMORY", "limits.memory"),
                                       variable("DISK", "limits.ephemeral-storage")})}})));
  EXPECT_TRUE(BecomesReady());
  EXPECT_THAT(runtime.containers[0].environment,
              ElementsAre(Pair("CPU", "8"), Pair("MEMORY", "34359738368"), Pair("DISK", "107374182400")));
}

TEST_F(ContainerStarterTest, VariablesAndTheHostsFileHaveTheAddressOfThePod) {
  const Value address = Obj({{"fieldRef", Obj({{"fieldPath", "status.podIP"}})}});
  Add(kPods, PodWith(Obj({{"env", Arr({Obj({{"name", "ADDRESS"}, {"valueFrom", address}})})}})));
  std::string former;
  for (const size_t sandboxes : {1, 2}) {
    EXPECT_TRUE(Until([&] { return runtime.containers.size() == sandboxes; }));
    EXPECT_TRUE(Until([&] { return IsReady(Get(kPods, "p")) && Get(kPods, "p")["status"]["podIP"].str() != former; }));
    former = Get(kPods, "p")["status"]["podIP"].str();
    EXPECT_THAT(runtime.containers.back().environment, ElementsAre(Pair("ADDRESS", former)));
    EXPECT_THAT(runtime.files["pod.hosts"]["hosts"].content, testing::HasSubstr(former + "\tp\n"));
    runtime.on_exit({.id = runtime.last_container, .exit_code = 137});
    runtime.on_lost(runtime.containers.back().sandbox_id);
  }
}

TEST_F(ContainerStarterTest, ImagesArePulledWithThePodsSecrets) {
  const std::string login = R"({"auths":{"registry.example":{"auth":"dTpw"}}})";
  Add(client::kSecrets, Obj({{"metadata", Obj({{"name", "login"}})},
                             {"type", "kubernetes.io/dockerconfigjson"},
                             {"data", Obj({{".dockerconfigjson", Base64Encode(login)}})}}));
  Add(kPods, PodOnNode("p").With({"spec", "imagePullSecrets"}, Arr({Obj({{"name", "login"}})})));
  EXPECT_TRUE(BecomesReady());
  EXPECT_THAT(runtime.logins, ElementsAre(login));
}

TEST_F(ContainerStarterTest, ThePodsHostsFileIsThereUnlessItHasAVolumeInItsPlace) {
  const auto hosts = [this] {
    std::vector<std::string> volumes;
    for (const Mount& mount : runtime.containers.back().mounts) {
      if (mount.container_path == "/etc/hosts") volumes.push_back(mount.volume);
    }
    return volumes;
  };
  Add(kPods, PodOnNode("p"));
  EXPECT_TRUE(BecomesReady());
  EXPECT_THAT(hosts(), ElementsAre("pod.hosts"));
  Delete(kPods, "p", 0);
  const Value mount = Obj({{"name", "own"}, {"mountPath", "/etc/hosts"}});
  const Value other = Obj({{"name", "own"}, {"mountPath", "/other"}});
  Add(kPods, PodWith(Obj({{"volumeMounts", Arr({other, mount})}}))
                 .With({"spec", "volumes"}, Arr({Obj({{"name", "own"}, {"emptyDir", Value::EmptyObject()}})})));
  EXPECT_TRUE(BecomesReady());
  EXPECT_THAT(hosts(), ElementsAre("own"));
}

TEST_F(ContainerStarterTest, OnTheNodesNetworkFilesAreTheNodes) {
  ASSERT_TRUE(env().disk().MakeDirectories("/etc").ok());
  for (const auto& [path, text] :
       {std::pair("/etc/hosts", "192.0.2.1\tnode\n"), {"/etc/resolv.conf", "search here\n"}}) {
    auto file = env().disk().Open(path, runtime::Disk::OpenMode::kCreate);
    ASSERT_TRUE(file.ok() && (*file)->Write(0, text).ok()) << path;
  }
  Add(kPods, PodOnNode("p").With({"spec", "hostNetwork"}, true));
  EXPECT_TRUE(BecomesReady());
  EXPECT_EQ(runtime.files["pod.hosts"]["hosts"].content,
            "# Kubernetes-managed hosts file (host network).\n192.0.2.1\tnode\n");
  EXPECT_EQ(runtime.sandboxes.back().resolv_conf, "search here\n");
}

TEST_F(ContainerStarterTest, OneThatIsAddedMaySeeAnothersProcesses) {
  Add(kPods, PodOnNode("p"));
  EXPECT_TRUE(BecomesReady());
  const std::string target = IdOfContainer();
  const Value added = Obj({{"name", "look"}, {"image", "kubeproof/testpod:v1"}, {"targetContainerName", "c"}});
  Patch(kPods, "p", Obj({{"spec", Obj({{"ephemeralContainers", Arr({added})}})}}), "ephemeralcontainers");
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 2; }));
  EXPECT_EQ(runtime.containers[0].beside, "");
  EXPECT_EQ(runtime.containers[1].beside, target);
}

TEST_F(ContainerStarterTest, MissingImagesHaveStandInsIfWanted) {
  Stop();
  KubeletOptions options = Options();
  options.stand_ins = true;
  Start(options);
  const Value probe = Obj({{"exec", Obj({{"command", Arr({"false"})}})}});
  Add(kPods, PodWith(Obj({{"image", "example.com/app:v1"}, {"imagePullPolicy", "Always"}, {"readinessProbe", probe}})));
  EXPECT_TRUE(BecomesReady()) << "its probe needs the image";
  EXPECT_EQ(runtime.containers[0].image, "kubeproof/testpod");
  EXPECT_EQ(Get(kPods, "p")["status"]["containerStatuses"][0]["image"], Value("example.com/app:v1"));
  EXPECT_THAT(Events(), Contains("Normal Pulled: Container image \"example.com/app:v1\" is not on this machine: "
                                 "a stand-in replaces it"));
  const Value added = Obj({{"name", "look"}, {"image", "example.com/tools:v1"}});
  Patch(kPods, "p", Obj({{"spec", Obj({{"ephemeralContainers", Arr({added})}})}}), "ephemeralcontainers");
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 2; }));
  EXPECT_EQ(runtime.containers[1].image, "example.com/tools:v1") << "it is there for its programs";
  const Value same = Obj({{"image", "example.com/tools:v1"}, {"imagePullPolicy", "Always"}});
  Add(kPods, PodWith(same).With({"metadata", "name"}, "q"));
  EXPECT_TRUE(IsTold("Normal Pulled: Container image \"example.com/tools:v1\" already present on machine"));
}

TEST_F(ContainerStarterTest, AFailedStartIsTold) {
  runtime.start_error = Status(Code::kUnknown, "no such program");
  Add(kPods, PodOnNode("p").With({"spec", "restartPolicy"}, "Never"));
  EXPECT_TRUE(IsTold("Warning Failed: Error: no such program"));
  EXPECT_TRUE(Until([this] { return Get(kPods, "p")["status"]["phase"] == Value("Failed"); }));
  EXPECT_THAT(Events(), testing::Not(Contains(StartsWith("Normal Started"))));
}

TEST_F(ContainerStarterTest, AMissingReferenceIsTold) {
  const Value source = Obj({{"configMapRef", Obj({{"name", "settings"}})}});
  Add(kPods, PodWith(Obj({{"envFrom", Arr({source})}})));
  EXPECT_TRUE(IsTold("Warning Failed: Error: configmap \"settings\" not found"));
}

TEST_F(ContainerStarterTest, FailedProbesAreToldByTheirKind) {
  runtime.probe_error = Status(Code::kUnavailable, "HTTP 500");
  const Value probe = Obj({{"httpGet", Obj({{"port", 80}})}});
  Add(kPods, PodWith(Obj({{"livenessProbe", probe}, {"readinessProbe", probe}})));
  Add(kPods, PodWith(Obj({{"startupProbe", probe}})).With({"metadata", "name"}, "q"));
  for (const char* kind : {"Liveness", "Readiness", "Startup"})
    EXPECT_TRUE(IsTold(std::string("Warning Unhealthy: ") + kind + " probe failed: HTTP 500")) << kind;
}

TEST_F(ContainerStarterTest, AFailedPostStartHookEndsItsContainer) {
  runtime.hook_error = Status(Code::kUnknown, "command exited with 1");
  const Value hook = Obj({{"postStart", Obj({{"exec", Obj({{"command", Arr({"false"})}})}})}});
  Add(kPods, PodWith(Obj({{"lifecycle", hook}})));
  EXPECT_TRUE(IsTold("Warning FailedPostStartHook: PostStartHook failed"));
  EXPECT_TRUE(IsTold("Normal Killing: FailedPostStartHook"));
  EXPECT_THAT(runtime.calls, Contains(testing::EndsWith(" 30s"))) << "it may end by itself";
  EXPECT_TRUE(Until([this] {
    const Value waiting = Get(kPods, "p")["status"]["containerStatuses"][0]["state"]["waiting"];
    return waiting["reason"].AsString() == "PostStartHookError" &&
           waiting["message"].AsString().starts_with("Exec lifecycle hook ([false]) for Container \"c\" in Pod \"p_");
  }));
}

TEST_F(ContainerStarterTest, AProbeThatCannotBeMadeSaysNothingOfItsContainer) {
  const Value probe = Obj({{"httpGet", Obj({{"port", "web"}})}, {"failureThreshold", 1}, {"periodSeconds", 1}});
  Add(kPods, PodWith(Obj({{"livenessProbe", probe}})));
  EXPECT_TRUE(
      IsTold("Warning Unhealthy: Liveness probe errored and resulted in unknown state: "
             "strconv.Atoi: parsing \"web\": invalid syntax"));
  Pass(5s);
  EXPECT_EQ(runtime.containers.size(), 1U) << "it runs on";
}

TEST_F(ContainerStarterTest, TheImageIsThereBeforeSomethingElseIsMissing) {
  const Value source = Obj({{"configMapRef", Obj({{"name", "settings"}})}});
  Add(kPods, PodWith(Obj({{"envFrom", Arr({source})}})));
  EXPECT_TRUE(IsTold("Warning Failed: Error: configmap \"settings\" not found"));
  EXPECT_THAT(Events(), Contains(StartsWith("Normal Pulled: ")));
  Pass(60s);
  Add(kConfigMaps, Obj({{"metadata", Obj({{"name", "settings"}})}}));
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 1; }, 11s)) << "it is looked for every ten seconds";
}

TEST_F(ContainerStarterTest, WhoMayNotBeRootIsNamed) {
  const Value guarded = Obj({{"runAsNonRoot", true}, {"runAsUser", 0}});
  const std::string uid = Add(kPods, PodWith(Obj({{"securityContext", guarded}})))["metadata"]["uid"].str();
  EXPECT_TRUE(IsTold("Warning Failed: Error: container's runAsUser breaks non-root policy (pod: \"p_default(" + uid +
                     ")\", container: c)"));
}

TEST_F(ContainerStarterTest, AHookOfAFormerRunIsNoneOfTheNext) {
  const Value hook = Obj({{"postStart", Obj({{"sleep", Obj({{"seconds", 5}})}})}});
  Add(kPods, PodWith(Obj({{"lifecycle", hook}})));
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 1; }));
  Pass(2s);
  runtime.on_exit({.id = runtime.last_container, .exit_code = 1, .reason = "Error"});
  Pass(4s);
  EXPECT_EQ(runtime.containers.size(), 2U);
  EXPECT_FALSE(IsReady(Get(kPods, "p"))) << "the first hook is done, the second is not";
  Pass(2s);
  EXPECT_TRUE(IsReady(Get(kPods, "p")));
}

TEST_F(ContainerStarterTest, AClassOfItsOwnNeedsARuntime) {
  const Value unknown = Obj({{"metadata", Obj({{"name", "special"}})}, {"handler", "kata"}});
  Add(kRuntimeClasses, unknown);
  Add(kPods, PodOnNode("p").With({"spec", "runtimeClassName"}, "special"));
  EXPECT_TRUE(
      IsTold("Warning FailedCreatePodSandBox: Failed to create pod sandbox: "
             "no runtime for \"kata\" is configured"));
  EXPECT_GT(runtime.sandboxes.size(), 0U);
  Pass(5s);
  asked.clear();
  Pass(20s);
  EXPECT_THAT(TakeAsked("/events"), IsEmpty()) << "what fails alike is no news";
  EXPECT_GT(runtime.sandboxes.size(), 2U);
}

TEST_F(ContainerStarterTest, AClassThatWasDeletedIsMissed) {
  const Value known = Obj({{"metadata", Obj({{"name", "special"}})}, {"handler", "runc"}});
  Add(kRuntimeClasses, known);
  Stop();
  Add(kPods, PodOnNode("p").With({"spec", "runtimeClassName"}, "special"));
  Delete(kRuntimeClasses, "special");
  Start();
  EXPECT_TRUE(Until([this] {
    const auto events = Events();
    return std::ranges::any_of(events, [](const std::string& event) {
      return event.starts_with("Warning FailedCreatePodSandBox") && event.ends_with("\"special\" not found");
    });
  }));
  Add(kRuntimeClasses, known);
  EXPECT_TRUE(BecomesReady());
}

TEST_F(ContainerStarterTest, APodMayGoWhileItsObjectsAreRead) {
  Add(kConfigMaps, Obj({{"metadata", Obj({{"name", "settings"}})}}));
  const Value source = Obj({{"configMapRef", Obj({{"name", "settings"}})}});
  treat = [](const transport::HttpRequest& request) {
    return request.path.find("/configmaps/") != std::string::npos ? kHold : kPass;
  };
  const std::string uid = Add(kPods, PodWith(Obj({{"envFrom", Arr({source})}})))["metadata"]["uid"].str();
  EXPECT_TRUE(Until([&] { return !TakeAsked("/configmaps/").empty(); }));
  Delete(kPods, "p", 0);
  EXPECT_TRUE(Until([&] { return std::ranges::count(runtime.calls, "forget " + uid) == 1; }));
  treat = nullptr;
  Release();
  Pass(1s);
  EXPECT_TRUE(runtime.containers.empty());
}

TEST_F(ContainerStarterTest, WaitsForAnApiThatCannotAnswer) {
  Add(kConfigMaps, Obj({{"metadata", Obj({{"name", "settings"}})}, {"data", Obj({{"A", "a"}})}}));
  treat = [](const transport::HttpRequest& request) {
    return request.path.find("/configmaps/") != std::string::npos ? 503 : kPass;
  };
  const Value source = Obj({{"configMapRef", Obj({{"name", "settings"}})}});
  Add(kPods, PodWith(Obj({{"envFrom", Arr({source})}})));
  Pass(2s);
  EXPECT_TRUE(runtime.containers.empty());
  EXPECT_THAT(Events(), testing::Not(Contains(StartsWith("Warning"))));
  treat = nullptr;
  EXPECT_TRUE(BecomesReady());
  EXPECT_THAT(runtime.containers[0].environment, ElementsAre(Pair("A", "a")));
}

TEST_F(ContainerStarterTest, ObjectsOfAPodThatHasEndedAreNotReadAgain) {
  treat = [](const transport::HttpRequest& request) {
    return request.path.find("/configmaps/") != std::string::npos ? 503 : kPass;
  };
  const Value source = Obj({{"configMapRef", Obj({{"name", "settings"}})}});
  Add(kPods, PodWith(Obj({{"envFrom", Arr({source})}})).With({"spec", "activeDeadlineSeconds"}, 2));
  EXPECT_TRUE(Until([this] { return Get(kPods, "p")["status"]["phase"] == Value("Failed"); }));
  Pass(1s);
  asked.clear();
  Pass(5s);
  EXPECT_THAT(TakeAsked("/configmaps/"), IsEmpty());
}

TEST_F(ContainerStarterTest, AnImageIsPulledWithoutALoginThatIsMissing) {
  Add(kPods, PodOnNode("p").With({"spec", "imagePullSecrets"}, Arr({Obj({{"name", "none"}})})));
  EXPECT_TRUE(BecomesReady());
  Pass(5s);
  EXPECT_THAT(Events(), testing::Contains(testing::HasSubstr("Started")));
  EXPECT_THAT(Events(), testing::Not(testing::Contains(testing::HasSubstr("FailedToRetrieveImagePullSecret"))));
}

TEST_F(ContainerStarterTest, AProbeOfTheRunBeforeSaysNothingOfTheNext) {
  std::vector<Completion<ProbeResult>> probes;
  runtime.on_probe = [&probes](Completion<ProbeResult> done) { probes.push_back(std::move(done)); };
  const Value probe = Obj({{"tcpSocket", Obj({{"port", 80}})}, {"failureThreshold", 1}});
  Add(kPods, PodWith(Obj({{"livenessProbe", probe}})));
  EXPECT_TRUE(BecomesReady());
  runtime.on_exit({.id = runtime.last_container, .exit_code = 1, .reason = "Error"});
  ASSERT_TRUE(Until([&] { return probes.size() == 2; }));
  probes[0]({.status = Status(Code::kDeadlineExceeded, "no answer")});
  Pass(1s);
  EXPECT_THAT(runtime.calls, testing::Not(Contains(StartsWith("stop "))));
  runtime.on_probe = nullptr;
}

TEST_F(ContainerStarterTest, AMountIsRecursivelyReadOnlyIfTheRuntimeSupportsIt) {
  Add(kPods, PodWithRecursiveMount("IfPossible"));
  ASSERT_TRUE(BecomesReady());
  EXPECT_TRUE(HasRecursiveMount());
  EXPECT_EQ(ReportedRecursiveMode(), "Enabled");
}

TEST_F(ContainerStarterTest, AnOptionalRecursiveMountIsDisabledWithoutSupport) {
  runtime.has_recursive_read_only = false;
  Add(kPods, PodWithRecursiveMount("IfPossible"));
  ASSERT_TRUE(BecomesReady());
  EXPECT_FALSE(HasRecursiveMount());
  EXPECT_EQ(ReportedRecursiveMode(), "Disabled");
}

TEST_F(ContainerStarterTest, ARequiredRecursiveMountFailsWithoutSupport) {
  runtime.has_recursive_read_only = false;
  Add(kPods, PodWithRecursiveMount("Enabled"));
  EXPECT_TRUE(Until([this] {
    return Get(kPods, "p")["status"]["containerStatuses"][0]["state"]["waiting"]["reason"].str() ==
           "CreateContainerConfigError";
  }));
  EXPECT_THAT(runtime.containers, IsEmpty());
  EXPECT_EQ(ReportedRecursiveMode(), "Disabled");
}

}  // namespace
}  // namespace kp::kubelet
