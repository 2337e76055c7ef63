// The defaults and the constraints of LimitRanges.
#include <algorithm>
#include <tuple>

#include "conformance/properties/admission/limit_range_inputs.h"
#include "conformance/properties/admission/neighbour.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"

namespace kp::conformance {
namespace {

constexpr Rule kAdmission{
    "Containers get the defaults of a LimitRange for their missing amounts. An object is then admitted exactly if it "
    "meets the min, max and maxLimitRequestRatio of every LimitRange.",
    "concepts/policy/limit-range/#constraints-on-resource-limits-and-requests",
    "3a8bbc97f6 4824d77564 f4550e7950 746a3a616a e74d976f96 cecd0d748b a6d049d614 71f5c8bcf9 4c5e9a25a6 a52e41c55a "
    "4e30ce02c7 ff226380e5 83868efc75 c733d700cd 64d7e54094 162c9bba5a"};
constexpr Rule kExistingPod{"A LimitRange leaves existing pods as they are.",
                            "concepts/policy/limit-range/#constraints-on-resource-limits-and-requests", "f80a8a4858"};
constexpr Rule kRecorded{"A pod has the annotation kubernetes.io/limit-ranger exactly if it has got defaults.",
                         "reference/labels-annotations-taints/#kubernetes-io-limit-ranger", "2915cd586a"};
constexpr Rule kEqualDefaults{
    "An item needs a type. For huge pages and devices, its default and its defaultRequest must be equal.",
    "tasks/administer-cluster/manage-resources/cpu-constraint-namespace/#create-a-limitrange-and-a-pod", "974e840847"};
constexpr Rule kImplied{
    "A LimitRange keeps its amounts. The max of a Container is its missing default, which is its missing "
    "defaultRequest.",
    "tasks/administer-cluster/manage-resources/cpu-constraint-namespace/#create-a-limitrange-and-a-pod",
    "21066dc60b a45025d3ac 6c67483eb4 0c22d1fe67"};
constexpr Rule kQos{"The QoS class follows from the requests and limits of CPU and memory.",
                    "concepts/workloads/pods/pod-qos/#quality-of-service-classes",
                    "08b1f68907 639b9f34d6 259fd38938 1dffa1cd76 5999c35176 94938ca980 ad0a5ff5e6 8ec15ad1ee"};
constexpr std::string_view kIgnoresOverhead = "limit-range-ignores-overhead";
constexpr std::string_view kRoundsRatio = "limit-range-rejects-the-exact-ratio";
// Kubernetes may remember the ranges of a namespace for 30 seconds after the last one has gone.
constexpr Duration kRangeLag = 45s;

// In rising order of precedence. A missing amount may be rejected.
enum class Verdict : unsigned char { kAdmitted, kEither, kForbidden };

Verdict OfAmounts(const Value& item, const Value& spec, const Reading& reading) {
  Verdict verdict = Verdict::kAdmitted;
  for (const std::string_view bound : {"min", "max", "maxLimitRequestRatio"}) {
    for (const api::Member& member : item[bound].members()) {
      const std::string_view name = member.key.text();
      const int64_t overhead = reading.contains(kIgnoresOverhead) ? 0 : Milli(spec["overhead"][name]);
      const int64_t request = EffectiveAmount(spec, "requests", name, reading).value_or(0) + overhead;
      const int64_t limit = EffectiveAmount(spec, "limits", name, reading).value_or(0) + overhead;
      const bool has_limit = IsSpecified(spec, "limits", name);
      const bool is_complete = has_limit && IsSpecified(spec, "requests", name);
      // A single container needs only the amount that the bound is about.
      const bool is_clear = is_complete || (bound == "min" && item["type"] != Value("Pod") && request > 0);
      const int64_t most = Milli(member.value);
      const int64_t excess = limit * 1000 - request * most;
      const bool is_broken = bound == "min"   ? request < most || (has_limit && limit < most)
                             : bound == "max" ? std::max(request, limit) > most
                                              : request == 0 || limit == 0 || excess > 0 ||
                                                    (excess == 0 && most == 2007 && reading.contains(kRoundsRatio));
      verdict = std::max(verdict, is_broken ? Verdict::kForbidden : is_clear ? Verdict::kAdmitted : Verdict::kEither);
    }
  }
  return verdict;
}

Verdict OfPod(const std::vector<Value>& items, const Value& spec, const Reading& reading) {
  Verdict verdict = Verdict::kAdmitted;
  for (const Value& item : items) {
    if (item["type"] == Value("Pod")) verdict = std::max(verdict, OfAmounts(item, spec, reading));
    if (item["type"] != Value("Container")) continue;
    for (const Value& container : ContainersOf(spec)) verdict = std::max(verdict, OfAmounts(item, container, reading));
  }
  return verdict;
}

// The amounts of each container, in their canonical form.
Value AmountsOf(const Value& spec) {
  Value all = Value::EmptyArray();
  for (const Value& container : ContainersOf(spec)) {
    Value own = Value::EmptyObject();
    for (const char* list : {"requests", "limits"}) {
      for (const api::Member& amount : container["resources"][list].members()) {
        own = own.With({list, amount.key.text()}, api::Quantity::OrZero(amount.value).ToString());
      }
    }
    all = all.Append(own);
  }
  return all;
}

// `order` has a bit for the limits and one for the requests. If it is set, the last default counts.
Value WithDefaults(const Value& resources, const std::vector<Value>& items, int order) {
  Value all = WithImpliedRequests(resources);
  for (const auto& [list, key, bit] :
       {std::tuple("limits", "default", 1), std::tuple("requests", "defaultRequest", 2)}) {
    for (size_t i = 0; i < items.size(); ++i) {
      for (const api::Member& amount : items[(order & bit) == 0 ? i : items.size() - 1 - i][key].members()) {
        if (!all[list].Has(amount.key.text())) all = all.With({list, amount.key.text()}, amount.value);
      }
    }
  }
  return all;
}

std::vector<Value> AllowedResults(const std::vector<Value>& items, const Value& sent, const Reading& reading) {
  std::vector<Value> allowed;
  const bool may_compete =
      std::ranges::count_if(items, [](const Value& item) { return item.Has("defaultRequest"); }) > 1;
  for (int order = 0; order < (may_compete ? 4 : 1); ++order) {
    const Value spec =
        WithResources(sent, [&](const Value& resources) { return WithDefaults(resources, items, order); });
    bool is_invalid = false;
    for (const Value& container : ContainersOf(spec)) {
      const Value& own = container["resources"];
      is_invalid = is_invalid || Milli(own["requests"][kDeviceResource]) != Milli(own["limits"][kDeviceResource]);
      for (const api::Member& limit : container["resources"]["limits"].members()) {
        is_invalid = is_invalid || Milli(container["resources"]["requests"][limit.key.text()]) > Milli(limit.value);
      }
    }
    // Defaults can exceed the amounts of the whole pod, about which the text is silent.
    if (is_invalid || (spec.Has("resources") && spec != sent)) allowed.emplace_back("invalid");
    const Verdict verdict = OfPod(items, spec, reading);
    if (verdict != Verdict::kAdmitted) allowed.emplace_back("forbidden");
    if (verdict != Verdict::kForbidden && !is_invalid) allowed.push_back(AmountsOf(spec));
  }
  return allowed;
}

void CheckStored(Trial& t, const Value& sent, const Value& stored) {
  Value expected = sent;
  for (const auto& [from, to] : {std::pair("max", "default"), std::pair("default", "defaultRequest")}) {
    const Value amounts = sent["type"] == Value("Container") ? expected[from] : Value();
    for (const api::Member& amount : amounts.members()) {
      if (!expected[to].Has(amount.key.text())) expected = expected.With({to, amount.key.text()}, amount.value);
    }
  }
  for (const api::Member& bound : expected.members()) {
    for (const api::Member& amount : bound.value.members()) {
      t.Equal(kImplied, "the " + std::string(bound.key.text()) + " of " + api::ToJson(sent) + " in thousandths",
              Milli(stored[bound.key.text()][amount.key.text()]), Milli(amount.value));
    }
  }
}

void CheckDefaults(Trial& t, const Value& item) {
  const std::string_view name = item["default"].members()[0].key.text();
  const bool may_differ = name == "cpu" || name == "ephemeral-storage";
  const bool is_valid = !item["type"].is_null() && (may_differ || item["default"] == item["defaultRequest"]);
  const Value range = Named(t.Name("tried")).With({"spec", "limits"}, Arr({item}));
  t.Equal(kEqualDefaults, "a LimitRange with " + api::ToJson(item),
          VerdictOf(t.Create(client::kLimitRanges, range, {.dry_run = true})), is_valid ? "admitted" : "invalid");
}

std::vector<Value> ClaimVerdicts(const std::vector<Value>& items, const Value& count) {
  const int64_t storage = Milli(AmountOf("storage", count.AsInt()));
  const auto admits = [&](const Value& each) {
    return storage >= Milli(each["min"]["storage"]) &&
           (!each["max"].Has("storage") || storage <= Milli(each["max"]["storage"]));
  };
  return {std::ranges::all_of(items, admits) ? "admitted" : "forbidden"};
}

// No volume matches it. Its limit is no request.
Value ClaimOfSize(Trial& t, std::string_view stem, const Value& count) {
  Value spec = Yaml("{accessModes: [ReadWriteOnce], storageClassName: ''}")
                   .With({"selector", "matchLabels", "trial"}, t.prefix())
                   .With({"resources", "requests", "storage"}, AmountOf("storage", count.AsInt()));
  if (count.AsInt() % 2000 < 1000) spec = spec.With({"resources", "limits", "storage"}, "9Gi");
  return Named(t.Name(stem)).With("spec", spec);
}

// The items with one amount changed. A min or a default falls by one unit, a max rises by one, and a ratio goes.
Value Nudged(const Value& items, size_t choice) {
  std::vector<Value> variants;
  for (size_t i = 0; i < items.size(); ++i) {
    for (const api::Member& bound : items[i].members()) {
      for (const api::Member& amount : bound.value.members()) {
        const std::string_view kind = bound.key.text();
        const std::string_view name = amount.key.text();
        const int64_t count = Milli(amount.value) / Milli(AmountOf(name, 1)) + (kind == "max" ? 1 : -1);
        variants.push_back(items.WithItem(i, kind.ends_with("Ratio")
                                                 ? items[i].Without({kind, name})
                                                 : items[i].With({kind, name}, AmountOf(name, count))));
      }
    }
  }
  return variants.empty() ? items : variants[choice % variants.size()];
}

class RangePlay {
 public:
  RangePlay(Trial& t, const Value& input, const PodFeatures& features)
      : t_(t), input_(input), features_(features), judge_(t, {kSidecarsAddToInit, kIgnoresOverhead, kRoundsRatio}) {}

