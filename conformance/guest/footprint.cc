#include "conformance/guest/footprint.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "conformance/guest/direct_call.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;

// No controller or admission plugin acts on objects of these resources, so deleting them leaves nothing behind.
constexpr std::string_view kInertResources[] = {"configmaps", "secrets",        "podtemplates",       "leases",
                                                "roles",      "endpointslices", "controllerrevisions"};
// Every namespace of a test has these from the start.
constexpr std::string_view kInitialObjects[] = {"kube-root-ca.crt", "test-image"};
constexpr std::string_view kTestFinalizers[] = {"kubeproof.test/", "example.com/"};

struct WrittenPath {
  std::string ns;
  std::string collection;
  std::string_view plural;
  std::string_view name;
};

// Nothing for the path of a cluster-scoped object, which a namespace itself is.
std::optional<WrittenPath> ParseWrittenPath(std::string_view path) {
  constexpr std::string_view kScope = "/namespaces/";
  const size_t at = path.find(kScope);
  if (at == std::string_view::npos) return std::nullopt;
  const std::vector<std::string_view> parts = Split(path.substr(at + kScope.size()), '/');
  if (parts.size() < 2 || parts[1] == "status" || parts[1] == "finalize") return std::nullopt;
  const size_t end = at + kScope.size() + parts[0].size() + 1 + parts[1].size();
  return WrittenPath{std::string(parts[0]), std::string(path.substr(0, end)), parts[1],
                     parts.size() > 2 ? parts[2] : ""};
}

template <typename List>
bool IsListed(const List& list, std::string_view text) {
  return std::ranges::find(list, text) != std::end(list);
}

}  // namespace

std::string Footprint::TakeSpare() { return options_.shares ? std::exchange(options_.spare, "") : ""; }

void Footprint::Wrote(std::string_view method, std::string_view target, const Value& object) {
  const std::string_view path = target.substr(0, target.find('?'));
  if (method == "DELETE") deletions_.emplace(path);
  if (method == "POST" && path == "/api/v1/namespaces") return;
  const std::optional<WrittenPath> written = ParseWrittenPath(path);
  if (!written || !written->ns.starts_with(options_.mark)) {
    has_side_effects_ = true;
    return;
  }
  if (!object["metadata"]["finalizers"].empty()) held_.insert(written->collection);
  const bool changes_initial = written->name.empty() ? method == "DELETE" : IsListed(kInitialObjects, written->name);
  if (IsListed(kInertResources, written->plural) && !changes_initial) {
    collections_.insert(written->collection);
    return;
  }
  has_side_effects_ = true;
  busy_.insert(written->ns);
}

bool Footprint::Recycle(fixtures::Cluster& cluster, const std::string& ns) {
  if (!options_.shares || has_side_effects_ || !held_.empty()) return false;
  std::vector<std::string> others;
  for (std::string_view name : kInitialObjects) others.push_back("metadata.name!=" + std::string(name));
  const std::string query = "?fieldSelector=" + PercentEncode(Join(others, ","));
  for (const std::string& collection : collections_) {
    if (!CallDirectly(cluster, {"DELETE", collection + query}).ok()) return false;
    const Value left = ReadDirectly(cluster, collection + query);
    if (left.is_null() || !left["items"].empty()) return false;
  }
  options_.spare = ns;
  return true;
}

// Errors are ignored: the namespace controller and the clean-up at the end of the run do the same, only later.
void Footprint::Vacate(fixtures::Cluster& cluster) {
  // With a grace period of 0, the pods would disappear from the API while their containers still run.
  const Value quickly = Obj({{"apiVersion", "v1"}, {"kind", "DeleteOptions"}, {"gracePeriodSeconds", 1}});
  for (const std::string& ns : busy_) {
    (void)CallDirectly(cluster, {"DELETE", "/api/v1/namespaces/" + ns + "/pods", quickly});
  }
  for (const std::string& collection : held_) {
    const Value list = ReadDirectly(cluster, collection);
    for (const Value& item : list["items"].items()) {
      const std::optional<Value> patch = ReleasingPatch(item);
      if (patch) (void)CallDirectly(cluster, {"PATCH", collection + "/" + item["metadata"]["name"].str(), *patch});
    }
  }
}

std::optional<Value> ReleasingPatch(const Value& object) {
  const Value& finalizers = object["metadata"]["finalizers"];
  std::vector<Value> kept;
  for (const Value& finalizer : finalizers.items()) {
    const auto is_prefix = [&](std::string_view prefix) { return finalizer.AsString().starts_with(prefix); };
    if (std::ranges::none_of(kTestFinalizers, is_prefix)) kept.push_back(finalizer);
  }
  if (kept.size() == finalizers.size()) return std::nullopt;
  return Obj({{"metadata", Obj({{"finalizers", Value::Array(std::move(kept))}})}});
}

}  // namespace kp::conformance
