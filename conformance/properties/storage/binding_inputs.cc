#include "conformance/properties/storage/binding_inputs.h"

#include <algorithm>

#include "conformance/properties/selected_labels.h"
#include "reference/api/quantity.h"

namespace kp::conformance::binding_model {
namespace {

constexpr char kClassAnnotation[] = "volume.beta.kubernetes.io/storage-class";

// With a `base`, most fields are copied from it, so that claims and volumes differ in few of them.
Value DrawStorage(Draw& draw, const Value& base) {
  Value storage = base;
  const auto varies = [&](const std::string& name) { return base.is_null() || draw.Flag("other-" + name, 7); };
  const auto vary = [&](const std::string& name, const std::vector<Value>& options) {
    if (varies(name)) storage = storage.With(name, draw.Pick(name, options));
  };
  vary("size", {"1Gi", "1073741824", "1073741823", "1073741825", "1G", "2Gi"});
  vary("storageClassName", {"$T-a", "$T-ab"});
  vary("volumeMode", {nullptr, "Filesystem", "Block"});
  vary("volumeAttributesClassName", {nullptr, nullptr, "$T-gold", "$T-silver"});
  if (!varies("accessModes")) return storage;
  if (draw.Flag("ReadWriteOncePod", 5)) return storage.With("accessModes", Arr({"ReadWriteOncePod"}));
  return storage.With("accessModes", draw.Subset("accessModes", {"ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"}, 1));
}

Value DrawVolumeLabels(Draw& draw) {
  Value labels = Obj({{"trial", "$T"}});
  for (const char* key : {"a", "b"}) draw.Set(labels, key, {nullptr, "x", "y"});
  return labels;
}

Value DrawVolume(Draw& draw, const Value& base) {
  Value volume = DrawStorage(draw, base).With("labels", draw.One("labels", DrawVolumeLabels));
  volume = volume.With("class-in-annotation", draw.Flag("class-in-annotation", 8));
  if (!draw.Flag("reserved", 3)) return volume;
  return volume.With("claimRef", Obj({{"name", draw.Pick("name", {"$T-c0", "$T-c1"})},
                                      {"namespace", draw.Pick("namespace", {"$NS", "$NS", "$NS", "$T-other"})}}));
}

Value DrawVolumeSelector(Draw& draw) {
  Value selector = Obj({{"matchExpressions", draw.List("matchExpressions", 0, 2, [](Draw& inner) {
                           const std::string op = inner.Text("operator", {"In", "NotIn", "Exists", "DoesNotExist"});
                           const Value expression = Obj({{"key", inner.Pick("key", {"a", "b"})}, {"operator", op}});
                           if (!op.ends_with("In")) return expression;
                           return expression.With("values", inner.Subset("values", {"x", "y"}, 1));
                         })}});
  draw.Set(selector, "matchLabels", {nullptr, nullptr, Yaml("{a: x}")});
  return selector;
}

Value DrawClaim(Draw& draw, const Value& base) {
  Value claim = DrawStorage(draw, base).With("selector", draw.Maybe("selector", DrawVolumeSelector));
  if (draw.Flag("names-a-volume", 3)) draw.Set(claim, "volumeName", {"$T-v0", "$T-v1", "$T-v1", "$T-v2"});
  if (claim["volumeAttributesClassName"].is_null() && draw.Flag("empty-attributes-class")) {
    claim = claim.With("volumeAttributesClassName", "");
  }
  return claim.With("class-in-annotation", draw.Flag("class-in-annotation", 8));
}

Value SpecOfStorage(const Value& drawn) {
  Value spec;
  for (const api::Member& member : drawn.members()) {
    if (!member.value.is_null()) spec = spec.With(member.key.text(), member.value);
  }
  return spec.Without("size").Without("labels").Without("class-in-annotation");
}

// The annotation takes precedence over the field, which gets the other class.
Value WithClassInAnnotation(const Value& object) {
  const std::string name = object["spec"]["storageClassName"].str();
  return object.With({"metadata", "annotations", kClassAnnotation}, name)
      .With({"spec", "storageClassName"}, name.ends_with("b") ? name.substr(0, name.size() - 1) : name + "b");
}

}  // namespace

Value DrawBindings(Draw& draw) {
  const Value base = draw.One("base", [](Draw& inner) { return DrawStorage(inner, Value()); });
  const auto step = [&](Draw& inner) {
    const std::string action =
        inner.Text("action", {"delete claim", "replace claim", "delete both", "reclaim", "add", "relabel", "refit"});
    const Value drawn = Obj({{"action", action}, {"index", inner.Between("index", 0, 2)}});
    if (action == "add") return drawn.With("volume", DrawVolume(inner, base));
    return action == "relabel" ? drawn.With("labels", inner.One("labels", DrawVolumeLabels)) : drawn;
  };
  return Obj({{"base", base.With("labels", draw.One("labels", DrawVolumeLabels))},
              {"volumes", draw.List("volumes", 0, 3, [&](Draw& inner) { return DrawVolume(inner, base); })},
              {"claims", draw.List("claims", 1, 7, [&](Draw& inner) { return DrawClaim(inner, base); })},
              {"steps", draw.List("steps", 0, 3, step)},
              {"lose", draw.Flag("lose", 4)}});
}

Value WithoutAttributesClasses(const Value& input) {
  Value rest = input.is_object() ? input.Without("volumeAttributesClassName") : input;
  for (size_t i = 0; i < input.items().size(); ++i) rest = rest.WithItem(i, WithoutAttributesClasses(input[i]));
  for (const api::Member& member : input.members()) {
    if (rest.Has(member.key.text())) rest = rest.With(member.key.text(), WithoutAttributesClasses(member.value));
  }
  return rest;
}

Value VolumeObject(const std::string& name, const Value& drawn) {
  const Value csi = Obj({{"driver", "none.kubeproof.test"}, {"volumeHandle", name}});
  const Value spec = SpecOfStorage(drawn).With({"capacity", "storage"}, drawn["size"]).With("csi", csi);
  const Value volume =
      WithLabels(Named(name), drawn["labels"]).With("spec", spec.With("persistentVolumeReclaimPolicy", "Retain"));
  return drawn["class-in-annotation"].AsBool() ? WithClassInAnnotation(volume) : volume;
}

Value ClaimObject(Trial& t, const std::string& name, const Value& drawn) {
  const Value spec = SpecOfStorage(drawn).With({"resources", "requests", "storage"}, drawn["size"]);
  const Value claim = WithLabels(Named(name), Obj({{"trial", t.prefix()}})).With("spec", spec);
  if (!drawn["class-in-annotation"].AsBool()) return claim;
  if (drawn["selector"].is_null()) return WithClassInAnnotation(claim);
  // The selector keeps the claim from other volumes and from provisioners, even if a cluster ignores the annotation.
  return claim.Without({"spec", "storageClassName"})
      .With({"metadata", "annotations", kClassAnnotation}, drawn["storageClassName"])
      .With({"spec", "selector", "matchLabels", "trial"}, t.prefix());
}

Value ClassOf(const Value& object) {
  const Value& annotated = object["metadata"]["annotations"][kClassAnnotation];
  return annotated.is_null() ? object["spec"]["storageClassName"] : annotated;
}

std::set<std::string> ModesIn(const Value& part) {
  std::set<std::string> modes;
  for (const Value& mode : part["accessModes"].items()) modes.insert(mode.str());
  return modes;
}

std::string Mismatch(const Value& claim, const Value& volume) {
  const Value& wanted = claim["spec"];
  const Value& offered = volume["spec"];
  const Value& reserved = offered["claimRef"];
  if (!reserved.is_null() &&
      (reserved["name"].str() != NameOf(claim) || reserved["namespace"] != claim["metadata"]["namespace"])) {
    return "claimRef";
  }
  if (wanted.Has("volumeName") && wanted["volumeName"].str() != NameOf(volume)) return "volumeName";
  if (wanted["volumeMode"].AsString("Filesystem") != offered["volumeMode"].AsString("Filesystem")) return "volumeMode";
  const auto size = api::Quantity::OrZero;
  if (size(offered["capacity"]["storage"]) < size(wanted["resources"]["requests"]["storage"])) return "size";
  if (!std::ranges::includes(ModesIn(offered), ModesIn(wanted))) return "accessModes";
  if (ClassOf(volume) != ClassOf(claim)) return "class";
  const bool is_chosen = wanted.Has("volumeName") || !reserved.is_null();
  if (!AreSelectedLabels(volume["metadata"]["labels"], wanted["selector"])) return is_chosen ? "unspecified" : "labels";
  if (wanted["volumeAttributesClassName"].str() == offered["volumeAttributesClassName"].str()) return "";
  return is_chosen ? "unspecified" : "attributes class";
}

}  // namespace kp::conformance::binding_model
