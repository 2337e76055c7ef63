// The environment variables and the arguments of containers. Each trial has one pod, with a container for each case.
#include <algorithm>

#include "conformance/behaviours/pods/pods.h"
#include "conformance/trials/model.h"
#include "reference/api/quantity.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kVariablesPage = "reference/kubernetes-api/workload-resources/pod-v1/#environment-variables";
constexpr Rule kVariables{
    "A variable has the value from env, or else from the last source in envFrom. In a literal value, $(NAME) is "
    "replaced "
    "if the variable is defined earlier, and $$ becomes $. A container with a missing reference does not start, unless "
    "the reference is optional.",
    kVariablesPage};
constexpr Rule kArguments{
    "In command and args, $(NAME) is replaced if the container has the variable, and $$ becomes $.",
    "reference/kubernetes-api/workload-resources/pod-v1/#entrypoint"};
constexpr char kNoStart[] = "no start";

using Environment = std::map<std::string, std::string>;

std::string DrawReferences(Draw& draw) {
  std::string text = "v";
  const Value parts = draw.List("text", 1, 4, [](Draw& inner) {
    return inner.Pick("part",
                      {"$(A)", "$(B)", "$(C)", "$(P_A)", "$(a)", "$$(A)", "$$(NONE)", "$$", "$", "$A", "$()", ")"});
  });
  for (const Value& part : parts.items()) text += part.str();
  return text;
}

Value DrawSourceData(Draw& draw, const std::string& origin) {
  Value data = Value::EmptyObject();
  for (const std::string key : {"A", "B", "P_A"}) draw.Set(data, key, {origin + key, origin + "$(B)$$", "", nullptr});
  return data;
}

// A reference to an object that exists, or rarely to one that does not.
Value DrawSourceReference(Draw& draw) {
  Value reference = Obj({{"name", draw.Flag("missing", 10) ? "$T-none" : "$T-source"}});
  draw.Set(reference, "optional", {true, true, nullptr, false});
  return reference;
}

Value DrawVariable(Draw& draw) {
  const Value variable = Obj({{"name", draw.Pick("name", {"A", "B", "C", "P_A"})}});
  const std::string kind = draw.Text("kind", {"value", "value", "value", "value", "empty", "configMapKeyRef",
                                              "secretKeyRef", "fieldRef", "resourceFieldRef"});
  if (kind == "empty") return variable;
  if (kind == "value") return variable.With("value", DrawReferences(draw));
  Value source;
  if (kind == "fieldRef") {
    draw.Set(source, "fieldPath",
             {"metadata.name", "metadata.namespace", "metadata.uid", "metadata.labels['kubeproof.test/key']",
              "metadata.annotations['kubeproof.test/key']", "spec.nodeName", "spec.serviceAccountName", "status.hostIP",
              "status.podIP"});
  } else if (kind == "resourceFieldRef") {
    draw.Set(source, "resource", {"requests.cpu", "limits.cpu", "requests.memory", "limits.memory"});
    draw.Set(source, "containerName", {nullptr, "c0"});
    const bool is_cpu = source["resource"].str().ends_with("cpu");
    draw.Set(source, "divisor", is_cpu ? std::vector<Value>{"1m"} : std::vector<Value>{nullptr, "1Ki", "1Mi"});
  } else {
    source = DrawSourceReference(draw).With("key", draw.Pick("key", {"A", "B"}));
  }
  return variable.With({"valueFrom", kind}, source);
}

Value DrawEnvironments(Draw& draw) {
  const auto source = [](Draw& inner) {
    Value drawn = Value().With(inner.Text("kind", {"configMapRef", "secretRef"}), DrawSourceReference(inner));
    inner.Set(drawn, "prefix", {nullptr, "P_"});
    return drawn;
  };
  const auto container = [&](Draw& inner) {
    const std::string shown = inner.Text("shows", {"variables", "variables", "args", "command"});
    return Obj({{"envFrom", inner.List("envFrom", 0, 3, source)},
                {"env", inner.List("env", 0, 6, DrawVariable)},
                {"shows", shown},
                {"text", shown == "variables" ? "" : DrawReferences(inner)}});
  };
  return Obj({{"configMap", draw.One("configMap", [](Draw& inner) { return DrawSourceData(inner, "map"); })},
              {"secret", draw.One("secret", [](Draw& inner) { return DrawSourceData(inner, "secret"); })},
              {"containers", draw.List("containers", 1, 15, container)}});
}