  void Run(int64_t release) {
    CheckDefaults(t_, input_["both defaults"]);
    if (input_["neighbour"].AsBool() && IsCalmSimulation(t_)) {
      CreateNextDoor(t_, client::kLimitRanges, Named(NameAt(0)).With("spec", Yaml(R"({limits: [
          {type: Container, max: {cpu: 1m}}, {type: PersistentVolumeClaim, max: {storage: 1}}]})")));
    }
    const Value& existing = input_["existing"];
    Value pod;
    if (!existing.is_null()) {
      pod = CreateFirst(client::kPods, UnscheduledPod(t_.Name("old"), existing["pod"], features_));
      CreateFirst(client::kPersistentVolumeClaims, ClaimOfSize(t_, "old", existing["claim size"]));
    }
    ranges_.resize(input_["ranges"].size());
    for (size_t i = 0; i < ranges_.size(); ++i) CreateRange(i, input_["ranges"][i]);
    for (const Value& spec : input_["pods"].items()) CheckPod(spec);
    const bool has_claims = std::ranges::count(ClaimVerdicts(Items(), 0), "forbidden") > 0 ||
                            std::ranges::count(ClaimVerdicts(Items(), 9000), "forbidden") > 0;
    for (size_t i = 0; i < (has_claims ? input_["claims"].size() : 1); ++i) CheckClaim(input_["claims"][i]);
    if (!existing.is_null()) CheckUpdates(pod, existing["claim size"]);
    for (const Value& spec : existing["new sizes"].items()) {
      if (release >= 33) CheckResize(spec);
    }
    for (const Value& change : input_["changes"].items()) {
      const std::vector<Value> before = Items();
      Change(change);
      if (Items() != before) CheckAffected(before);
    }
    judge_.Finish();
  }

