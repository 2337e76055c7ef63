#include "conformance/properties/admission/limit_range_inputs.h"

#include <algorithm>
#include <tuple>

namespace kp::conformance {
namespace {

// Validation requires the order min, defaultRequest, default, max, and a ratio of at most max / min.
Value DrawBounds(Draw& draw, Value item, const std::string& resource) {
  const std::string type = item["type"].str();
  const int64_t times = type == "Pod" ? draw.Between("times", 1, 4) : 1;
  const int64_t min = draw.Pick("min", {0, 0, 0, 500, 1000, 2000}).AsInt() * times;
  const int64_t request = std::max(min, draw.Pick("defaultRequest", {1000, 2000}).AsInt());
  const int64_t limit = request + draw.Pick("default", {0, 1000, 2000}).AsInt();
  const int64_t max = std::max(limit, draw.Pick("max", {3000, 4000, 5000}).AsInt() * times);
  const int64_t ratio = draw.Flag("has ratio", 3) ? draw.Pick("ratio", {2000, 1000, 1500, 3000, 2007}).AsInt() : 0;
  const auto set = [&](const char* bound, int64_t count) {
    item = item.With({bound, resource}, AmountOf(resource, count));
  };
  if (min > 0) set("min", min);
  if (draw.Flag("has max") || (type != "Container" && min == 0 && (ratio == 0 || type != "Pod"))) set("max", max);
  // A device cannot be overcommitted, so its defaults must be equal.
  if (resource == kDeviceResource) {
    if (type == "Container" && draw.Flag("has defaults")) set("default", limit);
    return item.Has("min") || item.Has("max") || type == "Container" ? item : item.With({"max", resource}, "9000");
  }
  if (type == "Container" && draw.Flag("has defaultRequest")) set("defaultRequest", request);
  if (type == "Container" && draw.Flag("has default")) set("default", limit);
  const bool has_ratio = ratio > 0 && type != "PersistentVolumeClaim" && ratio * min <= 1000 * max;
  return has_ratio ? item.With({"maxLimitRequestRatio", resource}, std::to_string(ratio) + "m") : item;
}

Value DrawTypes(Draw& draw) {
  return draw.Pick("types", {Arr({"Container"}), Arr({"Pod"}), Arr({"Container"}), Arr({"Pod", "Container"}),
                             Arr({"Container", "Pod"})});
}

Value DrawRange(Draw& draw, Value types, const Value& resources) {
  if (draw.Flag("claims", 3)) {
    const size_t place = draw.Flag("claims first") ? 0 : types.size();
    types = types.Append(types[0]).WithItem(place, "PersistentVolumeClaim");
  }
  size_t next = 0;
  return draw.List("limits", types.size(), types.size(), [&](Draw& in) {
    Value item = Obj({{"type", types[next++]}});
    const Value names = item["type"] == Value("PersistentVolumeClaim") ? Arr({"storage"}) : resources;
    size_t used = 0;
    in.List("resources", 1, names.size(), [&](Draw& of) { return item = DrawBounds(of, item, names[used++].str()); });
    return item;
  });
}

// Changes one amount of one container, so that the container or the pod is at one of the bounds, or next to it.
Value DrawNearBound(Draw& draw, const Value& spec, const Value& range) {
  std::vector<std::tuple<Value, std::string, std::string>> bounds;
  for (const Value& item : range.items()) {
    for (const char* bound : {"min", "max", "maxLimitRequestRatio"}) {
      for (const api::Member& each : item[bound].members()) {
        if (each.key.text() != "storage") bounds.emplace_back(item, bound, each.key.text());
      }
    }
  }
  if (bounds.empty() || spec.Has("resources")) return spec;
  Value item;
  std::string bound;
  std::string name;
  std::tie(item, bound, name) = bounds[static_cast<size_t>(draw.Between("bound", 0, std::ssize(bounds) - 1))];
  const int64_t chosen = draw.Between("container", 0, std::ssize(ContainersOf(spec)) - 1);
  const char* list = bound == "min" ? "requests" : "limits";
  const auto with_amount = [&](int64_t count) {
    int64_t index = 0;
    return WithResources(spec, [&](const Value& resources) {
      if (index++ != chosen) return resources;
      const Value all = resources.With({list, name}, AmountOf(name, count));
      const bool is_ordered = name != kDeviceResource &&
                              (!all["limits"].Has(name) || Milli(all["requests"][name]) <= Milli(all["limits"][name]));
      return is_ordered ? all : all.With({bound == "min" ? "limits" : "requests", name}, AmountOf(name, count));
    });
  };
  const int64_t unit = Milli(AmountOf(name, 1));
  const auto measure = [&](const Value& pod, const char* of) {
    const Value part = item["type"] == Value("Pod") ? pod : ContainersOf(pod)[static_cast<size_t>(chosen)];
    return EffectiveAmount(part, of, name, {kSidecarsAddToInit}).value_or(0) / unit;
  };
  constexpr int64_t kHuge = 1'000'000;
  const int64_t target = bound.ends_with("Ratio") ? measure(spec, "requests") * Milli(item[bound][name]) / 1000
                                                  : Milli(item[bound][name]) / unit;
  const int64_t count = target + draw.Pick("distance", {0, bound == "min" ? -1 : 1}).AsInt() -
                        (measure(with_amount(kHuge), list) - kHuge);
  return count > 0 ? with_amount(count) : spec;
}

// The pod is Burstable and needs no defaults, or else has no amounts and is not resized.
Value DrawExisting(Draw& draw, const Value& resources, const Value& range) {
  Value amounts = Value::EmptyObject();
  const Value existing = Obj({{"claim size", draw.Pick("claim", {2000, 499, 5001})}});
  const auto pod = [&] { return Obj({{"containers", Arr({Obj({{"resources", amounts}})})}}); };
  if (draw.Flag("bare", 3)) return existing.With("pod", pod());
  for (const Value& resource : resources.items()) {
    const std::string name = resource.str();
    amounts = amounts.With({"requests", name}, AmountOf(name, 2000))
                  .With({"limits", name}, AmountOf(name, name == kDeviceResource ? 2000 : 3000));
  }
  return existing.With("pod", pod()).With("new sizes", draw.List("resizes", 1, 4, [&](Draw& in) {
    return DrawNearBound(in, pod(), range);
  }));
}

Value DrawDefaults(Draw& draw) {
  const std::string name = draw.Text("resource", {"cpu", "ephemeral-storage", "hugepages-2Mi", kDeviceResource});
  return Obj({{"type", draw.Pick("type", {"Container", "Container", "Container", nullptr})}})
      .With({"defaultRequest", name}, AmountOf(name, draw.Between("defaultRequest", 1, 2)))
      .With({"default", name}, AmountOf(name, 2));
}

}  // namespace

Value DrawLimitRangeTrial(Draw& draw, const PodFeatures& features) {
  const Value resources =
      draw.Pick("resources", {Arr({"cpu"}), Arr({"memory"}), Arr({"cpu", "memory"}), Arr({"memory", "cpu"}),
                              Arr({"ephemeral-storage", "cpu"}), Arr({kDeviceResource, "memory"})});
  // At most two defaults compete, and only for one resource.
  const auto range = [&](Draw& in, int64_t place) {
    const Value one = Arr({resources[in.Flag("last resource") ? resources.size() - 1 : 0]});
    return DrawRange(in, place == 2 ? Arr({"Pod"}) : DrawTypes(in), place == 0 ? resources : one);
  };
  int64_t count = 0;
  const Value ranges =
      draw.List("ranges", 1, draw.Flag("may have more") ? 3 : 1, [&](Draw& in) { return range(in, count++); });
  const auto any_place = [&](Draw& in) { return in.Between("range", 0, 5) % count; };
  const auto pod = [&](Draw& in) {
    const Value spec = DrawPodResources(in, resources, features);
    return in.Flag("anywhere", 3) ? spec : DrawNearBound(in, spec, ranges[static_cast<size_t>(any_place(in))]);
  };
  const auto claim = [](Draw& in) {
    return in.Pick("storage", {1000, 499, 500, 999, 1999, 2000, 3000, 3001, 4000, 4001, 5000, 5001});
  };
  const auto change = [&](Draw& in) {
    const std::string action = in.Text("do", {"nudge", "nudge", "nudge", "replace", "recreate", "delete"});
    const int64_t place = any_place(in);
    const Value drawn = Obj({{"do", action}, {"target", place}});
    if (action == "nudge") return drawn.With("amount", in.Between("amount", 0, 11));
    return action == "delete" ? drawn : drawn.With("range", range(in, place));
  };
  return Obj({{"ranges", ranges},
              {"pods", draw.List("pods", 6, 14, pod)},
              {"claims", draw.List("claims", 1, 7, claim)},
              {"existing", draw.Maybe("existing", [&](Draw& in) { return DrawExisting(in, resources, ranges[0]); })},
              {"changes", draw.List("changes", 1, 2, change)},
              {"both defaults", draw.One("defaults", DrawDefaults)},
              {"neighbour", draw.Flag("neighbour", 12)}});
}

}  // namespace kp::conformance
