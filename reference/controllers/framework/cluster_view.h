// What a controller sees of the cluster: the local copies that informers keep, read-only.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "reference/api/name_hash.h"
#include "reference/api/views/metadata.h"
#include "reference/api/views/pod.h"
#include "reference/base/text_hash.h"
#include "reference/client/informer.h"

namespace kp::controllers {

class ClusterView {
 public:
  using Objects = client::Informer::Objects;

  // The copy of a resource; `objects` must outlive the view.
  void Set(const client::Resource& resource, const Objects* objects);
  // The same for the copy of an informer, whose index finds single objects faster.
  void Set(const client::Informer& informer);
  // Updates the indexes by owner, by uid and by node. To be called for each change, in order.
  void OnChange(const client::Resource& resource, const api::Value& old, const api::Value& now);

  // The present by the monotonic clock, for measuring how long something has been so. The wall clock, whose time goes
  // into objects, may jump.
  Time steady() const { return steady_; }
  void set_steady(Time steady) { steady_ = steady; }

  // What the server has answered to the questions of earlier plans about the same key, by their paths: see questions.h.
  using Answers = std::map<std::string, api::ApiResult<api::Value>, std::less<>>;
  const Answers& answers() const { return answers_; }
  void set_answers(Answers answers) { answers_ = std::move(answers); }

  // Null when there is no such object. Keys are "namespace/name", or "name" of cluster-scoped objects.
  const api::Value& Get(const client::Resource& resource, std::string_view ns, std::string_view name) const;
  const api::Value& Get(const client::Resource& resource, std::string_view key) const;

  // The objects of a namespace, in the order of their keys; of all namespaces for "". List<api::PodView>(...) returns
  // them as views.
  template <typename Object = api::Value>
  std::vector<Object> List(const client::Resource& resource, std::string_view ns) const {
    std::vector<Object> list;
    ForEach(resource, ns, [&](const api::Value& object) { list.emplace_back(object); });
    return list;
  }

  // Objects with an owner reference to `uid`, in the order of their keys.
  std::vector<api::Value> OwnedBy(const client::Resource& resource, std::string_view uid) const;
  // Those whose owner reference to `uid` says controller: true.
  std::vector<api::Value> ControlledBy(const client::Resource& resource, std::string_view uid) const;
  // The objects of a namespace that have no controller, in the order of their keys.
  std::vector<api::Value> Uncontrolled(const client::Resource& resource, std::string_view ns) const;
  // The pods that are bound to a node, in the order of their keys.
  std::vector<api::PodView> PodsOn(std::string_view node) const;

  struct Place {
    const client::Resource& resource;
    std::string key;
  };
  // Where the object with this uid is; null when there is none.
  const Place* Find(std::string_view uid) const;

  // Those that have a copy.
  const std::vector<client::Resource>& resources() const { return resources_; }
  // Whether any object has an owner reference to `uid`.
  bool HasDependents(std::string_view uid) const { return owned_.contains(uid); }

 private:
  struct ResourceHash {
    size_t operator()(const client::Resource& resource) const { return api::NameHash(resource.plural) >> 32; }
  };

  void OnPodChange(const api::PodView& before, const api::PodView& after);

  template <typename Visit>
  void ForEach(const client::Resource& resource, std::string_view ns, const Visit& visit) const {
    const auto copy = copies_.find(resource);
    if (copy == copies_.end() || copy->second->empty()) return;
    const std::string prefix = ns.empty() ? "" : std::string(ns) + "/";
    for (auto at = copy->second->lower_bound(prefix); at != copy->second->end(); ++at) {
      if (!at->first.starts_with(prefix)) break;
      visit(at->second);
    }
  }

  Time steady_{};
  Answers answers_;
  std::unordered_map<client::Resource, const Objects*, ResourceHash> copies_;
  std::unordered_map<client::Resource, const client::Informer*, ResourceHash> informers_;
  std::vector<client::Resource> resources_;  // their keys, sorted
  TextMap<Place> places_;                    // by uid
  // The uid of an owner -> resource -> keys of the objects that it owns.
  TextMap<std::map<client::Resource, std::set<std::string>>> owned_;
  // Keys. The places refer to the resources in here.
  std::unordered_map<client::Resource, std::set<std::string, std::less<>>, ResourceHash> uncontrolled_;
  TextMap<std::set<std::string>> pods_on_;  // keys, by the name of their node
};

}  // namespace kp::controllers
