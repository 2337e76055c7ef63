#include "reference/controllers/statefulset/identity.h"

#include <algorithm>
#include <vector>

#include "reference/base/strings.h"
#include "reference/controllers/framework/pod_control.h"
#include "reference/controllers/framework/revisions.h"
#include "reference/controllers/statefulset/claims.h"

namespace kp::controllers {

using api::MetadataView;
using api::Obj;
using api::StatefulSetView;
using api::Value;

std::string NameOfPod(const StatefulSetView& set, int64_t ordinal) {
  return std::string(set.Name()) + "-" + std::to_string(ordinal);
}

std::optional<int64_t> OrdinalOf(const StatefulSetView& set, const MetadataView& pod) {
  const std::string_view name = pod.Name();
  const auto ordinal = ParseInt(name.substr(name.rfind('-') + 1));
  // "web-01" and "web--1" are numbers, too, but no names of ours.
  return ordinal && *ordinal >= 0 && NameOfPod(set, *ordinal) == name ? ordinal : std::nullopt;
}

Value IdentityLabels(const StatefulSetView& set, int64_t ordinal) {
  return Obj({{"statefulset.kubernetes.io/pod-name", NameOfPod(set, ordinal)},
              {"apps.kubernetes.io/pod-index", std::to_string(ordinal)}});
}

namespace {

// Those for the claims of the pod take the place of volumes with the same name.
Value VolumesOf(const StatefulSetView& set, const Value& spec, int64_t ordinal) {
  std::vector<Value> volumes;
  const auto is_ours = [&](const Value& volume) {
    return std::ranges::any_of(set.VolumeClaimTemplates(), [&](const Value& claim) {
      return MetadataView(claim).Name() == volume["name"].AsString();
    });
  };
  for (const Value& claim : set.VolumeClaimTemplates()) {
    const std::string_view name = MetadataView(claim).Name();
    const Value source = Obj({{"claimName", NameOfClaim(set, name, ordinal)}});
    volumes.push_back(Obj({{"name", name}, {"persistentVolumeClaim", source}}));
  }
  for (const Value& volume : spec["volumes"].items()) {
    if (!is_ours(volume)) volumes.push_back(volume);
  }
  return Value::Array(std::move(volumes));
}

}  // namespace

Value NewStatefulPod(const StatefulSetView& set, const api::ControllerRevisionView& revision, int64_t ordinal) {
  const Value pod = PodFromTemplate(api::WorkloadView(set.object().With({"spec", "template"}, revision.Template())));
  const Value identity = IdentityLabels(set, ordinal);
  Value labels = pod["metadata"]["labels"].With(kRevisionHash, revision.Name());
  for (const api::Member& label : identity.members()) labels = labels.With(label.key.text(), label.value);
  const std::string name = NameOfPod(set, ordinal);
  Value spec = pod["spec"].With("hostname", name).Without("subdomain");
  if (!set.ServiceName().empty()) spec = spec.With("subdomain", set.ServiceName());
  if (!set.VolumeClaimTemplates().empty()) spec = spec.With("volumes", VolumesOf(set, spec, ordinal));
  const Value meta = pod["metadata"].With("name", name).With("labels", labels);
  return pod.With("metadata", meta).With("spec", spec);
}

}  // namespace kp::controllers