 private:
  // The order of the names differs from that of the creations.
  std::string NameAt(size_t place) const { return t_.Name(std::to_string((place + input_["pods"].size()) % 3)); }

  std::vector<Value> Items() const {
    std::vector<Value> all;
    for (const Value& range : ranges_) all.insert(all.end(), range.items().begin(), range.items().end());
    return all;
  }

  // The ranges of the previous trial may still be in a cache.
  Value CreateFirst(const client::Resource& resource, const Value& object) {
    Value stored;
    const auto create = [&] {
      const Context::ApiResult result = t_.Create(resource, object);
      if (result.ok()) stored = *result;
      return Value(VerdictOf(result));
    };
    judge_.Await(
        kAdmission, "an object without a LimitRange", create,
        [](const Reading&) { return std::vector<Value>{"admitted"}; }, kRangeLag);
    return stored;
  }

  void Note(size_t place, const Value& sent, const Value& stored) {
    ranges_[place] = stored["spec"]["limits"];
    for (size_t k = 0; k < sent.size(); ++k) CheckStored(t_, sent[k], ranges_[place][k]);
  }

  void CreateRange(size_t place, const Value& sent) {
    Note(place, sent, t_.MustCreate(client::kLimitRanges, Named(NameAt(place)).With({"spec", "limits"}, sent)));
  }

