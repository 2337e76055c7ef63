// Schedulers with a configuration of their own.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "fixtures/backends/cluster/own_scheduler.h"

namespace kp::conformance {

using client::kPods;

namespace {

std::unique_ptr<runtime::Actor> Configured(Context& t, const std::string& rest) {
  auto started =
      fixtures::StartOwnScheduler(t.cluster(),
                                  "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
                                  "leaderElection: {leaderElect: false}\n" +
                                      rest);
  if (!started.ok()) t.Fail(started.status().message());
  return std::move(*started);
}

Value ForScheduler(const Value& pod, const std::string& name) { return pod.With({"spec", "schedulerName"}, name); }

std::string ProfileWith(const std::string& name, const std::string& strategy) {
  return "- schedulerName: " + name +
         "\n"
         "  plugins:\n"
         "    score: {disabled: [{name: '*'}], enabled: [{name: NodeResourcesFit}]}\n"
         "  pluginConfig:\n"
         "  - name: NodeResourcesFit\n"
         "    args: {scoringStrategy: {type: " +
         strategy + ", resources: [{name: cpu}]}}\n";
}

}  // namespace

BEHAVIOUR("scheduling/profiles/each-decides-for-its-own-pods") {
  const std::string mark = t.UniqueName("m");
  const std::string empty = BareNode(t, {.labels = Obj({{"mark", mark}})});
  const std::string half = BareNode(t, {.labels = Obj({{"mark", mark}})});
  t.MustCreate(kPods, WithRequest(PodFor("there", half), "cpu", "2"));
  AwaitBound(t, "there");
  const std::string packs = t.UniqueName("packs");
  const std::string spreads = t.UniqueName("spreads");
  const auto scheduler =
      Configured(t, "profiles:\n" + ProfileWith(packs, "MostAllocated") + ProfileWith(spreads, "LeastAllocated"));
  const Value pod = WithRequest(PodForLabel("a", "mark", mark), "cpu", "100m");
  t.Cite("a111316ed4");
  t.MustCreate(kPods, ForScheduler(pod, packs));
  t.Cite("76426d35eb a111316ed4");
  t.ExpectEq(AwaitBound(t, "a"), half, "the node of the pod that is packed");
  t.MustCreate(kPods, ForScheduler(pod.With({"metadata", "name"}, "b"), spreads));
  t.ExpectEq(AwaitBound(t, "b"), empty, "the node of the pod that is spread");
}

BEHAVIOUR("scheduling/extenders/leave-out-nodes") {
  const std::string mark = t.UniqueName("m");
  const std::string licensed = BareNode(t, {.labels = Obj({{"mark", mark}})});
  for (int i = 0; i < 2; ++i) BareNode(t, {.labels = Obj({{"mark", mark}})});
  auto extender = fixtures::AnswerServer::Start(t.cluster(), [&](const std::string&, const Value& question) {
    Value left = Arr({});
    for (const Value& name : question["NodeNames"].items()) {
      if (name.AsString() == licensed) left = left.Append(name);
    }
    return Obj({{"NodeNames", left}});
  });
  if (!extender.ok()) t.Fail(extender.status().message());
  const std::string name = t.UniqueName("extended");
  const auto scheduler =
      Configured(t, "profiles: [{schedulerName: " + name + "}]\nextenders:\n- urlPrefix: " + (*extender)->Url() +
                        "\n  filterVerb: filter\n  nodeCacheCapable: true\n");
  for (const char* pod : {"a", "b", "c"}) {
    t.MustCreate(kPods, ForScheduler(PodForLabel(pod, "mark", mark), name));
    t.ExpectEq(AwaitBound(t, pod), licensed, "the only node with a licence");
  }
}

BEHAVIOUR("scheduling/extenders/prefer-nodes") {
  const std::string mark = t.UniqueName("m");
  const std::string preferred = BareNode(t, {.labels = Obj({{"mark", mark}})});
  BareNode(t, {.labels = Obj({{"mark", mark}})});
  t.MustCreate(kPods, WithRequest(PodFor("there", preferred), "cpu", "2"));
  AwaitBound(t, "there");
  auto extender = fixtures::AnswerServer::Start(t.cluster(), [&](const std::string&, const Value& question) {
    Value scores = Arr({});
    for (const Value& name : question["NodeNames"].items()) {
      scores = scores.Append(Obj({{"Host", name}, {"Score", name.AsString() == preferred ? 10 : 0}}));
    }
    return scores;
  });
  if (!extender.ok()) t.Fail(extender.status().message());
  const std::string name = t.UniqueName("extended");
  const auto scheduler =
      Configured(t, "profiles: [{schedulerName: " + name + "}]\nextenders:\n- urlPrefix: " + (*extender)->Url() +
                        "\n  prioritizeVerb: prioritize\n  weight: 9\n  nodeCacheCapable: true\n");
  t.MustCreate(kPods, ForScheduler(PodForLabel("a", "mark", mark), name));
  t.ExpectEq(AwaitBound(t, "a"), preferred, "the node that the extender prefers, though it is fuller");
}

}  // namespace kp::conformance
