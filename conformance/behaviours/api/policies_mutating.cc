// MutatingAdmissionPolicies: changes that expressions make to what clients write.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kMutatingAdmissionPolicies;
using client::kMutatingAdmissionPolicyBindings;

namespace {

constexpr std::string_view kGroupVersion = "admissionregistration.k8s.io/v1";

Value Applies(std::string_view expression) {
  return Obj({{"patchType", "ApplyConfiguration"}, {"applyConfiguration", Obj({{"expression", expression}})}});
}
Value Patches(std::string_view expression) {
  return Obj({{"patchType", "JSONPatch"}, {"jsonPatch", Obj({{"expression", expression}})}});
}

// About new objects of this resource in the test's namespace.
Value SpecFor(Context& t, std::string_view resource, const Value& mutations) {
  const Value rule = Obj({{"operations", Arr({"CREATE"})},
                          {"apiGroups", Arr({"", "apps", "batch"})},
                          {"apiVersions", Arr({"v1"})},
                          {"resources", Arr({resource})}});
  const Value here = Obj({{"matchLabels", Obj({{"kubernetes.io/metadata.name", t.ns()}})}});
  return Obj({{"matchConstraints", Obj({{"namespaceSelector", here}, {"resourceRules", Arr({rule})}})},
              {"reinvocationPolicy", "Never"},
              {"mutations", mutations}});
}

void PutIntoEffect(Context& t, const Value& spec, std::string_view stem = "change") {
  const std::string name = t.UniqueName(stem);
  t.MustCreate(
      kMutatingAdmissionPolicies,
      Named(name).With("apiVersion", kGroupVersion).With("kind", "MutatingAdmissionPolicy").With("spec", spec));
  t.MustCreate(kMutatingAdmissionPolicyBindings, Named(name)
                                                     .With("apiVersion", kGroupVersion)
                                                     .With("kind", "MutatingAdmissionPolicyBinding")
                                                     .With("spec", Obj({{"policyName", name}})));
}

// What becomes of its data, once they are what is wanted.
void AwaitData(Context& t, const Value& config_map, const Value& wanted) {
  Value data;
  t.Eventually("the data are changed", [&] {
    const auto tried = t.Create(kConfigMaps, config_map, {.dry_run = true});
    if (tried.ok()) data = (*tried)["data"];
    return data == wanted;
  });
}

}  // namespace

BEHAVIOUR("api/policy/changes-objects") {
  const Value apply = Applies(
      "Object{metadata: Object.metadata{labels: {'app': variables.app}},"
      " spec: Object.spec{containers: [Object.spec.containers{name: 'c', workingDir: '/changed'}]}}");
  const Value variables = Arr({Obj({{"name", "app"}, {"expression", "object.metadata.name + '-app'"}})});
  PutIntoEffect(t, SpecFor(t, "pods", Arr({apply})).With("variables", variables));
  Value pod;
  t.Cite("11fbb08d5e 49ac64ab62 4c4b269063 6a2dcdd179 9643fffd82 c3691d2254 c6f2c54bd6 fae42472ac");
  t.Eventually("pods are changed", [&] {
    const auto tried = t.Create(client::kPods, Pod("a", Obj({{"own", "yes"}})), {.dry_run = true});
    if (tried.ok()) pod = *tried;
    return pod["metadata"]["labels"].Has("app");
  });
  t.Cite("11fbb08d5e 36d29e69d8 49ac64ab62 4c4b269063 6a2dcdd179 9643fffd82 c3691d2254 c6f2c54bd6 fae42472ac");
  t.ExpectEq(pod["metadata"]["labels"]["app"], "a-app", "the added label");
  t.ExpectEq(pod["metadata"]["labels"]["own"], "yes", "the pod's own label");
  t.Cite("11fbb08d5e 36d29e69d8 6a2dcdd179 9643fffd82 c3691d2254");
  t.ExpectEq(ContainerOf(pod, "c")["workingDir"], "/changed", "a field of an item");
  t.Expect(pod["spec"]["containers"].size() == 1 + InjectedSidecars().ordinary.size() &&
               !ContainerOf(pod, "c")["image"].empty(),
           "the rest of the container stays");
  t.EndCitation();
  t.Step("a Deployment");
  const Value scale = Applies(
      "Object{metadata: Object.metadata{annotations: {'mutated-by': 'admission-policy'}},"
      " spec: Object.spec{replicas: 1337}}");
  PutIntoEffect(t, SpecFor(t, "deployments", Arr({scale})));
  t.Eventually("it has other replicas and an annotation", [&] {
    const auto tried = t.Create(client::kDeployments, Deployment("a", 1, Obj({{"app", "a"}})), {.dry_run = true});
    return tried.ok() && (*tried)["spec"]["replicas"] == Value(1337) &&
           (*tried)["metadata"]["annotations"]["mutated-by"] == Value("admission-policy");
  });
  t.Step("a Job, whose selector the server generates afterwards");
  PutIntoEffect(t, SpecFor(t, "jobs", Arr({Applies("Object{spec: Object.spec{backoffLimit: 13}}")})));
  const Value job = Named("a").With({"spec", "template", "spec"}, Pod("a")["spec"].With("restartPolicy", "Never"));
  t.Cite("3a111f2269");
  t.Eventually("it has another backoffLimit, and selects its own UID", [&] {
    const auto tried = t.Create(client::kJobs, job, {.dry_run = true});
    return tried.ok() && (*tried)["spec"]["backoffLimit"] == Value(13) &&
           (*tried)["spec"]["selector"]["matchLabels"]["batch.kubernetes.io/controller-uid"] == Value(UidOf(*tried));
  });
  t.EndCitation();
  t.Step("a JSON patch");
  const Value patch = Patches(
      "[JSONPatch{op: 'test', path: '/data/start', value: 'yes'},"
      " JSONPatch{op: 'add', path: '/data/' + jsonpatch.escapeKey('a.b'), value: string(size(object.data))}]");
  PutIntoEffect(t, SpecFor(t, "configmaps", Arr({patch})));
  t.Cite("5f90ff4fa9 8bdf897278 ad0caf443a f2e833a9a9");
  AwaitData(t, ConfigMap("a", Obj({{"start", "yes"}})), Obj({{"start", "yes"}, {"a.b", "1"}}));
  const Value other = Obj({{"start", "no"}});
  t.ExpectEq(t.MustCreate(kConfigMaps, ConfigMap("b", other))["data"], other, "what the test of the patch spares");
}

