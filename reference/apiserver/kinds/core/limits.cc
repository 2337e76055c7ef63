#include "reference/apiserver/kinds/core/limits.h"

#include <algorithm>
#include <optional>

#include "reference/api/policy/quota_use.h"
#include "reference/api/quantity.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::AmountsOf;
using api::ApiStatus;
using api::Quantity;
using api::QuotaUse;
using api::Value;

namespace {

constexpr std::string_view kAnnotation = "kubernetes.io/limit-ranger";

// ---- defaults ----

// `part` is "requests" or "limits"; the names of those that were missing.
Value Completed(const Value& container, const char* part, const Value& defaults, std::vector<std::string>& set) {
  Value out = container;
  for (const api::Member& member : defaults.members()) {
    const std::string_view name = member.key.text();
    if (container["resources"][part].Has(name)) continue;
    out = out.With({"resources", part, name}, member.value);
    set.emplace_back(name);
  }
  return out;
}

Value WithDefaultsOf(const Value& item, const Value& pod, std::vector<std::string>& told) {
  Value out = pod;
  for (const auto& [list, words] : {std::pair("containers", " container "), {"initContainers", " init container "}}) {
    for (size_t i = 0; i < pod["spec"][list].size(); ++i) {
      std::vector<std::string> requests;
      std::vector<std::string> limits;
      Value container = Completed(pod["spec"][list][i], "requests", item["defaultRequest"], requests);
      container = Completed(container, "limits", item["default"], limits);
      const std::string whose = words + container["name"].str();
      if (!requests.empty()) told.push_back(Join(requests, ", ") + " request for" + whose);
      if (!limits.empty()) told.push_back(Join(limits, ", ") + " limit for" + whose);
      out = out.With({"spec", list}, out["spec"][list].WithItem(i, container));
    }
  }
  return out;
}

// ---- limits ----

// What a LimitRange says to one container, pod or claim.
class Judge {
 public:
  Judge(const Value& item, QuotaUse requests, QuotaUse limits, std::vector<std::string>& refusals)
      : item_(item), requests_(std::move(requests)), limits_(std::move(limits)), refusals_(refusals) {}

  void Check() const {
    for (const auto& [name, least] : AmountsOf(item_["min"])) CheckLeast(name, least);
    for (const auto& [name, most] : AmountsOf(item_["max"])) CheckMost(name, most);
    for (const auto& [name, ratio] : AmountsOf(item_["maxLimitRequestRatio"])) CheckRatio(name, ratio);
  }

 private:
  static std::optional<Quantity> Find(const QuotaUse& amounts, const std::string& name) {
    const auto found = amounts.find(name);
    return found == amounts.end() ? std::nullopt : std::optional(found->second);
  }
  // "minimum cpu usage per Container is 100m"
  std::string Rule(const char* bound, const std::string& name, const Quantity& amount) const {
    return std::string(bound) + " " + name + " usage per " + item_["type"].str() + " is " + amount.ToString();
  }

  void CheckLeast(const std::string& name, const Quantity& least) const {
    const std::string rule = Rule("minimum", name, least);
    const auto request = Find(requests_, name);
    const auto limit = Find(limits_, name);
    if (!request) {
      refusals_.push_back(rule + ".  No request is specified");
    } else if (*request < least) {
      refusals_.push_back(rule + ", but request is " + request->ToString());
    } else if (limit && *limit < least) {
      refusals_.push_back(rule + ", but limit is " + limit->ToString());
    }
  }
  // A claim has no limits: its request is what counts.
  void CheckMost(const std::string& name, const Quantity& most) const {
    const std::string rule = Rule("maximum", name, most);
    const bool is_claim = item_["type"].AsString() == "PersistentVolumeClaim";
    const auto request = Find(requests_, name);
    const auto limit = is_claim ? request : Find(limits_, name);
    if (!limit) {
      refusals_.push_back(rule + ".  No " + (is_claim ? "request" : "limit") + " is specified");
    } else if (*limit > most) {
      refusals_.push_back(rule + ", but " + (is_claim ? "request" : "limit") + " is " + limit->ToString());
    } else if (request && *request > most) {
      refusals_.push_back(rule + ", but request is " + request->ToString());
    }
  }
  void CheckRatio(const std::string& name, const Quantity& most) const {
    const std::string rule =
        name + " max limit to request ratio per " + item_["type"].str() + " is " + most.ToString() + ", but ";
    const Quantity request = Find(requests_, name).value_or(Quantity());
    const Quantity limit = Find(limits_, name).value_or(Quantity());
    if (request.IsZero()) return refusals_.push_back(rule + "no request is specified or request is 0");
    if (limit.IsZero()) return refusals_.push_back(rule + "no limit is specified or limit is 0");
    const double ratio = static_cast<double>(limit.MilliValue()) / static_cast<double>(request.MilliValue());
    if (ratio * 1000 > static_cast<double>(most.MilliValue())) {
      refusals_.push_back(rule + "provided ratio is " + std::to_string(ratio));
    }
  }

  const Value& item_;
  const QuotaUse requests_;
  const QuotaUse limits_;
  std::vector<std::string>& refusals_;
};

void JudgeAll(const Value& item, const Value& spec, bool is_pod, std::vector<std::string>& refusals) {
  const std::string_view type = item["type"].AsString();
  const auto judge = [&](const Value& resources) {
    Judge(item, AmountsOf(resources["requests"]), AmountsOf(resources["limits"]), refusals).Check();
  };
  if (!is_pod) {
    if (type == "PersistentVolumeClaim") judge(spec["resources"]);
  } else if (type == "Pod") {
    Judge(item, api::PodUse(spec, "requests"), api::PodUse(spec, "limits"), refusals).Check();
  } else if (type == "Container") {
    for (const char* list : {"containers", "initContainers"}) {
      for (const Value& container : spec[list].items()) judge(container["resources"]);
    }
  }
}

}  // namespace

LimitRanges LimitRangesIn(const HookContext& context, const Value& object) {
  LimitRanges ranges;
  const std::string ns = object["metadata"]["namespace"].str() + "/";
  const auto& all = context.storage->Cache(api::BuiltinKind("", "v1", "LimitRange")).objects();
  for (auto range = all.lower_bound(ns); range != all.end() && range->first.starts_with(ns); ++range) {
    ranges.push_back(range->second.object);
  }
  return ranges;
}

Value WithLimitDefaults(const LimitRanges& ranges, const Value& pod) {
  Value out = pod;
  std::vector<std::string> told;
  for (const Value& range : ranges) {
    for (const Value& item : range["spec"]["limits"].items()) {
      if (item["type"].AsString() == "Container") out = WithDefaultsOf(item, out, told);
    }
  }
  if (told.empty()) return pod;
  return out.With({"metadata", "annotations", kAnnotation}, "LimitRanger plugin set: " + Join(told, "; "));
}

ApiStatus CheckLimits(const LimitRanges& ranges, std::string_view plural, const Value& object) {
  for (const Value& range : ranges) {
    std::vector<std::string> refusals;
    for (const Value& item : range["spec"]["limits"].items()) {
      JudgeAll(item, object["spec"], plural == "pods", refusals);
    }
    if (refusals.empty()) continue;
    const std::string all = Join(refusals, ", ");
    return ApiStatus::Forbidden("", plural, object["metadata"]["name"].AsString(),
                                refusals.size() == 1 ? all : "[" + all + "]");
  }
  return {};
}

}  // namespace kp::apiserver
