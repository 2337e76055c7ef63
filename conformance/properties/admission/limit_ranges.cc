// The defaults and the constraints of LimitRanges, in dry runs.
#include <algorithm>
#include <tuple>

#include "conformance/properties/admission/pod_resources.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"

namespace kp::conformance {
namespace {

constexpr Rule kAdmission{
    "Containers get the defaults of a LimitRange for their missing amounts. An object is then admitted exactly if it "
    "meets the min, max and maxLimitRequestRatio of every LimitRange.",
    "concepts/policy/limit-range/#constraints-on-resource-limits-and-requests"};
constexpr Rule kImplied{
    "A LimitRange keeps its amounts. The max of a Container is its missing default, which is its missing "
    "defaultRequest.",
    "tasks/administer-cluster/manage-resources/cpu-constraint-namespace/#create-a-limitrange-and-a-pod"};
constexpr Rule kQos{"The QoS class follows from the requests and limits of CPU and memory.",
                    "concepts/workloads/pods/pod-qos/#quality-of-service-classes"};
constexpr std::string_view kIgnoresOverhead = "limit-range-ignores-overhead";
constexpr std::string_view kRoundsRatio = "limit-range-rejects-the-exact-ratio";

// Validation requires the order min, defaultRequest, default, max, and a ratio of at most max / min.
Value DrawBounds(Draw& draw, Value item, const std::string& resource) {
  const std::string type = item["type"].str();
  const int64_t times = type == "Pod" ? draw.Between("times", 1, 4) : 1;
  const int64_t min = draw.Pick("min", {0, 0, 0, 500, 1000, 2000}).AsInt() * times;
  const int64_t request = std::max(min, draw.Pick("defaultRequest", {1000, 2000}).AsInt());
  const int64_t limit = request + draw.Pick("default", {0, 1000, 2000}).AsInt();
  const int64_t max = std::max(limit, draw.Pick("max", {3000, 4000, 5000}).AsInt() * times);
  const int64_t ratio = draw.Flag("has ratio", 3) ? draw.Pick("ratio", {2000, 1000, 1500, 3000, 2007}).AsInt() : 0;
  const auto set = [&](const char* bound, int64_t count) {
    item = item.With({bound, resource}, AmountOf(resource, count));
  };
  if (min > 0) set("min", min);
  if (draw.Flag("has max") || (type != "Container" && min == 0 && (ratio == 0 || type != "Pod"))) set("max", max);
  if (type == "Container" && draw.Flag("has defaultRequest")) set("defaultRequest", request);
  if (type == "Container" && draw.Flag("has default")) set("default", limit);
  const bool has_ratio = ratio > 0 && type != "PersistentVolumeClaim" && ratio * min <= 1000 * max;
  return has_ratio ? item.With({"maxLimitRequestRatio", resource}, std::to_string(ratio) + "m") : item;
}

Value DrawRange(Draw& draw, const Value& resources) {
  Value types = draw.Pick(
      "types", {Arr({"Container"}), Arr({"Pod"}), Arr({"Container"}), Arr({"Pod"}), Arr({"Pod", "Container"})});
  if (draw.Flag("claims", 3)) types = types.Append("PersistentVolumeClaim");
  size_t next = 0;
  return draw.List("limits", types.size(), types.size(), [&](Draw& in) {
    Value item = Obj({{"type", types[next++]}});
    const Value names = item["type"] == Value("PersistentVolumeClaim") ? Arr({"storage"}) : resources;
    size_t used = 0;
    in.List("resources", 1, names.size(), [&](Draw& of) { return item = DrawBounds(of, item, names[used++].str()); });
    return item;
  });
}

// Changes one amount of one container, so that the container or the pod is at one of the bounds, or next to it.
Value DrawNearBound(Draw& draw, const Value& spec, const Value& range) {
  std::vector<std::tuple<Value, std::string, std::string>> bounds;
  for (const Value& item : range.items()) {
    for (const char* bound : {"min", "max", "maxLimitRequestRatio"}) {
      for (const api::Member& each : item[bound].members()) {
        if (each.key.text() != "storage") bounds.emplace_back(item, bound, each.key.text());
      }
    }
  }
  if (bounds.empty() || spec.Has("resources")) return spec;
  Value item;
  std::string bound;
  std::string name;
  std::tie(item, bound, name) = bounds[static_cast<size_t>(draw.Between("bound", 0, std::ssize(bounds) - 1))];
  const int64_t chosen = draw.Between("container", 0, std::ssize(ContainersOf(spec)) - 1);
  const char* list = bound == "min" ? "requests" : "limits";
  const auto with_amount = [&](int64_t count) {
    int64_t index = 0;
    return WithResources(spec, [&](const Value& resources) {
      if (index++ != chosen) return resources;
      const Value all = resources.With({list, name}, AmountOf(name, count));
      const bool is_ordered = !all["limits"].Has(name) || Milli(all["requests"][name]) <= Milli(all["limits"][name]);
      return is_ordered ? all : all.With({bound == "min" ? "limits" : "requests", name}, AmountOf(name, count));
    });
  };
  const int64_t unit = Milli(AmountOf(name, 1));
  const auto measure = [&](const Value& pod, const char* of) {
    const Value part = item["type"] == Value("Pod") ? pod : ContainersOf(pod)[static_cast<size_t>(chosen)];
    return EffectiveAmount(part, of, name, {kSidecarsAddToInit}).value_or(0) / unit;
  };
  constexpr int64_t kHuge = 1'000'000;
  const int64_t target = bound.ends_with("Ratio") ? measure(spec, "requests") * Milli(item[bound][name]) / 1000
                                                  : Milli(item[bound][name]) / unit;
  const int64_t count = target + draw.Pick("distance", {0, bound == "min" ? -1 : 1}).AsInt() -
                        (measure(with_amount(kHuge), list) - kHuge);
  return count > 0 ? with_amount(count) : spec;
}

Value DrawNamespace(Draw& draw, const PodFeatures& features) {
  const Value resources = draw.Pick("resources", {Arr({"cpu"}), Arr({"memory"}), Arr({"cpu", "memory"}),
                                                  Arr({"memory", "cpu"}), Arr({"ephemeral-storage", "cpu"})});
  // Defaults can compete only for the first resource.
  int count = 0;
  const Value ranges = draw.List("ranges", 1, draw.Flag("may have two") ? 2 : 1, [&](Draw& in) {
    return DrawRange(in, count++ == 0 ? resources : Arr({resources[0]}));
  });
  const auto pod = [&](Draw& in) {
    const Value spec = DrawPodResources(in, resources, features);
    return in.Flag("anywhere", 3) ? spec
                                  : DrawNearBound(in, spec, ranges[in.Flag("last range") ? ranges.size() - 1 : 0]);
  };
  const auto claim = [](Draw& in) {
    return in.Pick("storage", {1000, 499, 500, 999, 1999, 2000, 3000, 3001, 4000, 4001, 5000, 5001});
  };
  return Obj(
      {{"ranges", ranges}, {"pods", draw.List("pods", 6, 18, pod)}, {"claims", draw.List("claims", 1, 7, claim)}});
}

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

