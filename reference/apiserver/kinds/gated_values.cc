#include "reference/apiserver/kinds/gated_values.h"

#include <set>

#include "reference/apiserver/kinds/field_pattern.h"

namespace kp::apiserver {
namespace {

using api::Value;

// ImageVolume and ContainerRestartRules are enabled from this release on.
constexpr int kGatesOn = 35;
// Earlier releases refuse the restart policies that this one drops.
constexpr int kFirstWithRestartRules = 34;

// `parent` with only the items of `list` whose name is not among `names`.
Value WithoutNamed(const Value& parent, std::string_view list, const std::set<std::string>& names) {
  std::vector<Value> kept;
  for (const Value& item : parent[list].items()) {
    if (!names.contains(item["name"].str())) kept.push_back(item);
  }
  if (kept.size() == parent[list].size()) return parent;
  return kept.empty() ? parent.Without(list) : parent.With(list, Value::Array(std::move(kept)));
}

Value PlainSpec(int release, const Value& spec) {
  std::set<std::string> images;
  for (const Value& volume : spec["volumes"].items()) {
    if (volume.Has("image")) images.insert(volume["name"].str());
  }
  Value out = WithoutNamed(spec, "volumes", images);
  for (std::string_view list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (size_t i = 0; i < spec[list].size(); ++i) {
      Value container = WithoutNamed(spec[list][i], "volumeMounts", images);
      const bool is_sidecar = list == "initContainers" && container["restartPolicy"] == Value("Always");
      if (release >= kFirstWithRestartRules && !is_sidecar) container = container.Without("restartPolicy");
      if (container != spec[list][i]) out = out.With(list, out[list].WithItem(i, container));
    }
  }
  return out;
}

// `path` leads from `value` to the PodSpec.
Value Plain(int release, const Value& value, std::string_view path) {
  const size_t dot = path.find('.');
  const std::string_view name = path.substr(0, dot);
  if (!value[name].is_object()) return value;
  return value.With(name, dot == std::string_view::npos ? PlainSpec(release, value[name])
                                                        : Plain(release, value[name], path.substr(dot + 1)));
}

}  // namespace

Value WithoutGatedValues(const api::Kind& kind, const Value& object, const Value& old) {
  if (kind.today == nullptr || kind.release >= kGatesOn) return object;
  const std::string_view path = PodSpecPattern(kind);
  if (path.empty() || Plain(kind.release, old, path) != old) return object;
  return Plain(kind.release, object, path);
}

}  // namespace kp::apiserver
