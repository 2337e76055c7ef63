// Source: kubernetes pkg/apis/core/validation validateResourceRequirements, validateResizePolicy,
// validatePodResources, validatePodResourceClaims.
#include "reference/apiserver/kinds/core/pod/pod_resources.h"

#include <algorithm>
#include <set>

#include "reference/api/policy/quota_use.h"
#include "reference/api/quantity.h"

namespace kp::apiserver {

using api::Quantity;
using api::Value;

namespace {

enum class Owner : unsigned char { kContainer, kPod };

bool IsHugePages(std::string_view name) { return name.starts_with("hugepages-"); }

// Without a domain, or below kubernetes.io.
bool IsNative(std::string_view name) {
  return name.find('/') == std::string_view::npos || name.find("kubernetes.io/") != std::string_view::npos;
}

// Of these a request is no less than its limit: devices cannot be shared.
bool IsExact(std::string_view name) { return !IsNative(name) || IsHugePages(name); }

void CheckName(const Checked& amount, std::string_view name, Owner owner) {
  if (name == "cpu" || name == "memory") return;
  const Value text(name);
  const Checked place = amount.Holding(text);
  const api::NameErrors errors = api::CheckQualifiedName(name);
  if (!errors.empty()) return place.Invalid(errors);
  if (owner == Owner::kPod) {
    if (!IsHugePages(name)) place.NotSupported({"cpu", "hugepages-", "memory"});
  } else if (name.find('/') == std::string_view::npos) {
    if (!IsHugePages(name) && name != "ephemeral-storage") place.Invalid("must be a standard resource for containers");
  } else if (!IsNative(name)) {
    // A quota names it with this prefix.
    const bool fits =
        !name.starts_with("requests.") && api::CheckQualifiedName("requests." + std::string(name)).empty();
    if (!fits) place.Invalid("doesn't follow extended resource name standard");
  }
}

void CheckAmount(const Checked& amount, std::string_view name) {
  const Quantity quantity = Quantity::OrZero(amount.value());
  if (quantity.Sign() < 0) amount.Invalid("must be greater than or equal to 0");
  if (!IsNative(name) && quantity.MilliValue() % 1000 != 0) amount.Invalid("must be an integer");
  if (!IsHugePages(name)) return;
  const Result<Quantity> size = Quantity::Parse(name.substr(name.find('-') + 1));
  const bool fits = size.ok() && size->Sign() > 0 && size->IsWhole() && quantity.Value() % size->Value() == 0;
  if (!fits) amount.Invalid(quantity.ToString() + " is not positive integer multiple of " + std::string(name));
}

void CheckList(const Checked& list, Owner owner) {
  for (const api::Member& member : list.value().members()) {
    const Checked amount = list.Entry(member.key.text());
    CheckName(amount, member.key.text(), owner);
    CheckAmount(amount, member.key.text());
  }
}

void CheckRequestsAgainstLimits(const Checked& resources) {
  const Value& limits = resources["limits"].value();
  for (const api::Member& request : resources["requests"].value().members()) {
    const std::string_view name = request.key.text();
    if (!limits.Has(name)) {
      if (IsExact(name)) resources["limits"].Required("Limit must be set for non overcommitable resources");
      continue;
    }
    const Quantity asked = Quantity::OrZero(request.value);
    const Quantity limit = Quantity::OrZero(limits[name]);
    if (asked <= limit && (asked == limit || !IsExact(name))) continue;
    const std::string what = IsExact(name) ? "must be equal to " : "must be less than or equal to ";
    resources["requests"].Holding(request.value).Invalid(what + std::string(name) + " limit of " + limit.ToString());
  }
}

bool Names(const Value& resources, const auto& matches) {
  for (const char* list : {"limits", "requests"}) {
    for (const api::Member& member : resources[list].members()) {
      if (matches(member.key.text())) return true;
    }
  }
  return false;
}

void CheckResources(const Checked& resources, Owner owner) {
  CheckList(resources["limits"], owner);
  CheckList(resources["requests"], owner);
  CheckRequestsAgainstLimits(resources);
  const auto computes = [](std::string_view name) { return name == "cpu" || name == "memory"; };
  if (Names(resources.value(), IsHugePages) && !Names(resources.value(), computes)) {
    resources.Forbidden("HugePages require cpu or memory");
  }
}

// A claim is used as a whole, or by some of its requests.
void CheckClaims(const Checked& claims, const Value& spec) {
  std::set<std::pair<std::string, std::string>> used;
  for (const Checked& claim : claims) {
    const std::string name(claim["name"].text());
    const std::string request(claim["request"].text());
    if (name.empty()) {
      claim.Required();
      continue;
    }
    if (!request.empty()) claim["request"].Invalid(api::CheckDns1123Label(request));
    const auto overlaps = [&](const auto& other) {
      return other.first == name && (request.empty() || other.second.empty() || other.second == request);
    };
    if (std::ranges::any_of(used, overlaps)) claim.Holding(claim["name"].value()).Duplicate();
    used.emplace(name, request);
    const auto known = spec["resourceClaims"].items();
    if (std::ranges::none_of(known, [&](const Value& each) { return each["name"].AsString() == name; })) {
      claim.Holding(claim["name"].value()).NotFound();
    }
  }
}

// What is wrong with one is reported of the whole list.
void CheckResizePolicy(const Checked& policies, const Value& spec) {
  std::set<std::string_view> resources;
  for (const Checked& policy : policies) {
    const Checked name = policies.Holding(policy["resourceName"].value());
    const Checked restart = policies.Holding(policy["restartPolicy"].value());
    if (!resources.insert(name.text()).second) policy.Holding(name.value()).Duplicate();
    if (name.empty()) {
      name.Required();
    } else if (name.text() != "cpu" && name.text() != "memory") {
      name.NotSupported({"cpu", "memory"});
    }
    if (restart.empty()) {
      restart.Required();
    } else if (restart.text() != "NotRequired" && restart.text() != "RestartContainer") {
      restart.NotSupported({"NotRequired", "RestartContainer"});
    }
    if (spec["restartPolicy"].AsString() == "Never" && restart.text() != "NotRequired") {
      restart.Invalid("must be 'NotRequired' when pod `restartPolicy` is 'Never'");
    }
  }
}

// The pod's own requests and limits leave room for those of its containers.
void CheckAgainstContainers(const Checked& resources, const Value& spec) {
  for (const char* part : {"requests", "limits"}) {
    const api::QuotaUse used = api::ContainersUse(spec, part);
    for (const api::Member& member : resources[part].value().members()) {
      const std::string_view name = member.key.text();
      if (part == std::string_view("limits") && !IsHugePages(name)) continue;
      const auto sum = used.find(name);
      if (sum == used.end() || sum->second <= Quantity::OrZero(member.value)) continue;
      resources[part].Entry(name).Invalid("must be greater than or equal to aggregate container " + std::string(part) +
                                          " of " + sum->second.ToString());
    }
  }
  const Checked containers = resources["containers"].Holding(spec["containers"]);
  for (const Checked& container : containers) {
    for (const api::Member& limit : container["resources"]["limits"].value().members()) {
      const Value& most = resources["limits"].value()[limit.key.text()];
      if (most.is_null() || Quantity::OrZero(limit.value) <= Quantity::OrZero(most)) continue;
      container.Entry(limit.key.text())["limits"]
          .Holding(limit.value)
          .Invalid("must be less than or equal to pod limits");
    }
  }
}

void CheckPodClaims(const Checked& claims) {
  for (const Checked& claim : claims) {
    const Checked by_name = claim["resourceClaimName"];
    const Checked by_template = claim["resourceClaimTemplateName"];
    if (by_name.is_set() && by_template.is_set()) {
      claim.Invalid("at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified");
    } else if (!by_name.is_set() && !by_template.is_set()) {
      claim.Invalid("must specify one of: `resourceClaimName`, `resourceClaimTemplateName`");
    }
    for (const Checked& name : {by_name, by_template}) {
      if (name.is_set()) name.Invalid(api::CheckDns1123Subdomain(name.text()));
    }
  }
}

}  // namespace

void CheckContainerResources(const Checked& container, const Value& spec) {
  CheckResources(container["resources"], Owner::kContainer);
  CheckClaims(container["resources"]["claims"], spec);
  CheckResizePolicy(container["resizePolicy"], spec);
}

void CheckOverhead(const Checked& place, const Value& amounts) {
  CheckList(place["limits"].Holding(amounts), Owner::kContainer);
}

void CheckPodResources(const Checked& spec) {
  CheckPodClaims(spec["resourceClaims"]);
  CheckOverhead(spec["overhead"], spec["overhead"].value());
  const Checked resources = spec["resources"];
  if (!resources.is_set()) return;
  if (spec["os"]["name"].text() == "windows") return resources.Forbidden("may not be set for a windows pod");
  if (resources["claims"].is_set()) resources["claims"].Forbidden("claims may not be set for Resources at pod-level");
  CheckResources(resources, Owner::kPod);
  CheckAgainstContainers(resources, spec.value());
}

}  // namespace kp::apiserver