  for (int order = 0; order < 4; ++order) {
    const Value spec =
        WithResources(sent, [&](const Value& resources) { return WithDefaults(resources, items, order); });
    bool is_invalid = false;
    for (const Value& container : ContainersOf(spec)) {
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

void CheckClaim(Trial& t, Judge& judge, const Value& items, const Value& storage) {
  const Value claim =
      Named(t.Name("claim"))
          .With("spec", Yaml("{accessModes: [ReadWriteOnce]}").With({"resources", "requests", "storage"}, storage));
  const auto create = [&] {
    return Value(VerdictOf(t.Create(client::kPersistentVolumeClaims, claim, {.dry_run = true})));
  };
  const auto allowed = [&](const Reading&) {
    const auto admits = [&](const Value& each) {
      return Milli(storage) >= Milli(each["min"]["storage"]) &&
             (!each.Has("max") || Milli(storage) <= Milli(each["max"]["storage"]));
    };
    return std::vector<Value>{std::ranges::all_of(items.items(), admits) ? "admitted" : "forbidden"};
  };
  t.Saw("claim " + judge.Await(kAdmission, "a claim of " + storage.str(), create, allowed).str());
}

void CheckNamespace(Trial& t, const Value& input, const PodFeatures& features) {
  Judge judge(t, {kSidecarsAddToInit, kIgnoresOverhead, kRoundsRatio});
  std::vector<Value> items;
  Value for_claims;
  for (size_t i = 0; i < input["ranges"].size(); ++i) {
    const Value& sent = input["ranges"][i];
    const Value range =
        t.MustCreate(client::kLimitRanges, Named(t.Name(std::to_string(i))).With({"spec", "limits"}, sent));
    for (size_t k = 0; k < sent.size(); ++k) {
      items.push_back(range["spec"]["limits"][k]);
      CheckStored(t, sent[k], items.back());
      if (sent[k]["type"] == Value("PersistentVolumeClaim")) for_claims = for_claims.Append(sent[k]);
    }
  }
  for (const Value& spec : input["pods"].items()) {
    Value made;
    const auto create = [&] {
      const Context::ApiResult result =
          t.Create(client::kPods, UnscheduledPod(t.Name("pod"), spec, features), {.dry_run = true});
      made = result.ok() ? *result : Value();
      return result.ok() ? AmountsOf(made["spec"]) : Value(VerdictOf(result));
    };
    const Value result = judge.Await(kAdmission, "the result for the pod " + api::ToJson(spec), create,
                                     [&](const Reading& reading) { return AllowedResults(items, spec, reading); });
    t.Saw(made.is_null() ? result.str() : made["status"]["qosClass"].str());
    if (made.is_null()) continue;
    if (result != AmountsOf(WithResources(spec, WithImpliedRequests))) t.Saw("defaulted");
    t.OneOf(kQos, "the QoS class of the pod " + api::ToJson(spec), made["status"]["qosClass"],
            {QosClassOf(made["spec"]), QosClassOf(made["spec"], true)});
  }
  for (const Value& count : input["claims"].items()) {
    if (!for_claims.empty()) CheckClaim(t, judge, for_claims, AmountOf("storage", count.AsInt()));
  }
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/admission/limit-ranges") {
  const PodFeatures features = PreparePods(t);
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawNamespace(draw, features); },
                 .check = [&](Trial& trial, const Value& input) { CheckNamespace(trial, input, features); },
                 .outcomes = {"forbidden", "defaulted", "Guaranteed", "Burstable", "claim admitted", "claim forbidden"},
                 .covers = {{client::kLimitRanges, "spec"}},
                 .trials = 60,
                 .at_once = 3,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
