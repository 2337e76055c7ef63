// Source: kubernetes pkg/apis/core/v1/defaults.go SetDefaults_PodSpec, SetDefaults_Container, SetDefaults_Volume,
// SetDefaults_Pod; pkg/apis/core/v1/conversion.go Convert_v1_PodSpec_To_core_PodSpec.
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "reference/api/policy/quota_use.h"

namespace kp::apiserver {

using api::Value;

namespace {

// `list` with each item changed; itself when all stay as they are.
template <typename F>
Value Mapped(const Value& list, F&& change) {
  std::vector<Value> items;
  bool changed = false;
  for (const Value& item : list.items()) {
    items.push_back(change(item));
    changed |= !items.back().SameNode(item);
  }
  return changed ? Value::Array(std::move(items)) : list;
}

template <typename F>
Value WithContainers(Value spec, F&& change) {
  for (std::string_view list : {"initContainers", "containers", "ephemeralContainers"}) {
    if (!spec[list].empty()) spec = spec.With(list, Mapped(spec[list], change));
  }
  return spec;
}

// "latest" for neither tag nor digest; beside a digest the tag still counts.
bool MovesWithTime(std::string_view image) {
  const size_t digest = image.find('@');
  const std::string_view name = image.substr(0, digest);
  const size_t colon = name.rfind(':');
  const bool tagged = colon != std::string_view::npos && name.find('/', colon) == std::string_view::npos;
  return tagged ? name.substr(colon + 1) == "latest" : digest == std::string_view::npos;
}

// Whether the text can be a reference to an image. Only the registry's name and the tag may have capitals.
bool IsImageName(std::string_view image) {
  constexpr size_t kLongest = 255;
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:@[]";
  const size_t slash = image.find('/');
  std::string_view repository = slash == std::string_view::npos ? image : image.substr(slash + 1);
  repository = repository.substr(0, repository.find_first_of(":@"));
  return image.find_first_not_of(kAllowed) == std::string_view::npos && repository.size() <= kLongest &&
         std::ranges::none_of(repository, [](char c) { return c >= 'A' && c <= 'Z'; });
}

const char* PullPolicyOf(const Value& image) {
  return IsImageName(image.AsString()) && MovesWithTime(image.AsString()) ? "Always" : "IfNotPresent";
}

Value DefaultVolume(const Value& volume) {
  if (volume.size() == (volume.Has("name") ? 1U : 0U)) return volume.With("emptyDir", Value::EmptyObject());
  const Value& image = volume["image"];
  if (image["reference"].empty() || !image["pullPolicy"].empty()) return volume;
  return volume.With({"image", "pullPolicy"}, PullPolicyOf(image["reference"]));
}

bool IsCompute(std::string_view name) { return name == "cpu" || name == "memory"; }
bool IsHugePages(std::string_view name) { return name.starts_with("hugepages-"); }

Value WithMissing(const Value& resources, std::string_view part, std::string_view name, const Value& amount) {
  return resources[part].Has(name) ? resources : resources.With({part, name}, amount);
}

bool EachContainerLimits(const Value& spec, std::string_view name) {
  const auto limits = [name](const Value& container) { return container["resources"]["limits"].Has(name); };
  return std::ranges::all_of(spec["containers"].items(), limits) &&
         std::ranges::all_of(spec["initContainers"].items(), limits);
}

}  // namespace

Value DefaultPodSpec(const Value& spec) {
  Value out = spec;
  if (out.Has("overhead") && out["overhead"].empty()) out = out.Without("overhead");
  if (!out["volumes"].empty()) out = out.With("volumes", Mapped(out["volumes"], DefaultVolume));
  // The older name of a field is kept beside it.
  const Value& account = out["serviceAccountName"].empty() ? out["serviceAccount"] : out["serviceAccountName"];
  if (!account.empty()) out = out.With("serviceAccountName", account).With("serviceAccount", account);
  return WithContainers(out, [](const Value& container) {
    Value c = container;
    if (c["imagePullPolicy"].empty() && !c["image"].empty()) c = c.With("imagePullPolicy", PullPolicyOf(c["image"]));
    if (!c.Has("resources")) c = c.With("resources", Value::EmptyObject());
    return c;
  });
}

Value DefaultOfPodOnly(const Value& spec) {
  if (!spec.is_object()) return spec;
  const Value out = spec.Has("enableServiceLinks") ? spec : spec.With("enableServiceLinks", true);
  if (!out["hostNetwork"].AsBool()) return out;
  return WithContainers(out, [](const Value& container) {
    if (container["ports"].empty()) return container;
    return container.With("ports", Mapped(container["ports"], [](const Value& port) {
                            return port["hostPort"].AsInt() ? port : port.With("hostPort", port["containerPort"]);
                          }));
  });
}

Value WithRequestsFromLimits(const Value& spec) {
  return WithContainers(spec, [](const Value& container) {
    Value c = container;
    for (const api::Member& limit : container["resources"]["limits"].members()) {
      if (c["resources"]["requests"].Has(limit.key.text())) continue;
      c = c.With({"resources", "requests", limit.key.text()}, limit.value);
    }
    return c;
  });
}

// Source: kubernetes pkg/api/pod/util.go, DefaultPodLevelResources.
Value WithPodLevelDefaults(const Value& spec, int release) {
  Value own = spec["resources"];
  if (own["limits"].empty() && own["requests"].empty()) return spec;
  const bool is_complete = release >= kFirstToCompletePodResources;
  const api::QuotaUse limits = api::ContainersUse(spec, "limits");
  for (const auto& [name, sum] : limits) {
    if (IsHugePages(name) && !own["requests"].Has(name)) own = WithMissing(own, "limits", name, sum.ToString());
  }
  if (!is_complete && own["limits"].empty()) return spec;
  for (const auto& [name, sum] : api::ContainersUse(spec, "requests")) {
    if (IsCompute(name)) own = WithMissing(own, "requests", name, sum.ToString());
  }
  for (const auto& [name, limit] : api::AmountsOf(own["limits"])) {
    if (IsCompute(name) || IsHugePages(name)) own = WithMissing(own, "requests", name, own["limits"][name]);
  }
  for (const auto& [name, sum] : limits) {
    if (!is_complete || !own["requests"].Has(name) || !EachContainerLimits(spec, name)) continue;
    own = WithMissing(own, "limits", name, std::max(sum, api::Quantity::OrZero(own["requests"][name])).ToString());
  }
  return spec.With("resources", own);
}

}  // namespace kp::apiserver
