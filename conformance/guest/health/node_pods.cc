#include "conformance/guest/health/node_pods.h"

#include "fixtures/backends/cluster/await.h"

namespace kp::conformance::health {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr Duration kCommandBudget = 15s;

Value OnNode(Value pod, const Visit& visit) {
  for (const Value& taint : visit.node["spec"]["taints"].items()) {
    if (!visit.is_extra || taint["effect"] != Value("NoSchedule")) continue;
    const Value toleration = Obj({{"key", taint["key"]}, {"operator", "Exists"}, {"effect", "NoSchedule"}});
    pod = pod.With({"spec", "tolerations"}, pod["spec"]["tolerations"].Append(toleration));
  }
  return pod.With({"spec", "nodeName"}, visit.name());
}

Value WithMainContainer(const Value& pod, std::string_view field, const Value& value) {
  const Value& containers = pod["spec"]["containers"];
  return pod.With({"spec", "containers"}, containers.WithItem(0, containers[0].With(field, value)));
}

}  // namespace

Value ServerPod(const Examination& exam, const Visit& visit, const std::string& name) {
  const Value pod = OnNode(ProbePod(exam.settings(), name, exam.name(), {"http"}), visit)
                        .With({"metadata", "labels", kServerLabel}, name);
  if (!exam.options().is_thorough) return pod;
  // One success is enough: a busy node must not take the pod out of its Service again.
  const Value probe = Obj({{"httpGet", Obj({{"path", "/readyz"}, {"port", 80}})},
                           {"periodSeconds", 1},
                           {"timeoutSeconds", 5},
                           {"failureThreshold", 1000}});
  return WithMainContainer(pod, "readinessProbe", probe);
}

Value ExposedPod(Examination& exam, const Visit& visit, const std::string& name) {
  // These ports are below those of node ports and of outgoing connections.
  const auto port = static_cast<int64_t>(21000 + exam.cluster().env().random().Next() % 8000);
  const Value pod = OnNode(ProbePod(exam.settings(), name, exam.name() + "-client", {"http"}), visit);
  return WithMainContainer(pod, "ports", Arr({Obj({{"containerPort", 80}, {"hostPort", port}})}));
}

Value ClientPod(const Examination& exam, const Visit& visit, const std::string& name) {
  return OnNode(ProbePod(exam.settings(), name, exam.name() + "-client", {"sleep"}), visit);
}

Value WithVolumes(const Examination& exam, const Value& client) {
  const Value named = Obj({{"name", exam.name()}});
  const Value field = Obj({{"path", "text"}, {"fieldRef", Obj({{"fieldPath", "metadata.labels['app']"}})}});
  const Value volumes = Arr({Obj({{"name", "config"}, {"configMap", named}}),
                             Obj({{"name", "secret"}, {"secret", Obj({{"secretName", exam.name()}})}}),
                             Obj({{"name", "fields"}, {"downwardAPI", Obj({{"items", Arr({field})}})}}),
                             Obj({{"name", "disk"}, {"emptyDir", Value::EmptyObject()}}),
                             Obj({{"name", "memory"}, {"emptyDir", Obj({{"medium", "Memory"}})}})});
  Value mounts = Arr({Obj({{"name", "config"}, {"mountPath", "/volumes/file"}, {"subPath", "text"}})});
  for (const Value& volume : volumes.items()) {
    mounts = mounts.Append(Obj({{"name", volume["name"]}, {"mountPath", "/volumes/" + volume["name"].str()}}));
  }
  const Value pod = WithMainContainer(client, "volumeMounts", mounts);
  const Value failing =
      exam.settings().image.Container(kFailingContainer, {"sh", "-c", "echo " + exam.name() + "; exit 1"});
  return exam.settings().Fit(pod.With({"spec", "containers"}, pod["spec"]["containers"].Append(failing))
                                 .With({"spec", "volumes"}, volumes)
                                 .With({"spec", "automountServiceAccountToken"}, true));
}

std::vector<std::string> FilesOfVolumes() {
  return {"/volumes/config/text", "/volumes/secret/text", "/volumes/fields/text", "/volumes/file"};
}

std::vector<std::string> ScratchVolumes() { return {"/volumes/disk", "/volumes/memory"}; }

std::vector<std::string> ImageCommand(const Examination& exam, const std::vector<std::string>& args) {
  const Value container = exam.settings().image.Container(kMainContainer, args);
  std::vector<std::string> command;
  for (const Value& word : container["command"].items()) command.push_back(word.str());
  if (command.empty()) command.emplace_back("testpod");
  command.insert(command.end(), args.begin(), args.end());
  return command;
}

client::ExecRequest CommandIn(const Value& pod, std::vector<std::string> command) {
  return {pod["metadata"]["namespace"].str(), NameOf(pod), kMainContainer, std::move(command), ""};
}

Response RunIn(Examination& exam, const Value& pod, std::vector<std::string> command) {
  return fixtures::AwaitResponse(exam.cluster(), kCommandBudget, [&](auto done) {
    client::Exec(exam.cluster().client(), CommandIn(pod, std::move(command)), done);
  });
}

Value StatusOf(const Value& pod, const std::string& container) {
  for (const Value& status : pod["status"]["containerStatuses"].items()) {
    if (status["name"] == Value(container)) return status;
  }
  return {};
}

}  // namespace kp::conformance::health
