// The changes that a Context makes to the objects that a test writes on a cluster that others use.
#include <memory>

#include "conformance/context.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/pod_writes.h"
#include "conformance/test_settings.h"

namespace kp::conformance {

using api::Value;

PodWrites* Context::Pods() {
  if (!pods_ && !mark_.empty() && settings_->rules.enabled) pods_ = std::make_shared<PodWrites>(*this);
  return pods_.get();
}

void Context::LeaveAlone(PodAspect aspect) {
  if (Pods() != nullptr) Pods()->LeaveAlone(aspect);
}

// What is found by it when the test could not remove it. What a namespace holds goes with it.
Value Context::Labelled(const client::ObjectRef& ref, const Value& object) const {
  if (mark_.empty() || ref.resource.namespaced || !ref.subresource.empty()) return object;
  // Reviews have no name and are not stored, and the server rejects them if they have any metadata.
  if (object["metadata"]["name"].empty() && object["metadata"]["generateName"].empty()) return object;
  Value labels = object["metadata"]["labels"];
  if (!labels.is_object()) labels = Value::EmptyObject();
  if (ref.resource == client::kNamespaces) {
    const std::string level = settings_->rules.enabled ? settings_->rules.level : "privileged";
    if (!level.empty()) labels = labels.With(kEnforceLabel, level);
    for (const api::Member& label : settings_->namespace_labels.members())
      labels = labels.With(label.key.text(), label.value);
  }
  return object.With({"metadata", "labels"}, labels.With(kRunLabel, mark_));
}

}  // namespace kp::conformance
