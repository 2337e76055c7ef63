#include "conformance/properties/scheduling/preemption_inputs.h"

#include "conformance/behaviours/objects.h"

namespace kp::conformance::scheduling {
namespace {

Value DrawResident(Draw& draw) {
  Value pod = Obj({{"priority", draw.Between("priority", 0, 2)}, {"size", draw.Pick("size", {1, 1, 1, 2, 2, 0})}});
  draw.Set(pod, "app", {"x", "z", "w"});
  draw.Set(pod, "avoids",
           {nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, Yaml("[{app: new, key: host}]"),
            Yaml("[{app: absent, key: host}, {app: new, key: zone}]")});
  draw.Set(pod, "grace", {nullptr, 7, 45});
  return pod.With("port", draw.Flag("port", 4)).With("never", draw.Flag("never", 6));
}

Value DrawSpread(Draw& draw) {
  return Obj({{"apps", draw.Pick("apps", {Arr({"x", "z", "w", "v", "new"}), Arr({"x", "z", "v"}),
                                          Arr({"x", "v", "new"}), Arr({"x", "w"})})},
              {"key", draw.Pick("key", {"host", "zone"})},
              {"maxSkew", draw.Pick("maxSkew", {1, 1, 2})},
              {"nodeAffinityPolicy", draw.Pick("nodeAffinityPolicy", {"Honor", "Ignore"})}});
}

// The pod has a spread constraint once in `one_in` times.
Value DrawArrival(Draw& draw, size_t one_in) {
  Value pod = Obj({{"priority", draw.Pick("priority", {3, 3, 2, 2, 1})}, {"size", draw.Pick("size", {1, 2, 2, 3, 4})}});
  draw.Set(pod, "app", {"v", "v", "new"});
  draw.Set(pod, "avoids",
           {nullptr, nullptr, nullptr, Yaml("[{app: x, key: host}]"), Yaml("[{app: z, key: zone}]"),
            Yaml("[{app: w, key: host}, {app: z, key: host}]")});
  draw.Set(pod, "needs",
           {nullptr, nullptr, nullptr, nullptr, nullptr, nullptr, Yaml("[{app: x, key: host}]"),
            Yaml("[{app: x, key: zone}]")});
  draw.Set(pod, "barred", {nullptr, nullptr, 0, 1, 2});
  draw.Set(pod, "intruder", {nullptr, "harmless", "important", "port", nullptr});
  if (draw.Flag("spreads", one_in)) {
    // A small pod often needs victims only for its constraint.
    pod = pod.With("spread", draw.One("spread", DrawSpread)).With("size", draw.Between("small", 0, 1));
    // Otherwise, the first victim could free another node of its zone before the last victim is deleted.
    if (pod["spread"]["key"] == Value("zone")) pod = pod.With("barred", draw.Between("barred in zone", 0, 1));
  }
  pod = pod.With("intolerant", draw.Flag("intolerant", pod.Has("spread") ? 2 : 4));
  return pod.With("port", draw.Flag("port")).With("never", draw.Flag("never", 8));
}

Value DrawBudget(Draw& draw) {
  return Obj({{"apps", draw.Pick("apps", {Arr({"x"}), Arr({"z"}), Arr({"x", "w"})})},
              {"allows", draw.Pick("allows", {0, 0, 0, 1, 2})},
              {"hasLabels", draw.Flag("matchLabels")},
              {"elsewhere", draw.Flag("elsewhere", 4)}});
}

// Before a pod arrives, a budget may be set, be deleted, or protect the pod that would be its victim.
Value WithChange(Draw& draw, const Value& pod, size_t one_in) {
  if (!draw.Flag("changes", one_in)) return pod;
  const std::string change = draw.Text("change", {"set", "delete", "protect", "protect", "protect"});
  return pod.With("change", change).With("budget", change == "set" ? draw.One("budget", DrawBudget) : Value());
}

}  // namespace

// In a crowd, the nodes are full, and equal pods arrive one after another, as those of a ReplicaSet do.
Value DrawPreemption(Draw& draw) {
  const bool is_crowd = draw.Flag("crowd", 3);
  // Pods of another namespace have the same labels. They take room, but count for no term, constraint or budget.
  const bool is_mixed = !is_crowd && draw.Flag("mixed", 3);
  const auto resident = [&](Draw& inner) {
    const Value pod = DrawResident(inner);
    return is_mixed && inner.Flag("elsewhere", 3) ? pod.With("namespace", "$OTHER") : pod;
  };
  const auto node = [&](Draw& inner) {
    if (!is_crowd) return inner.List("pods", 2, 5, resident);
    return inner.List("crowded", 4, 4, [](Draw& in) { return DrawResident(in).With("size", 1); });
  };
  const auto waiting = [](Draw& inner) { return Obj({{"priority", inner.Between("priority", 0, 3)}}); };
  Value arrivals;
  if (is_crowd) {
    Value pod = draw.One("replica", [](Draw& inner) { return DrawArrival(inner, 3); })
                    .With("size", 1)
                    .With("priority", 3)
                    .With("never", false);
    if (!draw.Flag("has terms", 4)) pod = pod.Without("avoids").Without("needs").Without("spread").Without("barred");
    arrivals = draw.List("replicas", 3, 5, [&](Draw& inner) { return WithChange(inner, pod, 2); });
  } else {
    arrivals = draw.List("arrivals", 2, 5,
                         [&](Draw& inner) { return WithChange(inner, DrawArrival(inner, is_mixed ? 1 : 5), 5); });
  }
  return Obj({{"nodes", draw.List("nodes", 3, 3, node)},
              {"budgets", draw.List("budgets", 0, 2, DrawBudget)},
              {"arrivals", arrivals},
              {"isMixed", is_mixed},
              {"queue", draw.Flag("has queue", 5) ? draw.List("queue", 3, 4, waiting) : Value()},
              {"ports", draw.Flag("ports", 3)}});
}

}  // namespace kp::conformance::scheduling
