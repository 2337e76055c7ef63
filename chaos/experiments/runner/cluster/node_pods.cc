#include "chaos/experiments/runner/cluster/node_pods.h"

#include <map>
#include <memory>
#include <set>
#include <utility>

#include "reference/client/object_key.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

// A field selector names only one node. For more nodes than this, one paged list of all pods costs less.
constexpr size_t kMostNodeLists = 20;

struct NodePodLists {
  std::set<std::string> nodes;
  client::ObjectDone done;
  size_t missing = 0;
  api::ApiStatus error = {};
  std::map<std::string, api::Value> pods = {};

  void OnList(const api::ApiResult<api::Value>& list) {
    if (!list.ok()) error = list.error();
    const api::Value items = list.ok() ? (*list)["items"] : api::Value();
    for (const api::Value& pod : items.items()) {
      if (nodes.contains(pod["spec"]["nodeName"].str())) pods[client::KeyOf(pod)] = pod;
    }
    if (--missing > 0) return;
    if (!error.ok()) return done(error);
    std::vector<api::Value> sorted;
    for (const auto& [key, pod] : pods) sorted.push_back(pod);
    done(api::Value::Array(std::move(sorted)));
  }
};

}  // namespace

void ListPodsOnNodes(client::KubeClient& client, const std::vector<std::string>& nodes, client::ObjectDone done) {
  CHECK(!nodes.empty());
  const auto lists = std::make_shared<NodePodLists>(NodePodLists{{nodes.begin(), nodes.end()}, std::move(done)});
  std::vector<std::string> selectors;
  for (const std::string& node : lists->nodes) selectors.push_back("spec.nodeName=" + node);
  if (selectors.size() > kMostNodeLists) selectors = {"spec.nodeName!="};
  lists->missing = selectors.size();
  for (const std::string& selector : selectors) {
    client.List({client::kPods, "", "", ""}, {.field_selector = selector},
                [lists](const api::ApiResult<api::Value>& list) { lists->OnList(list); });
  }
}

}  // namespace kp::chaos
