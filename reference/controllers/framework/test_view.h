// For tests of controllers: objects as the local copies have them, and plans as short texts.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/controllers/framework/controller.h"

namespace kp::controllers {

class TestView {
 public:
  explicit TestView(const std::vector<client::Resource>& resources) {
    for (const client::Resource& resource : resources) view_.Set(resource, &copies_[resource]);
  }

  // The object as it is there now. Its uid is its name unless it has one.
  api::Value Put(const client::Resource& resource, api::Value object) {
    if (object["metadata"]["uid"].empty()) object = object.With({"metadata", "uid"}, object["metadata"]["name"]);
    api::Value& there = copies_.at(resource)[client::KeyOf(object)];
    view_.OnChange(resource, there, object);
    return there = object;
  }
  void Remove(const client::Resource& resource, const std::string& key) {
    auto& objects = copies_.at(resource);
    view_.OnChange(resource, objects.at(key), api::Value());
    objects.erase(key);
  }
  const api::Value& Get(const client::Resource& resource, std::string_view key) const {
    return view_.Get(resource, key);
  }
  ClusterView& view() { return view_; }

 private:
  std::map<client::Resource, ClusterView::Objects> copies_;
  ClusterView view_;
};

// "create pods web-0", "delete pods web-1", "update statefulsets/status web", "patch pods web-2". An object whose name
// the server completes has its generateName.
inline std::vector<std::string> Texts(const Plan& plan) {
  static constexpr std::string_view kVerbs[] = {"create", "update", "patch", "delete"};
  std::vector<std::string> texts;
  for (const Write& write : plan.writes) {
    const api::MetadataView object(write.body);
    const std::string own(object.Name().empty() ? object.GenerateName() : object.Name());
    const std::string name = !write.ref.name.empty() ? write.ref.name : own;
    const std::string part = write.ref.subresource.empty() ? "" : "/" + write.ref.subresource;
    texts.push_back(std::string(kVerbs[static_cast<size_t>(write.verb)]) + " " + write.ref.resource.plural + part +
                    " " + name);
  }
  return texts;
}

// The status that the plan writes; null when it writes none.
inline api::Value StatusIn(const Plan& plan) {
  for (const Write& write : plan.writes) {
    if (write.ref.subresource == "status") return write.body["status"];
  }
  return api::Value();
}

}  // namespace kp::controllers
