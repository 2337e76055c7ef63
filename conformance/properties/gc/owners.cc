// Owner references across kinds, namespaces and scopes. Each trial deletes one owner. The other owners serve all
// trials, and are never deleted. The ClusterRoles have no rules.
#include <algorithm>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kOwnerScope{
    "A dependent is collected exactly if all its owners are absent, whatever their kinds. An owner in another "
    "namespace or with another UID is absent. A cluster-scoped object with an owner of a namespaced kind is never "
    "collected.",
    "concepts/overview/working-with-objects/owners-dependents/#owner-references-in-object-specifications",
    "c3435032f6 1f7eeb4257 3984207f57 d9d04aeb70 be8b728008 b02f081eb2 39ab366126"};
constexpr Rule kScopeEvent{
    "A reference to an owner in another namespace causes the warning OwnerRefInvalidNamespace.",
    "concepts/overview/working-with-objects/owners-dependents/#owner-references-in-object-specifications",
    "8d5548a1fe"};
constexpr Rule kOtherKinds{"Foreground waits for blocking dependents of any kind, and Orphan releases them.",
                           "concepts/architecture/garbage-collection/#cascading-deletion"};
constexpr Rule kValidOwners{"A reference needs apiVersion, kind, name and uid. At most one owner is the controller.",
                            "reference/kubernetes-api/common-definitions/object-meta/#System", "2bda2a27dd"};

const std::vector<Value>& OwnerKinds() {
  static const auto* kinds = new std::vector<Value>{"ConfigMap", "Lease", "ClusterRole"};
  return *kinds;
}

const client::Resource& ResourceOfKind(const Value& kind) {
  return kind == Value("ConfigMap") ? client::kConfigMaps
         : kind == Value("Lease")   ? client::kLeases
                                    : client::kClusterRoles;
}

Value OwnerReference(const Value& kind, const Value& owner) {
  return Obj({{"apiVersion", ResourceOfKind(kind).GroupVersion()},
              {"kind", kind},
              {"name", NameOf(owner)},
              {"uid", UidOf(owner)}});
}

// An owner is the one that is `deleted`, a `living` one, the `stale` namesake of a living one, or a `foreign` ConfigMap
// in another namespace.
Value DrawOwners(Draw& draw) {
  const auto owner = [](Draw& inner) {
    return Obj({{"is", inner.Pick("is", {"deleted", "deleted", "deleted", "deleted", "living", "stale", "foreign"})},
                {"kind", inner.Pick("kind", OwnerKinds())}});
  };
  const auto dependent = [&](Draw& inner) {
    return Obj({{"kind", inner.Pick("kind", OwnerKinds())}, {"owners", inner.List("owners", 1, 3, owner)}});
  };
  const auto flawed = [](Draw& inner) {
    return Obj({{"flaw", inner.Pick("flaw", {"none", "controller", "controller", "apiVersion", "kind", "name", "uid"})},
                {"place", inner.Between("place", 0, 2)},
                {"updates", inner.Flag("updates")}});
  };
  return Obj({{"kind", draw.Pick("kind", {"ClusterRole", "ClusterRole", "ConfigMap", "Lease"})},
              {"policy", draw.Pick("policy", {"Background", "Foreground", "Orphan"})},
              {"owned", draw.List("owned", 2, 4, dependent)},
              {"flawed", draw.List("flawed", 1, 4, flawed)}});
}

// The collector has seen the earlier objects of a kind when it deletes new garbage of that kind.
void AwaitCollection(Context& t, const Value& kind) {
  const std::string name = t.UniqueName("garbage");
  const Value reference = OwnerReference("ClusterRole", Named(name + "-owner").With({"metadata", "uid"}, name));
  t.Must(t.Create(ResourceOfKind(kind), Named(name).With({"metadata", "ownerReferences"}, Arr({reference}))),
         "create garbage");
  t.EventuallyGone(ResourceOfKind(kind), name);
}

class Dependents {
 public:
  // `shared` has the references to the living owners by kind, and to the foreign one.
  Dependents(Trial& t, const Value& shared, const Value& input)
      : t_(t),
        shared_(shared),
        input_(input),
        policy_(input["policy"].str()),
        resource_(ResourceOfKind(input["kind"])),
        owner_(t.MustCreate(resource_, Named(t.Name("owner")))) {}

  void Run() {
    for (const Value& drawn : input_["flawed"].items()) CheckValidation(drawn);
    std::set<std::string> kinds;
    for (const Value& drawn : input_["owned"].items()) {
      Add(drawn);
      if (all_.back().has_deleted && policy_ != "Background") kinds.insert(drawn["kind"].str());
    }
    for (const std::string& kind : kinds) AwaitCollection(t_, kind);
    using enum client::Propagation;
    t_.MustDelete(resource_, NameOf(owner_),
                  {policy_ == "Orphan"       ? kOrphan
                   : policy_ == "Foreground" ? kForeground
                                             : kBackground});
    for (const Dependent& each : all_) {
      if (each.blocks) CheckBlocking(each);
    }
    t_.Becomes(
        kOtherKinds, "the owner", [&] { return StateOf(resource_, NameOf(owner_)); }, "gone");
    for (const Dependent& each : all_) {
      if (each.fate == "gone")
        t_.Becomes(
            kOwnerScope, each.description, [&] { return StateOf(each.resource, each.name); }, "gone");
      if (each.is_reported) CheckEvent(each);
    }
    const auto stays = [](const Dependent& each) { return each.fate == "alive"; };
    if (std::ranges::any_of(all_, stays)) AwaitCollection(t_, "ConfigMap");
    for (const Dependent& each : all_) {
      if (stays(each)) t_.Equal(kOwnerScope, each.description, StateOf(each.resource, each.name), "alive");
      t_.Saw(each.fate);
    }
  }

