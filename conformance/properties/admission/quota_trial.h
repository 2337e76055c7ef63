// The part that the models of ResourceQuotas share. A trial has objects of one resource, and this input:
//
//   existing: the objects that are created before the quotas; only these keep a drawn `status`
//   quotas:   each with its `spec` for the scopes, its `keys`, and the `slack` of the first key, which is otherwise
//             just enough for the object of the first step
//   steps:    each with `do`, which is try (a dry run), create, edit, delete, limit (an edit of the first quota) or
//             replace (that quota), and with an `object`, a `quota`, or the number of a `target` and an `edit` of a
//             `patch` and a `subresource`
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/properties/admission/pod_resources.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {

// The meaning of one resource's objects for quotas.
class Counted {
 public:
  virtual ~Counted() = default;
  virtual client::Resource resource() const = 0;
  // The amounts that the object uses, in thousandths and by the keys of spec.hard.
  virtual Value Usage(const Value& object, const Reading& reading) const = 0;
  // The values that the object has for a scope; [""] if it is in a scope that has no values.
  virtual Value ValuesFor(const Value& /*object*/, std::string_view /*scope*/) const { return {}; }
  // Whether the object lacks an amount that a quota with this key may require.
  virtual bool Lacks(const Value& /*object*/, std::string_view /*key*/) const { return false; }
  virtual Value Manifest(const std::string& name, const Value& object) const {
    return object.With({"metadata", "name"}, name);
  }
  // Whether only the controller's periodic recount releases what the patch frees. The text promises no time for that,
  // so such an edit is only a dry run.
  virtual bool IsReleasedLate(const Value& /*object*/, const Value& /*patch*/) const { return false; }
  virtual Value Edited(const Value& object, const Value& patch) const { return api::ApplyMergePatch(object, patch); }
};

Value DrawQuotaTrial(Draw& draw, Draw::Part object, Draw::Part quota, Draw::Part edit);
// Some of the `keys`, in the form of an item of `quotas`.
Value DrawQuota(Draw& draw, const std::vector<Value>& keys, const Value& spec = Value::EmptyObject());

// Its outcomes are "admitted", "forbidden", "charged" and "released".
void CheckQuotaTrial(Trial& t, const Value& input, const Counted& counted,
                     const std::vector<std::string_view>& contradictions);

}  // namespace kp::conformance
