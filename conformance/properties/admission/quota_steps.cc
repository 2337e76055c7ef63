// The generator of the inputs that quota_trial.h describes.
#include <algorithm>

#include "conformance/properties/admission/quota_trial.h"

namespace kp::conformance {

Value DrawQuota(Draw& draw, const std::vector<Value>& keys, const Value& spec) {
  Value chosen = Arr({draw.Pick("tight", keys)});
  const Value spare = draw.Pick("spare", keys);
  const Value left_out = draw.Subset("left out", keys);
  const bool is_full = draw.Flag("all keys");
  for (const Value& key : keys) {
    const bool is_left_out = key == spare || (!is_full && std::ranges::count(left_out.items(), key) > 0);
    if (key != chosen[0] && !is_left_out) chosen = chosen.Append(key);
  }
  const Value slack = draw.Pick("slack", {0, 0, -1, -1, 1, 9000, 9000, -9000});
  return Obj({{"spec", spec}, {"keys", chosen}, {"spare", spare}, {"slack", slack}});
}

Value DrawQuotaTrial(Draw& draw, Draw::Part object, Draw::Part quota, Draw::Part edit) {
  const auto step = [&](Draw& in) {
    const std::string action = in.Text(
        "do", {"try", "create", "create", "edit", "edit", "edit", "edit", "delete", "delete", "limit", "replace"});
    Value drawn = Obj({{"do", action}, {"target", in.Between("target", 0, 5)}});
    if (action == "delete") return drawn;
    if (action == "replace") return drawn.With("quota", in.One("quota", quota));
    if (action == "limit") return drawn.With("change", in.Pick("change", {"lower", "remove", "add", "clear"}));
    if (in.Flag("fits")) drawn = drawn.With("fit", in.Between("fit", 0, 11));
    if (action == "edit") return drawn.With("edit", in.One("edit", edit));
    return drawn.With("object", in.One("object", object).Without("status"));
  };
  Value steps = Arr({Obj({{"do", draw.Pick("first", {"try", "create"})},
                          {"object", draw.One("first object", object).Without("status")}})});
  const Value later = draw.List("steps", 0, 14, step);
  for (const Value& each : later.items()) steps = steps.Append(each);
  return Obj({{"existing", draw.List("existing", 1, 4, object)},
              {"quotas", draw.List("quotas", 1, 3, quota)},
              {"steps", steps},
              {"neighbour", draw.Flag("neighbour", 12)}});
}

Value DrawLabelEdit(Draw&) { return Yaml("{patch: {metadata: {labels: {edited: 'yes'}}}}"); }

Value DrawObjectTrial(Draw& draw, Draw::Part object, Draw::Part quota, Draw::Part edit) {
  const auto kept = [&](Draw& in) {
    const Value drawn = object(in);
    return in.Flag("finalizer", 4) ? drawn.With({"metadata", "finalizers"}, Arr({"kubeproof.test/keep"})) : drawn;
  };
  const auto mixed = [&](Draw& in) {
    const Value drawn = quota(in);
    return drawn["spec"].empty() && in.Flag("pods", 4) ? drawn.With("keys", drawn["keys"].Append("pods")) : drawn;
  };
  return DrawQuotaTrial(draw, kept, mixed, edit);
}

}  // namespace kp::conformance