 private:
  struct Dependent {
    client::Resource resource;
    std::string name;
    std::string description;
    std::string fate = "gone";  // or "alive", or "either"
    bool has_deleted = false;
    bool blocks = false;  // It also has a finalizer.
    bool is_reported = false;
  };

  void Add(const Value& drawn) {
    const std::string name = t_.Name(std::to_string(all_.size()));
    Dependent made{ResourceOfKind(drawn["kind"]), name, "the dependent " + name + ", " + api::ToJson(drawn) + ","};
    std::vector<Value> references;
    bool has_absent = false;
    for (const Value& owner : drawn["owners"].items()) {
      const std::string is = owner["is"].str();
      Value reference = is == "deleted" ? OwnerReference(input_["kind"], owner_)
                                        : shared_[is == "foreign" ? is : owner["kind"].str()];
      if (is == "stale") reference = reference.With("uid", name + "-" + owner["kind"].str());
      if (std::ranges::count(references, reference) > 0) continue;
      references.push_back(reference);
      const bool is_unresolvable = !made.resource.namespaced && ResourceOfKind(reference["kind"]).namespaced;
      if (is == "living" || is_unresolvable) made.fate = "alive";
      made.has_deleted |= is == "deleted";
      made.is_reported |= is == "foreign";
      has_absent |= is == "stale" || is == "foreign";
    }
    // The collector may or may not remove the references to absent owners before the object is orphaned.
    if (made.fate == "gone" && made.has_deleted && policy_ == "Orphan") made.fate = has_absent ? "either" : "alive";
    made.blocks = made.fate == "gone" && made.has_deleted && policy_ == "Foreground";
    for (Value& reference : references)
      reference = made.blocks ? reference.With("blockOwnerDeletion", true) : reference;
    const Value object =
        Named(name).With({"metadata", "finalizers"}, made.blocks ? Arr({"kubeproof.test/hold"}) : Arr({}));
    t_.MustCreate(made.resource, object.With({"metadata", "ownerReferences"}, Value::Array(std::move(references))));
    all_.push_back(made);
  }

  Value StateOf(const client::Resource& resource, const std::string& name) {
    const Context::ApiResult found = t_.Get(resource, name);
    if (!found.ok() && found.error().code() == 404) return "gone";
    return IsTerminating(t_.Must(found, "get " + name)) ? "terminating" : "alive";
  }

  void CheckBlocking(const Dependent& dependent) {
    t_.Becomes(
        kOtherKinds, dependent.description, [&] { return StateOf(dependent.resource, dependent.name); }, "terminating");
    t_.Equal(kOtherKinds, "the owner of " + dependent.description, StateOf(resource_, NameOf(owner_)), "terminating");
    t_.MustPatch(dependent.resource, dependent.name, client::PatchType::kMerge, Yaml("{metadata: {finalizers: null}}"));
    t_.Saw("blocked");
  }

  void CheckEvent(const Dependent& dependent) {
    // Events may be lost.
    if (t_.UnderFaults()) return;
    const client::ObjectRef events{client::kEvents, dependent.resource.namespaced ? t_.ns() : "default", "", ""};
    const client::ListOptions options{"", "reason=OwnerRefInvalidNamespace,involvedObject.name=" + dependent.name};
    t_.Becomes(
        kScopeEvent, "the type of the Event about " + dependent.description,
        [&] { return Value(t_.Must(t_.ListAt(events, options), "list Events")["items"][0]["type"]); }, "Warning");
    t_.Saw("reported");
  }

  void CheckValidation(const Value& drawn) {
    const std::string flaw = drawn["flaw"].str();
    const auto place = static_cast<size_t>(drawn["place"].AsInt());
    Value references;
    for (size_t i = 0; i < 3; ++i) {
      const Value reference = shared_[OwnerKinds()[i].str()].With("controller", (i == place) != (flaw == "controller"));
      references = references.Append(i == place && flaw != "controller" ? reference.Without(flaw) : reference);
    }
    const bool updates = drawn["updates"].AsBool();
    const Value object =
        Named(updates ? NameOf(owner_) : t_.Name("new")).With({"metadata", "ownerReferences"}, references);
    const Context::ApiResult result =
        updates ? t_.Patch(resource_, NameOf(owner_), client::PatchType::kMerge, object, "", {.dry_run = true})
                : t_.Create(resource_, object, {.dry_run = true});
    t_.Equal(kValidOwners, "the list of owners " + api::ToJson(references), result.ok() ? "accepted" : "rejected",
             flaw == "none" ? "accepted" : "rejected");
  }

  Trial& t_;
  const Value shared_;
  const Value input_;
  const std::string policy_;
  const client::Resource resource_;
  const Value owner_;
  std::vector<Dependent> all_;
};

}  // namespace

BEHAVIOUR("properties/gc/owners") {
  Value shared;
  const Value living = Named(t.ns());
  for (const Value& kind : OwnerKinds())
    shared = shared.With(kind.str(), OwnerReference(kind, t.MustCreate(ResourceOfKind(kind), living)));
  t.MustCreate(client::kNamespaces, Named(t.ns() + "-2"));
  const Value foreign = t.Must(t.CreateAt({client::kConfigMaps, t.ns() + "-2", "", ""}, living), "create a namesake");
  shared = shared.With("foreign", OwnerReference("ConfigMap", foreign));
  AwaitCollection(t, "ConfigMap");
  CheckModel(t, {.generate = DrawOwners,
                 .check = [&](Trial& trial, const Value& input) { Dependents(trial, shared, input).Run(); },
                 .outcomes = {"gone", "alive", "blocked"},
                 .trials = 18});
}

}  // namespace kp::conformance
