// A model of one documented rule: RapidCheck generates pods, and a few lines compute their QoS class.
// It checks the cluster of $MODEL_KUBECONFIG, or else a simulated one.
#include <gtest/gtest.h>
#include <kubeproof/kubeproof.h>
#include <rapidcheck.h>

#include <cstdlib>
#include <set>
#include <string>
#include <vector>

namespace {

using kubeproof::Value;

rc::Gen<Value> Resources() {
  const rc::Gen<Value> mixed = rc::gen::exec([] {
    Value resources = Value::Parse("{}");
    const auto set = [&](const char* part, const char* name, const std::string& amount) {
      if (!amount.empty()) resources = resources.With({part, name}, amount);
    };
    set("requests", "cpu", *rc::gen::element<std::string>("", "1", "2"));
    set("requests", "memory", *rc::gen::element<std::string>("", "1Gi"));
    set("limits", "cpu", *rc::gen::element<std::string>("", "2"));
    set("limits", "memory", *rc::gen::element<std::string>("", "1Gi"));
    return resources;
  });
  // The two rarer classes need all containers alike, so their resources are drawn more often.
  return rc::gen::oneOf(rc::gen::just(Value::Parse("{}")), rc::gen::just(Value::Parse("limits: {cpu: 2, memory: 1Gi}")),
                        mixed);
}

std::string QosClass(const Value& spec) {
  bool is_guaranteed = true;
  bool has_any = false;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Value& container : spec[list].Items()) {
      for (const char* name : {"cpu", "memory"}) {
        const Value request = container["resources"]["requests"][name];
        const Value limit = container["resources"]["limits"][name];
        is_guaranteed = is_guaranteed && !limit.is_null() && request == limit;
        has_any = has_any || !request.is_null() || !limit.is_null();
      }
    }
  }
  if (is_guaranteed) return "Guaranteed";
  return has_any ? "Burstable" : "BestEffort";
}

TEST(Model, TheQosClassFollowsFromTheResources) {
  const char* kubeconfig = std::getenv("MODEL_KUBECONFIG");
  kubeproof::Cluster cluster = kubeconfig != nullptr ? kubeproof::Cluster::Connect(kubeconfig) : kubeproof::Cluster();
  const Value empty = Value::Parse("{apiVersion: v1, kind: Pod, metadata: {name: model}}");
  std::set<std::string> seen;

  const auto property = [&] {
    std::vector<Value> containers;
    for (const Value& resources : *rc::gen::container<std::vector<Value>>(*rc::gen::element(1, 1, 2, 3), Resources())) {
      const std::string name = "c" + std::to_string(containers.size());
      containers.push_back(Value::Parse("{image: pause}").With({"name"}, name).With({"resources"}, resources));
    }
    // The returned pod has the defaults, and whatever admission has added.
    const Value pod = cluster.DryRun(empty.With({"spec", "containers"}, containers));
    RC_ASSERT(pod["status"]["qosClass"].AsString() == QosClass(pod["spec"]));
    seen.insert(QosClass(pod["spec"]));
  };
  ASSERT_TRUE(rc::check(property));
  EXPECT_EQ(seen.size(), 3U) << "the inputs did not reach every outcome";
}

}  // namespace