  void Change(const Value& change) {
    const std::string action = change["do"].str();
    const auto place = static_cast<size_t>(change["target"].AsInt());
    if (ranges_[place].is_null()) return;
    if (action == "delete" || action == "recreate") {
      // Elsewhere, the deletion of the last range could cost kRangeLag.
      if (action == "delete" && Items().size() == ranges_[place].size() && !IsCalmSimulation(t_)) return;
      t_.MustDelete(client::kLimitRanges, NameAt(place));
      ranges_[place] = Value();
      if (action == "recreate") CreateRange(place, change["range"]);
      return;
    }
    const Value sent =
        action == "nudge" ? Nudged(ranges_[place], static_cast<size_t>(change["amount"].AsInt())) : change["range"];
    const Context::ApiResult result = t_.Patch(client::kLimitRanges, NameAt(place), client::PatchType::kMerge,
                                               Value().With({"spec", "limits"}, sent));
    if (action == "nudge" && VerdictOf(result) == "invalid") return;  // the amounts have lost their order
    Note(place, sent, t_.Must(result, "edit a LimitRange"));
  }

  // Repeats a few of the requests whose results the change has altered.
  void CheckAffected(const std::vector<Value>& before) {
    const std::vector<Value> items = Items();
    int left = 2;
    for (const Value& spec : input_["pods"].items()) {
      if (left == 0 || AllowedResults(before, spec, {}) == AllowedResults(items, spec, {})) continue;
      --left;
      CheckPod(spec);
      t_.Saw("changed");
    }
    for (const Value& count : input_["claims"].items()) {
      if (ClaimVerdicts(before, count) != ClaimVerdicts(items, count)) return CheckClaim(count);
    }
  }