BEHAVIOUR("api/policy/mutations-must-have-their-type") {
  const auto create = [&](const Value& mutation) {
    const Value policy = Named(t.UniqueName("change")).With("spec", SpecFor(t, "configmaps", Arr({mutation})));
    return t.Create(kMutatingAdmissionPolicies, policy, {.dry_run = true});
  };
  t.Cite("5d354ec2bd");
  for (const char* expression : {"[]", "[1]", "object.x", "[object.x]"})
    t.ExpectInvalid(create(Patches(expression)), "spec.mutations[0].jsonPatch.expression", "must evaluate to");
  t.EndCitation();
  for (const char* expression : {"object.x", "{}", "Object.spec{}", "true ? Object{} : object"})
    t.ExpectInvalid(create(Applies(expression)), "spec.mutations[0].applyConfiguration.expression", "must evaluate to");
  for (const char* expression : {"object.x ? [JSONPatch{op: 'add'}] : []", "object.x ? [] : [JSONPatch{op: 'add'}]",
                                 "object.x.map(a, JSONPatch{op: 'add'})", "[JSONPatch{op: 'add'}] + []"})
    t.Must(create(Patches(expression)), expression);
}

BEHAVIOUR("api/policy/changes-objects-again") {
  const auto adds = [](const std::string& wanted, const std::string& added) {
    return Arr({Patches("'" + wanted + "' in object.data ? [JSONPatch{op: 'add', path: '/data/" + added +
                        "', value: 'yes'}] : []")});
  };
  t.Step("the first one looks for what the second one adds");
  PutIntoEffect(t, SpecFor(t, "configmaps", adds("late", "seen")).With("reinvocationPolicy", "IfNeeded"), "a");
  PutIntoEffect(t, SpecFor(t, "configmaps", adds("late", "missed")), "b");
  PutIntoEffect(t, SpecFor(t, "configmaps", adds("start", "late")), "c");
  t.Cite("961f3dbb54 cc991d5420 e7b660a2e6");
  AwaitData(t, ConfigMap("a", Obj({{"start", "yes"}})), Obj({{"start", "yes"}, {"late", "yes"}, {"seen", "yes"}}));
}

BEHAVIOUR("api/policy/changes-must-be-possible") {
  const auto refused = [&](const Value& mutation, std::string_view field) {
    const Value wrong = Named(t.UniqueName("change"))
                            .With("apiVersion", kGroupVersion)
                            .With("kind", "MutatingAdmissionPolicy")
                            .With("spec", SpecFor(t, "configmaps", Arr({mutation})));
    ExpectCause(t, t.MustFail(t.Create(kMutatingAdmissionPolicies, wrong), 422, "Invalid"), field);
  };
  refused(Patches("JSONPatch{op: 'add'"), "spec.mutations[0].jsonPatch.expression");
  refused(Patches("'text'"), "spec.mutations[0].jsonPatch.expression");
  refused(Applies("{'metadata': {}}"), "spec.mutations[0].applyConfiguration.expression");
  t.Step("a list that would lose its other items");
  const Value replaces =
      Applies("Object{spec: Object.spec{containers: [Object.spec.containers{name: 'c', args: ['x']}]}}");
  PutIntoEffect(t, SpecFor(t, "pods", Arr({replaces})));
  api::ApiStatus refusal;
  t.Cite("24fb4edd0a dfa948c0b3");
  t.Eventually("pods are refused", [&] {
    const auto tried = t.Create(client::kPods, Pod("a"), {.dry_run = true});
    if (!tried.ok()) refusal = tried.error();
    return !tried.ok();
  });
  t.ExpectEq(int64_t{refusal.code()}, int64_t{403}, "code");
  t.EndCitation();
  t.ExpectSays(refusal.message(), "may not mutate atomic arrays, maps or structs: .spec.containers[0].args");
}

}  // namespace kp::conformance
