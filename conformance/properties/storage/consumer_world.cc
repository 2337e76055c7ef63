#include "conformance/properties/storage/consumer_world.h"

#include <algorithm>
#include <set>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/properties/selected_labels.h"

namespace kp::conformance::consumer_model {
namespace {

constexpr char kZone[] = "topology.kubernetes.io/zone";
constexpr const char* kNodeLabels[] = {"{rack: a, row: x}", "{rack: a, row: z}", "{rack: b, row: x}"};
// It allows all nodes but the first.
constexpr char kTopologies[] =
    "[{matchLabelExpressions: [{key: rack, values: [a]}, {key: row, values: [z]}]},"
    " {matchLabelExpressions: [{key: rack, values: [c, b]}]}]";

std::string ClassName(const World& world, size_t lane, const std::string& stem) {
  return world.name + "-" + std::to_string(lane) + "-" + stem;
}

Value DrawReach(Draw& draw) {
  const auto requirement = [](Draw& inner) {
    return inner.Pick(
        "requirement",
        {Yaml("{key: rack, operator: In, values: [a]}"), Yaml("{key: rack, operator: NotIn, values: [a]}"),
         Yaml("{key: row, operator: In, values: [x]}"), Yaml("{key: row, operator: In, values: [w, z]}")});
  };
  return Obj({{"terms", draw.List("terms", draw.Flag("maybe-anywhere", 3) ? 0 : 1, 2, [&](Draw& inner) {
                 return Obj({{"matchExpressions", inner.List("matchExpressions", 1, 2, requirement)}});
               })}});
}

Value SpecOf(const World& world, size_t lane, const Value& drawn) {
  return Obj(
      {{"accessModes", Arr({drawn["mode"]})}, {"storageClassName", ClassName(world, lane, drawn["class"].str())}});
}

// Whether the claims from the index `next` on can be served without the volumes that are `taken`.
bool CanServe(const World& world, const State& state, const std::string& node, const Value& claims, size_t next,
              const std::set<std::string>& taken) {
  if (next == claims.size()) return true;
  const Value& claim = state.claims.at(claims[next].str());
  const auto serves_rest = [&](const std::string& volume) {
    std::set<std::string> more = taken;
    more.insert(volume);
    return CanServe(world, state, node, claims, next + 1, more);
  };
  if (claim["late"].AsBool()) return false;
  if (const auto bound = state.bound.find(claims[next].str()); bound != state.bound.end()) {
    return Reaches(world, node, state.volumes.at(bound->second)) && serves_rest("");
  }
  const bool is_in_topology = claim["class"] == Value("zoned") && node != world.nodes[0]["name"].str();
  if (claim["class"] == Value("dynamic") || is_in_topology) return serves_rest("");
  return std::ranges::any_of(state.volumes, [&](const auto& each) {
    return !taken.contains(each.first) && Fits(claim, each.second) && Reaches(world, node, each.second) &&
           serves_rest(each.first);
  });
}

}  // namespace

World MakeWorld(Context& t, const std::string& other_namespace) {
  World world{t.UniqueName("w"), other_namespace};
  for (size_t lane = 0; lane < size_t{kLanes}; ++lane) {
    for (const std::string stem : {"static", "zoned", "dynamic", "immediate"}) {
      Value made = Named(ClassName(world, lane, stem));
      made = made.With("provisioner", stem == "static" ? "kubernetes.io/no-provisioner" : kDriver);
      if (stem != "immediate") made = made.With("volumeBindingMode", "WaitForFirstConsumer");
      if (stem != "static") made = made.With("allowVolumeExpansion", stem == "dynamic");
      if (stem == "zoned") made = made.With("allowedTopologies", Yaml(kTopologies));
      t.MustCreate(client::kStorageClasses, made);
    }
  }
  for (const char* text : kNodeLabels) {
    const Value own = Yaml(text);
    const Value labels = own.With(kWorldLabel, world.name).With(kZone, world.name + own["row"].str());
    const std::string name = BareNode(t, {.cpu = "100", .memory = "100Gi", .pods = 100, .labels = labels});
    world.nodes.push_back(Obj({{"name", name}, {"labels", labels.With("kubernetes.io/hostname", name)}}));
  }
  // A controller that does not know a class yet would bind its claims at once. This claim has the last class.
  const Value drawn = Yaml("{class: immediate, size: 1, mode: ReadWriteOnce}");
  t.MustCreate(client::kPersistentVolumeClaims, ClaimObject(world, kLanes - 1, "probe", drawn));
  t.EventuallyObject(client::kPersistentVolumeClaims, "probe", "it names the provisioner of its class",
                     [](const Value& claim) { return claim["metadata"]["annotations"].Has(kProvisionerAnnotation); });
  t.MustDelete(client::kPersistentVolumeClaims, "probe");
  t.EventuallyGone(client::kPersistentVolumeClaims, "probe");
  return world;
}

Value DrawConsumers(Draw& draw) {
  const std::vector<Value> classes = {"static", "static", "static", "zoned", "zoned", "dynamic", "immediate"};
  const Value usual = draw.Pick("class", classes);
  const auto storage = [&](Draw& inner, const Value& rest) {
    const Value drawn = rest.With("class", inner.Flag("other-class", 5) ? inner.Pick("class", classes) : usual);
    return drawn.With("size", inner.Between("size", 1, 2));
  };
  const auto claim = [&](Draw& inner) {
    const Value drawn = storage(inner, Value::EmptyObject());
    const std::string kind = inner.Text("kind", {"plain", "plain", "plain", "plain", "late", "affinity", "zone"});
    if (kind == "zone") return drawn.With("volume", Obj({{"zone", inner.Pick("zone", {"x", "z"})}}));
    if (kind == "affinity") return drawn.With("volume", DrawReach(inner));
    return drawn.With("late", kind == "late" && drawn["class"] != Value("immediate"));
  };
  const auto pod = [](Draw& inner) {
    return Obj({{"claims", inner.Subset("claims", {0, 1, 2}, 1)},
                {"nodes", inner.Pick("nodes", {nullptr, Yaml("{rack: a}"), Yaml(kNodeLabels[0]), Yaml(kNodeLabels[1]),
                                               Yaml(kNodeLabels[2])})},
                {"terminating", inner.Flag("terminating", 3)}});
  };
  Value input =
      Obj({{"mode", draw.Pick("mode", {"ReadWriteMany", "ReadWriteMany", "ReadWriteOncePod"})},
           {"volumes", draw.List("volumes", 0, 5, [&](Draw& inner) { return storage(inner, DrawReach(inner)); })},
           {"claims", draw.List("claims", 1, 3, claim)},
           {"pods", draw.List("pods", 1, 3, pod)},
           {"resize", draw.Pick("resize", {"3Gi", "3Gi", "1023Mi"})},
           {"bystander", draw.Flag("bystander", 4)}});
  draw.Set(input, "surplus",
           {nullptr, nullptr, nullptr, Yaml("{}"), Yaml("{pv.kubernetes.io/bound-by-controller: 'yes'}")});
  return input;
}

Value VolumeObject(const World& world, size_t lane, const std::string& name, const Value& drawn) {
  Value spec = SpecOf(world, lane, drawn).With("csi", Obj({{"driver", kDriver}, {"volumeHandle", name}}));
  spec = spec.With({"capacity", "storage"}, std::to_string(drawn["size"].AsInt()) + "Gi");
  if (!drawn["terms"].empty()) spec = spec.With({"nodeAffinity", "required", "nodeSelectorTerms"}, drawn["terms"]);
  const Value volume = Named(name).With("spec", spec);
  return drawn.Has("zone") ? WithLabels(volume, Obj({{kZone, world.name + drawn["zone"].str()}})) : volume;
}

Value ClaimObject(const World& world, size_t lane, const std::string& name, const Value& drawn) {
  const std::string size = std::to_string(drawn["size"].AsInt()) + "Gi";
  return Named(name).With("spec", SpecOf(world, lane, drawn).With({"resources", "requests", "storage"}, size));
}

bool Fits(const Value& claim, const Value& volume) {
  return claim["class"] == volume["class"] && claim["size"].AsInt() <= volume["size"].AsInt();
}

bool Reaches(const World& world, const std::string& node, const Value& volume) {
  const Value& labels =
      (*std::ranges::find_if(world.nodes, [&](const Value& each) { return each["name"].str() == node; }))["labels"];
  if (volume.Has("zone")) return volume["zone"] == labels["row"];
  return volume["terms"].empty() || std::ranges::any_of(volume["terms"].items(), [&](const Value& term) {
           return AreSelectedLabels(labels, term);
         });
}

bool IsUsed(const State& state, const std::string& claim) {
  return std::ranges::any_of(state.users, [&](const auto& each) {
    return std::ranges::count(each.second["claims"].items(), Value(claim)) > 0;
  });
}

std::vector<Value> NodesFor(const World& world, const State& state, const Value& pod) {
  const auto is_used = [&](const Value& claim) { return IsUsed(state, claim.str()); };
  if (pod["mode"] == Value("ReadWriteOncePod") && std::ranges::any_of(pod["claims"].items(), is_used)) return {};
  std::set<std::string> taken;
  for (const auto& [claim, volume] : state.bound) taken.insert(volume);
  std::vector<Value> allowed;
  for (const Value& node : world.nodes) {
    if (AreSelectedLabels(node["labels"], Obj({{"matchLabels", pod["nodes"]}})) &&
        CanServe(world, state, node["name"].str(), pod["claims"], 0, taken)) {
      allowed.push_back(node["name"]);
    }
  }
  return allowed;
}

}  // namespace kp::conformance::consumer_model
