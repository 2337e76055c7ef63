#include "conformance/behaviours/controllers/scenario.h"

#include <algorithm>

#include "conformance/behaviours/nodes/open_nodes.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::conformance::scenario {
namespace {

Value Overlay(Value object, const Value& patch) {
  if (!patch.is_object() || !object.is_object()) return patch;
  for (const api::Member& member : patch.members()) {
    const std::string_view key = member.key.text();
    object = member.value.is_null() ? object.Without(key) : object.With(key, Overlay(object[key], member.value));
  }
  return object;
}

bool Matches(const Value& actual, const Value& pattern) {
  if (pattern.is_null()) return actual.empty();
  if (pattern.is_object()) {
    return std::ranges::all_of(pattern.members(),
                               [&](const api::Member& each) { return Matches(actual[each.key.text()], each.value); });
  }
  if (pattern.is_array()) return std::ranges::equal(actual.items(), pattern.items(), Matches);
  return actual == pattern || (actual.is_null() && pattern == Value(0));
}

}  // namespace

Value Fields(std::string_view fields) { return *api::ParseYaml("{" + std::string(fields) + "}"); }

Value Merged(const Value& object, std::string_view fields) { return Overlay(object, Fields(fields)); }

Value Edit(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields) {
  t.Step("patch " + resource.plural + "/" + name + " with " + std::string(fields));
  return t.MustPatch(resource, name, client::PatchType::kMerge, Fields(fields));
}

void EditStatus(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields) {
  t.Step("report for " + resource.plural + "/" + name + " the status " + std::string(fields));
  t.Must(t.Patch(resource, name, client::PatchType::kMerge, Obj({{"status", Fields(fields)}}), "status"),
         "write the status");
}

bool HasFields(const Value& object, std::string_view fields) { return Matches(object, Fields(fields)); }

void ExpectFields(Context& t, const Value& object, std::string_view fields) {
  t.Expect(HasFields(object, fields),
           std::string(fields) + " in " + api::ToJson(object.Without({"metadata", "managedFields"})));
}

Value AwaitFields(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields) {
  return t.EventuallyObject(resource, name, fields, [&](const Value& object) { return HasFields(object, fields); });
}

Value AwaitStatus(Context& t, const client::Resource& resource, const std::string& name, std::string_view fields) {
  return t.EventuallyObject(resource, name, "a current status {" + std::string(fields) + "}", [&](const Value& now) {
    return now["status"]["observedGeneration"] == now["metadata"]["generation"] && HasFields(now["status"], fields);
  });
}

void AwaitWords(Context& t, const std::string& what, FunctionRef<Words()> read, std::string_view expected) {
  std::string last;
  try {
    t.Eventually(what + " are [" + std::string(expected) + "]", [&] {
      Words words = read();
      std::ranges::sort(words);
      last = Join(words, " ");
      return last == expected;
    });
  } catch (TestEnd& end) {
    end.message += "\nlast seen: [" + last + "]";
    throw;
  }
}

void AwaitEach(Context& t, const client::Resource& resource, const std::string& selector,
               FunctionRef<std::string(const Value&)> describe, std::string_view expected) {
  const auto read = [&] {
    Words words;
    for (const Value& object : t.MustList(resource, {.label_selector = selector})) {
      if (!IsTerminating(object)) words.push_back(describe(object));
    }
    return words;
  };
  AwaitWords(t, "the " + resource.plural + " with " + selector, read, expected);
}

void AwaitNames(Context& t, const client::Resource& resource, const std::string& selector, std::string_view expected) {
  const auto name = [](const Value& object) { return NameOf(object); };
  AwaitEach(t, resource, selector, name, expected);
}

Value IdleWorkload(Context& t, const client::Resource& kind, const std::string& name, int pods) {
  const Value labels = Obj({{"app", name}});
  Value spec = ReplicaSet(name, pods, labels)["spec"];
  if (kind == client::kReplicationControllers) spec = spec.With("selector", labels);
  if (kind == client::kDeployments) spec = spec.With("progressDeadlineSeconds", 86400);
  if (kind == client::kStatefulSets) spec = Merged(spec, "podManagementPolicy: Parallel, serviceName: none");
  if (kind == client::kJobs) {
    spec = Merged(spec, "replicas: null, selector: null, template: {spec: {restartPolicy: Never}}");
    spec = spec.With("parallelism", pods).With("completions", pods);
  }
  if (kind == client::kDaemonSets) spec = spec.Without("replicas").With({"template", "spec"}, IdleDaemonSpec(t, pods));
  return WithUnscheduledPods(Named(name).With("spec", spec));
}

Words StartWorkload(Context& t, const client::Resource& kind, const std::string& name, int pods,
                    std::string_view spec) {
  t.Step("create " + kind.plural + "/" + name);
  t.MustCreate(kind, Merged(IdleWorkload(t, kind, name, pods), "spec: {" + std::string(spec) + "}"));
  return AwaitActivePods(t, "app=" + name, static_cast<size_t>(pods));
}

Value UnscheduledPod(std::string_view name, std::string_view labels) {
  return Pod(name, Fields(labels)).With({"spec", "schedulerName"}, "no-such-scheduler");
}

std::string OtherNamespace(Context& t, const std::vector<Value>& pods) {
  const std::string ns = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  t.Eventually("the other namespace has its default ServiceAccount", [&] {
    return t.GetAt({client::kServiceAccounts, ns, "default", ""}).ok();
  });
  for (const Value& pod : pods) t.Must(t.CreateAt({client::kPods, ns, "", ""}, pod), "create a pod there");
  return ns;
}

Value ReferenceTo(const Value& owner) {
  return Obj(
      {{"apiVersion", owner["apiVersion"]}, {"kind", owner["kind"]}, {"name", NameOf(owner)}, {"uid", UidOf(owner)}});
}

Value WithOwners(const Value& object, const Value& references) {
  return object.With({"metadata", "ownerReferences"}, references);
}

std::string Ago(Context& t, Duration age) { return "'" + FormatRfc3339(t.cluster().env().Wall() - age) + "'"; }

}  // namespace kp::conformance::scenario