  void CheckPod(const Value& spec) {
    Value made;
    const auto create = [&] {
      const Context::ApiResult result =
          t_.Create(client::kPods, UnscheduledPod(t_.Name("pod"), spec, features_), {.dry_run = true});
      made = result.ok() ? *result : Value();
      return result.ok() ? AmountsOf(made["spec"]) : Value(VerdictOf(result));
    };
    const std::string pod = "the pod " + api::ToJson(spec);
    const Value result = judge_.Await(
        kAdmission, "the result for " + pod, create,
        [&](const Reading& reading) { return AllowedResults(Items(), spec, reading); }, kRangeLag);
    t_.Saw(made.is_null() ? result.str() : made["status"]["qosClass"].str());
    if (made.is_null()) return;
    const bool is_defaulted = result != AmountsOf(WithResources(spec, WithImpliedRequests));
    if (is_defaulted) t_.Saw("defaulted");
    t_.Equal(kRecorded, "the presence of the annotation on " + pod,
             made["metadata"]["annotations"].Has("kubernetes.io/limit-ranger"), is_defaulted);
    t_.OneOf(kQos, "the QoS class of " + pod, made["status"]["qosClass"],
             {QosClassOf(made["spec"]), QosClassOf(made["spec"], true)});
  }

  std::string AwaitClaim(const std::string& what, const Value& count, FunctionRef<Context::ApiResult()> request) {
    return judge_
        .Await(
            kAdmission, what + " of " + api::ToJson(count) + "Mi", [&] { return Value(VerdictOf(request())); },
            [&](const Reading&) { return ClaimVerdicts(Items(), count); }, kRangeLag)
        .str();
  }

  void CheckClaim(const Value& count) {
    const Value claim = ClaimOfSize(t_, "claim", count);
    t_.Saw("claim " + AwaitClaim("a claim", count,
                                 [&] { return t_.Create(client::kPersistentVolumeClaims, claim, {.dry_run = true}); }));
  }

  void CheckUpdates(const Value& pod, const Value& count) {
    const auto label = [&](const client::Resource& resource) {
      return t_.Patch(resource, t_.Name("old"), client::PatchType::kMerge,
                      Yaml("{metadata: {labels: {edited: 'yes'}}}"), "", {.dry_run = true});
    };
    const Context::ApiResult labelled = label(client::kPods);
    t_.Equal(kExistingPod, "the result of a label on the pod",
             labelled.ok() ? AmountsOf((*labelled)["spec"]) : Value(VerdictOf(labelled)), AmountsOf(pod["spec"]));
    t_.Saw("update " +
           AwaitClaim("an update of a claim", count, [&] { return label(client::kPersistentVolumeClaims); }));
  }

  // A resize is invalid if it changes the QoS class, or another resource than CPU and memory.
  void CheckResize(const Value& spec) {
    if (spec == input_["existing"]["pod"]) return;
    const Value patch = Value().With({"spec", "containers"}, Arr({spec["containers"][0].With("name", "c0")}));
    const auto resize = [&] {
      return Value(VerdictOf(
          t_.Patch(client::kPods, t_.Name("old"), client::PatchType::kStrategic, patch, "resize", {.dry_run = true})));
    };
    const auto allowed = [&](const Reading& reading) {
      const bool is_within = OfPod(Items(), spec, reading) == Verdict::kAdmitted;
      return std::vector<Value>{is_within ? "admitted" : "forbidden", "invalid"};
    };
    t_.Saw("resize " + judge_.Await(kAdmission, "a resize to " + api::ToJson(spec), resize, allowed, kRangeLag).str());
  }

  Trial& t_;
  const Value& input_;
  const PodFeatures& features_;
  Judge judge_;
  std::vector<Value> ranges_;  // the stored items of each; null after a deletion
};

}  // namespace

BEHAVIOUR("properties/admission/limit-ranges") {
  const PodFeatures features = PreparePods(t);
  const int64_t release = ReleaseOf(t);
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawLimitRangeTrial(draw, features); },
                 .check = [&](Trial& trial, const Value& input) { RangePlay(trial, input, features).Run(release); },
                 .outcomes = {"forbidden", "defaulted", "changed", "Guaranteed", "Burstable", "claim admitted",
                              "claim forbidden"},
                 .covers = {{client::kLimitRanges, "spec"}},
                 .trials = IsCalmSimulation(t) ? 48 : 40,
                 .at_once = 3,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