std::string Expanded(const std::string& text, const Environment& environment) {
  std::string result;
  for (size_t at = 0; at < text.size(); ++at) {
    const size_t end = text.compare(at, 2, "$(") == 0 ? text.find(')', at) : std::string::npos;
    const auto found =
        end == std::string::npos ? environment.end() : environment.find(text.substr(at + 2, end - at - 2));
    result += found == environment.end() ? text.substr(at, 1) : found->second;
    if (found != environment.end())
      at = end;
    else if (text.compare(at, 2, "$$") == 0)
      ++at;
  }
  return result;
}

// The data that a key or source reference of this kind names; null if the object does not exist.
Value DataOf(const api::Member& reference, const Value& input) {
  if (reference.value["name"].str().ends_with("-none")) return {};
  return input[reference.key.text().starts_with("secret") ? "secret" : "configMap"];
}

// Null for a key that does not exist.
Value ValueFrom(const api::Member& source, const Value& input, const Value& pod, const std::string& container) {
  const Value& reference = source.value;
  if (reference.Has("key")) return DataOf(source, input)[reference["key"].AsString()];
  const std::string path = reference[reference.Has("fieldPath") ? "fieldPath" : "resource"].str();
  const std::string head = path.substr(0, path.find('.'));
  const std::string rest = path.substr(head.size() + 1);
  if (rest.ends_with(']')) return pod[head][rest.substr(0, rest.find('['))]["kubeproof.test/key"].str();
  if (reference.Has("fieldPath")) return pod[head][rest].str();
  const Value& amount = ContainerOf(pod, reference["containerName"].AsString(container))["resources"][head][rest];
  const Value divisor = reference["divisor"].AsString("1");
  return std::to_string(api::Quantity::OrZero(amount).MilliValue() / api::Quantity::OrZero(divisor).MilliValue());
}

// Nothing if a required reference is missing.
std::optional<Environment> EnvironmentOf(const Value& container, const Value& input, const Value& pod) {
  Environment environment;
  for (const Value& source : container["envFrom"].items()) {
    const Value reference = source.Without("prefix");
    const Value data = DataOf(reference.members()[0], input);
    if (data.is_null() && !reference.members()[0].value["optional"].AsBool()) return std::nullopt;
    for (const api::Member& entry : data.members())
      environment[source["prefix"].str() + std::string(entry.key.text())] = entry.value.str();
  }
  for (const Value& variable : container["env"].items()) {
    Value value = Expanded(variable["value"].str(), environment);
    if (variable.Has("valueFrom")) {
      const api::Member& source = variable["valueFrom"].members()[0];
      value = ValueFrom(source, input, pod, container["name"].str());
      if (value.is_null() && !source.value["optional"].AsBool()) return std::nullopt;
    }
    if (!value.is_null()) environment[variable["name"].str()] = value.str();
  }
  return environment;
}

// The text is silent on a name that env repeats, and on whether a missing optional key leaves its variable empty or
// unset. Such entries get names that nothing reads.
Value WithUniqueNames(const Value& env, const Value& input) {
  Value unique = Value::EmptyArray();
  for (const Value& variable : env.items()) {
    const auto is_missing = [&](const api::Member& source) {
      return source.value.Has("key") && ValueFrom(source, input, {}, "").is_null();
    };
    const bool is_unread =
        std::ranges::any_of(variable["valueFrom"].members(), is_missing) ||
        std::ranges::any_of(unique.items(), [&](const Value& each) { return each["name"] == variable["name"]; });
    unique = unique.Append(is_unread ? variable.With("name", "UNREAD" + std::to_string(unique.size())) : variable);
  }
  return unique;
}

// The variables that must be set, and then one that must not. The command `env` ends at the first unset variable.
std::vector<std::string> NamesToPrint(const Environment& environment, size_t turn) {
  std::vector<std::string> names;
  std::vector<std::string> unset;
  for (const char* name : {"A", "B", "C", "P_A", "P_B", "P_P_A"})
    (environment.contains(name) ? names : unset).emplace_back(name);
  if (!unset.empty()) names.push_back(unset[turn % unset.size()]);
  return names;
}

