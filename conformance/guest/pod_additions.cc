#include "conformance/guest/pod_additions.h"

#include <algorithm>

#include "conformance/guest/admission_changes.h"
#include "conformance/test_image.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr char kEveryContainer[] = "everyContainer";
constexpr const char* kListsOfContainers[] = {"initContainers", "containers"};
// Other fields replace a value, or name nodes, schedulers and runtimes that the simulator does not have.
constexpr std::string_view kImitablePodFields[] = {
    "automountServiceAccountToken", "dnsConfig",   "hostAliases", "securityContext",
    "shareProcessNamespace",        "tolerations", "volumes"};
constexpr std::string_view kImitableContainerFields[] = {"env", "resources", "securityContext", "volumeMounts"};

bool IsSameItem(const Value& one, const Value& other) {
  return one.Has("name") ? one["name"] == other["name"] : one == other;
}

bool HasItem(const Value& list, const Value& item) {
  return std::ranges::any_of(list.items(), [&](const Value& each) { return IsSameItem(item, each); });
}

// The parts of `made` that `sent` does not have; null if there are none.
Value GainedParts(const Value& sent, const Value& made) {
  Value gained;
  for (const Value& item : made.items()) {
    if (!HasItem(sent, item) && !IsAddedByKubernetes(item)) gained = gained.Append(item);
  }
  for (const auto& [key, value] : made.members()) {
    if (Value part = GainedParts(sent[key.text()], value); !part.is_null()) gained = gained.With(key.text(), part);
  }
  return made.is_array() || made.is_object() || !sent.is_null() ? gained : made;
}

Value WithMissingParts(Value own, const Value& more) {
  if (own.is_null()) return more;
  for (const Value& item : more.items()) {
    if (own.is_array() && !HasItem(own, item)) own = own.Append(item);
  }
  for (const auto& [key, value] : more.members()) {
    if (own.is_object()) own = own.With(key.text(), WithMissingParts(own[key.text()], value));
  }
  return own;
}

// Only the names of volumes and variables are kept, because their sources do not exist in the simulator.
Value WithoutSources(const Value& object, const char* list, const Value& source) {
  Value items;
  for (const Value& item : object[list].items()) items = items.Append(source.With("name", item["name"]));
  return items.is_null() ? object : object.With(list, items);
}

Value WithoutDefaults(Value container, const std::set<std::string>& defaulted) {
  for (const std::string& name : defaulted) {
    container = container.Without({"resources", "requests", name}).Without({"resources", "limits", name});
  }
  return container;
}

Value GainedFields(const Value& sent, const Value& made, const auto& fields) {
  Value gained;
  for (const std::string_view field : fields) {
    if (Value part = GainedParts(sent[field], made[field]); !part.is_null()) gained = gained.With(field, part);
  }
  return gained;
}

Value SimulatedSidecar(const Value& container, bool runs_on) {
  Value sidecar = Obj({{"name", container["name"]},
                       {"image", kBundledImage},
                       {"imagePullPolicy", "IfNotPresent"},
                       {"args", Arr({runs_on ? "sleep" : "true"})}});
  for (const char* field : {"resources", "restartPolicy", "securityContext"}) {
    if (container.Has(field)) sidecar = sidecar.With(field, container[field]);
  }
  return sidecar;
}

}  // namespace

Value AdditionsTo(const Value& sent, const Value& made, const std::set<std::string>& defaulted) {
  const Value& own = sent["spec"]["containers"][0];
  Value spec = WithoutSources(GainedFields(sent["spec"], made["spec"], kImitablePodFields), "volumes",
                              Obj({{"emptyDir", Value::EmptyObject()}}));
  Value additions;
  for (const std::string_view list : kListsOfContainers) {
    for (const Value& container : made["spec"][list].items()) {
      if (!IsSameItem(own, container)) {
        const bool runs_on = list == "containers" || container.Has("restartPolicy");
        spec = spec.With(list, spec[list].Append(SimulatedSidecar(container, runs_on)));
        continue;
      }
      const Value fields = GainedFields(own, WithoutDefaults(container, defaulted), kImitableContainerFields);
      if (!fields.is_null()) additions = additions.With(kEveryContainer, WithoutSources(fields, "env", {}));
    }
  }
  const std::string_view maps[] = {"annotations", "labels"};
  const Value metadata =
      GainedFields(sent["metadata"], made["metadata"], maps).Without({"annotations", "kubernetes.io/limit-ranger"});
  if (!GainedParts({}, metadata).is_null()) additions = additions.With("metadata", metadata);
  return spec.is_null() ? additions : additions.With("spec", spec);
}

bool IsImitable(std::string_view path) {
  const std::string_view field = path.substr(path.rfind('.') + 1);
  if (path.ends_with(']')) return true;  // an added container
  return path.contains(']') ? std::ranges::contains(kImitableContainerFields, field)
                            : std::ranges::contains(kImitablePodFields, field);
}

Value WithAdditions(const Value& pod, const Value& additions, const Sidecars& sidecars) {
  Value spec = pod["spec"];
  if (spec["containers"].items().empty()) return pod;
  for (size_t i = 0; i < spec["containers"].size(); ++i) {
    const Value container = WithMissingParts(spec["containers"][i], additions[kEveryContainer]);
    spec = spec.With("containers", spec["containers"].WithItem(i, container));
  }
  for (const char* list : kListsOfContainers) {
    const Value& added = additions["spec"][list];
    if (added.is_null() || sidecars.offsets[list].AsInt() == 0) continue;
    spec = spec.With(list, WithMissingParts(added, spec[list]));
  }
  return WithMissingParts(pod.With("spec", spec), additions.Without(kEveryContainer));
}

std::vector<std::string> NamesOfAdditions(const Value& additions) {
  std::set<std::string> names;
  for (const char* part : {"metadata", "spec", kEveryContainer}) {
    for (const auto& [key, value] : additions[part].members()) {
      if (!std::ranges::contains(kListsOfContainers, key.text())) {
        names.emplace(key.text());
        continue;
      }
      for (const Value& container : value.items()) names.insert("the container " + container["name"].str());
    }
  }
  return {names.begin(), names.end()};
}

}  // namespace kp::conformance
