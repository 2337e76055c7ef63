#include "conformance/properties/workloads/job_inputs.h"

#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

Value DrawFailureRule(Draw& draw, bool has_index_limit) {
  std::vector<Value> actions = {"Ignore", "Ignore", "Ignore", "FailJob", "FailJob", "Count"};
  if (has_index_limit) actions.insert(actions.end(), 3, "FailIndex");
  const Value rule = Obj({{"action", draw.Pick("action", actions)}});
  if (draw.Flag("on conditions", 3)) {
    return rule.With("onPodConditions", draw.List("onPodConditions", 1, 2, [](Draw& inner) {
      Value pattern = Obj({{"type", inner.Pick("type", {"DisruptionTarget", "example.com/Broken"})}});
      inner.Set(pattern, "status", {nullptr, "True", "False"});
      return pattern;
    }));
  }
  Value codes = Obj({{"operator", draw.Pick("operator", {"In", "NotIn"})},
                     {"values", draw.Pick("values", {Arr({1}), Arr({2}), Arr({1, 2}), Arr({2, 3})})}});
  draw.Set(codes, "containerName", {nullptr, nullptr, "c", "d", "init"});
  return rule.With("onExitCodes", codes);
}

Value DrawSuccessRule(Draw& draw, int64_t completions) {
  if (draw.Flag("only a count", 3)) return Obj({{"succeededCount", draw.Between("count", 1, completions)}});
  Value rule = Value::EmptyObject();
  Indexes indexes;
  const Value drawn = draw.Subset("succeededIndexes", {0, 1, 2, 3, 10}, 1);
  for (const Value& index : drawn.items()) indexes.insert(index.AsInt() % completions);
  rule = rule.With("succeededIndexes", TextOfIndexes(indexes));
  if (!draw.Flag("with a count")) return rule;
  return rule.With("succeededCount", draw.Between("succeededCount", 1, std::ssize(indexes)));
}

Value DrawJobSpec(Draw& draw, bool restarts) {
  Value spec = Value::EmptyObject();
  const bool is_indexed = draw.Pick("indexed", {false, true, true}).AsBool();
  if (is_indexed) {
    const int64_t completions = draw.Pick("indexes", {1, 2, 3, 3, 3, 4, 4, 4, 7, 12}).AsInt();
    spec = Obj({{"completionMode", "Indexed"}, {"completions", completions}});
    draw.Set(spec, "parallelism", {nullptr, 2, 3, completions, completions});
    if (!restarts) draw.Set(spec, "backoffLimitPerIndex", {nullptr, nullptr, 0, 0, 1});
    if (spec.Has("backoffLimitPerIndex")) draw.Set(spec, "maxFailedIndexes", {nullptr, nullptr, 0, 1});
    const Value rules = draw.List("success", 1, 2, [&](Draw& inner) { return DrawSuccessRule(inner, completions); });
    if (draw.Flag("successPolicy")) spec = spec.With({"successPolicy", "rules"}, rules);
  } else {
    draw.Set(spec, "completionMode", {nullptr, "NonIndexed"});
    draw.Set(spec, "completions", {nullptr, nullptr, nullptr, 1, 2, 3, 3, 4, 0});
    draw.Set(spec, "parallelism", {nullptr, 1, 2, 2, 3, 3, 0});
  }
  draw.Set(spec, "backoffLimit", {nullptr, nullptr, 0, 0, 1, 1, 2});
  draw.Set(spec, "suspend", {nullptr, nullptr, nullptr, nullptr, false, true});
  draw.Set(spec, "managedBy", {nullptr, nullptr, "kubernetes.io/job-controller"});
  if (restarts || !draw.Flag("podFailurePolicy")) {
    draw.Set(spec, "podReplacementPolicy", {nullptr, "TerminatingOrFailed", "Failed"});
    return spec;
  }
  return spec.With({"podFailurePolicy", "rules"}, draw.List("failure", 1, 3, [&](Draw& inner) {
    return DrawFailureRule(inner, spec.Has("backoffLimitPerIndex"));
  }));
}

// `frequent` makes up a third of the actions.
Value DrawJobAction(Draw& draw, const Value& frequent) {
  Value action = Obj(
      {{"do", draw.Pick("do", {"succeed", "succeed", "succeed", "fail", "fail", "start", "delete", "delete", "suspend",
                               "scale", "limit", frequent, frequent, frequent, frequent, frequent, frequent})},
       {"number", draw.Between("number", 0, 3)},
       {"place", draw.Between("place", 0, 11)}});
  if (action["do"] != Value("fail")) return action;
  draw.Set(action, "DisruptionTarget", {nullptr, "True"});
  draw.Set(action, "example.com/Broken", {nullptr, "True", "False"});
  return action.With("codes", draw.Pick("codes", {Yaml("{c: 1, d: 0}"), Yaml("{c: 0, d: 2}"), Yaml("{c: 1, d: 2}"),
                                                  Yaml("{c: 3, d: 1}"), Yaml("{c: 2, d: 2}"), Yaml("{init: 2}")}));
}

}  // namespace

Value DrawJob(Draw& draw) {
  const bool restarts = draw.Flag("OnFailure", 6);
  const Value spec = DrawJobSpec(draw, restarts);
  // The actions suit the spec, so that its policies and limits come into play.
  std::vector<Value> frequents = {"succeed", "fail", "scale"};
  if (restarts || spec.Has("podFailurePolicy") || spec.Has("backoffLimitPerIndex"))
    frequents.insert(frequents.end(), 4, "fail");
  if (spec.Has("successPolicy")) frequents.insert(frequents.end(), 2, "succeed");
  const Value frequent = draw.Pick("frequent", frequents);
  return Obj({{"restartPolicy", restarts ? "OnFailure" : "Never"},
              {"spec", spec},
              {"holds", draw.Flag("holds")},
              {"actions", draw.List("actions", 2, 12, [&](Draw& inner) { return DrawJobAction(inner, frequent); })}});
}

std::string TextOfIndexes(const Indexes& indexes) {
  std::vector<std::string> parts;
  for (const int64_t index : indexes) {
    if (indexes.contains(index - 1) && indexes.contains(index + 1)) continue;
    if (indexes.contains(index - 1) && indexes.contains(index - 2)) {
      parts.back() += "-" + std::to_string(index);
    } else {
      parts.push_back(std::to_string(index));
    }
  }
  return Join(parts, ",");
}

Indexes IndexesOfText(std::string_view text) {
  Indexes indexes;
  for (const std::string_view part : Split(text, ',')) {
    const std::vector<std::string_view> ends = Split(part, '-');
    const int64_t last = ParseInt(ends.back()).value_or(-1);
    for (int64_t index = ParseInt(ends[0]).value_or(0); index <= last; ++index) indexes.insert(index);
  }
  return indexes;
}

}  // namespace kp::conformance::workloads