Value CaseContainer(size_t i, const Value& drawn, const Value& input) {
  const std::string name = "c" + std::to_string(i);
  const Value variables = Obj({{"envFrom", drawn["envFrom"]}, {"env", WithUniqueNames(drawn["env"], input)}});
  std::vector<std::string> args = {"write", "/dev/termination-log", drawn["text"].str()};
  if (drawn["shows"] == Value("variables")) {
    args = NamesToPrint(EnvironmentOf(variables, input, {}).value_or(Environment()), i);
    args.insert(args.begin(), {"tell", "env"});
  }
  Value container = Container(name, args).With("envFrom", variables["envFrom"]).With("env", variables["env"]);
  const auto amounts = [&](size_t cpu, size_t memory) {
    return Obj({{"cpu", std::to_string(cpu + i) + "m"}, {"memory", std::to_string(memory + i) + "Mi"}});
  };
  container = container.With("resources", Obj({{"requests", amounts(5, 16)}, {"limits", amounts(400, 100)}}));
  if (drawn["shows"] != Value("command")) return container;
  Value command = container.Has("command") ? container["command"] : Arr({"/testpod"});
  for (const std::string& word : args) command = command.Append(word);
  return container.Without("args").With("command", command);
}

void CheckEnvironments(Trial& t, const Value& input) {
  t.MustCreate(client::kConfigMaps, ConfigMap(t.Name("source"), input["configMap"]));
  t.MustCreate(client::kSecrets, Named(t.Name("source")).With("stringData", input["secret"]));
  Value containers;
  for (const Value& drawn : input["containers"].items())
    containers = containers.Append(CaseContainer(containers.size(), drawn, input));
  const Value sent = WithPolicy(Pod(t.Name("pod"), Obj({{"kubeproof.test/key", "label"}})), "Never")
                         .With({"metadata", "annotations", "kubeproof.test/key"}, "note $(A)")
                         .With({"spec", "containers"}, containers);
  Value pod = t.MustCreate(client::kPods, sent);
  for (size_t i = 0; i < containers.size(); ++i) {
    const std::string name = containers[i]["name"].str();
    const bool starts = EnvironmentOf(containers[i], input, pod).has_value();
    const auto state = [&]() -> Value {
      const Value& now = StatusOf(pod, name)["state"];
      if (now.Has("terminated")) return "ended";
      return now["waiting"]["reason"] == Value("CreateContainerConfigError") ? kNoStart : "waiting";
    };
    const Value due = starts ? "ended" : kNoStart;
    const auto read = [&] {
      if (state() != due) pod = t.MustGet(client::kPods, NameOf(sent));
      return state();
    };
    t.Becomes(kVariables, "the state of container " + name, read, due);
    t.Saw(due.AsString());
    if (!starts) continue;
    if (pod["status"]["podIP"].empty()) t.Discard("the status of the pod does not show the address that it had");
    const Environment environment = *EnvironmentOf(containers[i], input, pod);
    const Value& drawn = input["containers"][i];
    const std::string output = StatusOf(pod, name)["state"]["terminated"]["message"].str();
    if (drawn["shows"] != Value("variables")) {
      t.Equal(kArguments, "the argument of container " + name, output, Expanded(drawn["text"].str(), environment));
      continue;
    }
    std::string names;
    std::string values;
    for (const std::string& each : NamesToPrint(environment, i)) {
      names += " " + each;
      if (environment.contains(each)) values += environment.at(each) + "\n";
    }
    t.Equal(kVariables, "the output of `env" + names + "` in container " + name, output, values);
  }
}

}  // namespace

BEHAVIOUR("properties/pods/environment") {
  t.KeepContainersAlive();
  CheckModel(t, {.generate = DrawEnvironments,
                 .check = CheckEnvironments,
                 .outcomes = {"ended", kNoStart},
                 .covers = {{client::kPods, "spec.containers.env"}, {client::kPods, "spec.containers.envFrom"}},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 80 : 4,
                 .at_once = 4});
}

}  // namespace kp::conformance
