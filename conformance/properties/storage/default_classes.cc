// The default StorageClass of new and of waiting claims, while classes are added, marked, unmarked and deleted.
#include <map>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

constexpr Rule kDefaultClass{
    "A new claim without a class gets the newest class that is marked as the default with the value true, if any.",
    "concepts/storage/storage-classes/#default-storageclass",
    "f7034d350a 2ff969a4bd d78da854a9 679409d9a9 15848630bb f4497cc4e7"};
constexpr Rule kLaterClass{
    "A claim without a class gets the default class as soon as there is one. All other claims keep their class.",
    "concepts/storage/persistent-volumes/#retroactive-default-storageclass-assignment", "ea25d584ef ff25d54b79"};

Value DrawClassChanges(Draw& draw) {
  return draw.List("steps", 3, 12, [](Draw& inner) {
    return Obj({{"class", inner.Pick("class", {"$T-a", "$T-b", "$T-c"})},
                {"mark", inner.Pick("mark", {"true", "true", "true", "true", "false", "yes", nullptr, "deleted"})},
                {"claim", inner.Pick("claim", {"none", "unset", "unset", "empty", "named", "annotated"})}});
  });
}

Value ClaimOfKind(const std::string& name, const std::string& kind) {
  const Value claim =
      Named(name).With("spec", Yaml("{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"));
  if (kind == "annotated")
    return claim.With({"metadata", "annotations", "volume.beta.kubernetes.io/storage-class"}, name);
  return kind == "unset" ? claim : claim.With({"spec", "storageClassName"}, kind == "named" ? name : "");
}

class DefaultClassTrial {
 public:
  explicit DefaultClassTrial(Trial& t) : t_(t), is_simulated_(t.cluster().backend() == fixtures::Backend::kSim) {}

  void Play(const Value& step) {
    Mark(step["class"].str(), step["mark"]);
    // The times of creation have whole seconds.
    if (is_simulated_) t_.Sleep(1s);
    const std::set<std::string> due = Defaults();
    const auto given = [&]() -> Value {
      const auto result = t_.Create(client::kPersistentVolumeClaims, ClaimOfKind("new", "unset"), {.dry_run = true});
      const Value name = t_.Must(result, "create a claim")["spec"]["storageClassName"];
      return (name.is_null() ? due.empty() : due.contains(name.str())) ? Value("right") : name;
    };
    t_.Becomes(kDefaultClass, "the class of a new claim", given, "right");
    t_.Saw(due.empty() ? "no default" : "default");
    for (auto& [name, settled] : claims_) JudgeClaim(name, settled, due);
    const std::string kind = step["claim"].str();
    if (kind == "none") return;
    const Value claim = ClaimOfKind(t_.Name("c" + std::to_string(claims_.size())), kind);
    const Value made = t_.MustCreate(client::kPersistentVolumeClaims, claim)["spec"]["storageClassName"];
    if (kind != "unset")
      t_.Equal(kDefaultClass, "the class of " + NameOf(claim), made, claim["spec"]["storageClassName"]);
    claims_[NameOf(claim)] = kind == "unset" && made.is_null() ? Value() : Arr({made});
  }

 private:
  void Mark(const std::string& name, const Value& mark) {
    if (mark == Value("deleted")) {
      if (classes_.erase(name) > 0) t_.MustDelete(client::kStorageClasses, name);
      return;
    }
    const Value marked = Named(name).With({"metadata", "annotations", kAnnotation}, mark);
    const Value fresh = (mark.is_null() ? Named(name) : marked).With("provisioner", "kubernetes.io/no-provisioner");
    const Value stored = classes_.contains(name)
                             ? t_.MustPatch(client::kStorageClasses, name, client::PatchType::kMerge, marked)
                             : t_.MustCreate(client::kStorageClasses, fresh);
    classes_[name] = stored["metadata"];
  }

  std::set<std::string> Defaults() const {
    std::map<std::string, std::set<std::string>> by_time;
    for (const auto& [name, metadata] : classes_) {
      if (metadata["annotations"][kAnnotation] == Value("true"))
        by_time[metadata["creationTimestamp"].str()].insert(name);
    }
    return by_time.empty() ? std::set<std::string>() : by_time.rbegin()->second;
  }

  void JudgeClaim(const std::string& name, Value& settled, const std::set<std::string>& due) {
    const auto read = [&] { return t_.MustGet(client::kPersistentVolumeClaims, name)["spec"]["storageClassName"]; };
    if (!settled.is_null()) return t_.Equal(kLaterClass, "the class of " + name, read(), settled[0]);
    if (!due.empty()) {
      // A real controller returns to a pending claim only every 15 seconds, or when the claim changes.
      const auto has_class = [&] {
        const Value nudge = Value().With({"metadata", "annotations", "kubeproof.test/nudge"}, t_.UniqueName("n"));
        if (!is_simulated_) t_.MustPatch(client::kPersistentVolumeClaims, name, client::PatchType::kMerge, nudge);
        return Value(!read().is_null());
      };
      t_.Becomes(kLaterClass, "whether " + name + " has a class", has_class, true);
      t_.Saw("later");
    }
    const Value now = read();
    if (now.is_null()) return;
    // Elsewhere, the controller may still have known an earlier default.
    if (is_simulated_ && !t_.UnderFaults())
      t_.OneOf(kLaterClass, "the class of " + name, now, {due.begin(), due.end()});
    settled = Arr({now});
  }

  static constexpr char kAnnotation[] = "storageclass.kubernetes.io/is-default-class";
  Trial& t_;
  bool is_simulated_;
  std::map<std::string, Value> classes_;  // the metadata of each
  std::map<std::string, Value> claims_;   // a list with the class that each must keep, or null while it waits
};

}  // namespace

BEHAVIOUR("properties/storage/default-classes") {
  const auto check = [](Trial& trial, const Value& input) {
    DefaultClassTrial classes(trial);
    for (const Value& step : input.items()) classes.Play(step);
  };
  CheckModel(t, {.generate = DrawClassChanges,
                 .check = check,
                 .outcomes = {"default", "no default", "later"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 20 : 3,
                 .at_once = 1});
}

}  // namespace kp::conformance
