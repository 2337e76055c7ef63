// Source: kubernetes pkg/apis/core/validation ValidatePodUpdate.
#include "reference/apiserver/kinds/core/pod/pod_update.h"

#include <algorithm>
#include <string_view>

#include "reference/apiserver/kinds/core/pod/pod_annotations.h"
#include "reference/apiserver/kinds/core/pod/pod_gates.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

void CheckNumber(const Checked& containers, const Value& old) {
  if (containers.size() != old.size()) containers.Forbidden("pod updates may not add or remove containers");
}

// `list` of `object` with the images of `old`.
Value WithOldImages(const Value& object, const Value& old, std::string_view list) {
  Value out = object;
  for (size_t i = 0; i < object[list].size(); ++i) {
    out = out.With(list, out[list].WithItem(i, WithField(out[list][i], old[list][i], "image")));
  }
  return out;
}

// It can be set, and come nearer.
void CheckDeadline(const Checked& deadline, const Value& old) {
  if (deadline.value() == old) return;
  if (!deadline.is_set()) {
    deadline.Invalid("must not update from a positive integer to nil value");
  } else if (!old.is_null() && deadline.number() > old.AsInt()) {
    deadline.Invalid("must be less than or equal to previous value");
  }
}

// Some may be added, and how long each holds may change.
void CheckOldTolerations(const Checked& tolerations, const Value& old) {
  const auto now = tolerations.value().items();
  const bool all = std::ranges::all_of(old.items(), [&](const Value& before) {
    return std::ranges::any_of(
        now, [&](const Value& toleration) { return WithField(toleration, before, "tolerationSeconds") == before; });
  });
  if (!all) tolerations.Forbidden("existing toleration can not be modified except its tolerationSeconds");
}

}  // namespace

Value WithField(const Value& object, const Value& old, std::string_view field) {
  return old[field].is_null() ? object.Without(field) : object.With(field, old[field]);
}

FieldCauses CheckPodUpdate(const Value& object, const Value& old) {
  const Value& before = old["spec"];
  FieldCauses causes = CheckGatesUpdate(object["spec"], before);
  const Checked now(object["spec"], "spec", causes);
  const Checked metadata(object["metadata"], "metadata", causes);
  CheckPodAnnotationsUpdate(metadata["annotations"], old["metadata"]["annotations"]);
  CheckNumber(now["containers"], before["containers"]);
  if (now["containers"].size() != before["containers"].size()) return causes;
  CheckNumber(now["initContainers"], before["initContainers"]);
  if (now["initContainers"].size() != before["initContainers"].size()) return causes;
  CheckDeadline(now["activeDeadlineSeconds"], before["activeDeadlineSeconds"]);
  CheckOldTolerations(now["tolerations"], before["tolerations"]);

  Value spec = WithOldImages(WithOldImages(object["spec"], before, "containers"), before, "initContainers");
  spec = WithField(WithField(WithOldGates(spec, before), before, "activeDeadlineSeconds"), before, "tolerations");
  // A binding that came as an update; AdmitUpdate has checked it.
  if (before["nodeName"].empty()) spec = WithField(spec, before, "nodeName");
  const Value& grace = before["terminationGracePeriodSeconds"];
  if (grace.AsInt() < 0 && spec["terminationGracePeriodSeconds"].AsInt() == 1) {
    spec = WithField(spec, before, "terminationGracePeriodSeconds");
  }
  if (spec != before) {
    now.Forbidden(
        "pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,"
        "`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),"
        "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)");
  }
  return causes;
}

}  // namespace kp::apiserver
