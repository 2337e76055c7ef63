// The part that the models of ResourceQuotas share. A trial has objects of one resource, and this input:
//
//   existing:  the objects that are created before the quotas; only these keep a drawn `status`
//   quotas:    each with its `spec` for the scopes, its `keys`, a `spare` key, and the `slack` of the first key, which
//              is otherwise just enough for the object of the first step
//   steps:     each with `do`, which is try (a dry run), create, edit, delete, limit (a `change` of a quota's limits)
//              or replace (the first quota), and with an `object`, a `quota`, or the number of a `target` and an `edit`
//              of a `patch` and a `subresource`; `fit` chooses a limit that is first too low and then just enough
//   neighbour: whether a calm simulation has look-alikes in another namespace
//   patient:   whether a calm simulation waits for the periodic recount; otherwise, edits that need it are dry runs
#pragma once

#include <string_view>
#include <vector>

#include "conformance/properties/admission/quota_usage.h"

namespace kp::conformance {

Value DrawQuotaTrial(Draw& draw, Draw::Part object, Draw::Part quota, Draw::Part edit);
// The same for other objects than pods. Some of them get a finalizer, and some quotas also a limit for pods.
Value DrawObjectTrial(Draw& draw, Draw::Part object, Draw::Part quota, Draw::Part edit);
Value DrawLabelEdit(Draw& draw);
// Some of the `keys`, in the form of an item of `quotas`.
Value DrawQuota(Draw& draw, const std::vector<Value>& keys, const Value& spec = Value::EmptyObject());

// Its outcomes are "admitted", "forbidden", "charged" and "released".
void CheckQuotaTrial(Trial& t, const Value& input, const Counted& counted,
                     const std::vector<std::string_view>& contradictions);

}  // namespace kp::conformance
