// A copy of the objects that matter for an operator, which watches keep current, with the operator's part in them.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "chaos/hunt/operators/oracles/observation.h"
#include "chaos/hunt/operators/oracles/readiness.h"
#include "chaos/hunt/operators/trials/api_request.h"
#include "reference/client/informer.h"

namespace kp::chaos::operators {

class Mirror {
 public:
  using OnChange = std::function<void(const std::string& resource, const api::Value& object)>;

  // It watches the usual built-in kinds, and any other from the moment when it is given or written.
  Mirror(runtime::Env& env, client::KubeClient& client, OnChange on_change);

  bool is_synced() const;
  // Changes with everything that Observe reports.
  uint64_t version() const { return version_; }
  // The key of the object that has changed last.
  const std::string& last_change() const { return last_change_; }
  // Null if there is none. `key` is "namespace/name".
  const api::Value& Get(const std::string& plural, const std::string& key) const;
  const client::Informer::Objects& All(const std::string& plural) const;

  // The given objects of this kind say whether a step has achieved its purpose. `ready` must outlive the mirror.
  void JudgeBy(const std::string& kind, const ReadyCondition& ready) { main_kind_ = kind, ready_ = &ready; }
  bool IsForeign(const api::Value& object) const { return foreign_.contains(object["metadata"]["uid"].str()); }

  // The objects that exist now belong to the cluster or to the installation.
  void BeginOperator();
  // The objects that exist now have outlasted a step.
  void BeginStep();
  // A custom resource of the scenario.
  void NoteGiven(const client::Resource& resource, const api::Value& object);
  // Any object that the hunt has created beside those.
  void NoteSupporting(const api::Value& object);
  // The same for one that is not compared, even if the operator writes to it.
  void NoteInstalled(const api::Value& object) {
    NoteSupporting(object);
    installed_.insert(object["metadata"]["uid"].str());
  }
  // A write of the operator that has succeeded. `old` is the object from before it, if that is known. Returns whether
  // it has changed something.
  bool NoteWrite(const ApiRequest& request, const api::Value& old, int status, const api::Value& response);
  void NoteWarning(const std::string& text);

  Observation Observe();
  // The objects that the operator has created and that still exist, with their kinds.
  std::vector<api::Value> Created() const;
  // The pods beside those of the installation, and how many of them are ready or have ended.
  std::pair<int, int> Pods() const;

 private:
  struct Flattened {
    std::string resource_version;
    State state;
  };

  void Watch(client::Resource resource);
  void OnObject(const std::string& plural, const api::Value& old, const api::Value& now);
  // Returns the reason why it is not ready, or "".
  std::string JudgeMain(const std::string& key, const api::Value& object, Observation& seen) const;

  runtime::Env& env_;
  client::KubeClient& client_;
  const OnChange on_change_;
  std::map<std::string, std::unique_ptr<client::Informer>> informers_;  // by "deployments.apps"
  std::map<std::string, const client::Informer*> by_plural_;            // the first of each
  std::string main_kind_;
  const ReadyCondition* ready_ = nullptr;
  // By UID.
  std::set<std::string> main_;
  std::set<std::string> installed_;
  std::set<std::string> foreign_;  // those, and the supporting objects
  std::set<std::string> settled_;
  std::set<std::string> tracked_;
  std::set<std::string> deleted_;
  std::map<std::string, api::Value> supporting_;
  std::map<std::string, api::Value> created_;
  std::map<std::string, int64_t> versions_;
  std::map<std::string, Flattened> flattened_;
  Observation history_;  // without the state
  uint64_t version_ = 0;
  std::string last_change_;
};

// Whether leader election keeps its lease in this ConfigMap or Endpoints object, as it did before Leases.
bool IsLock(const api::Value& object);
// Whether the pod is ready, and has not ended.
bool IsRunning(const api::Value& pod);
// An empty selector selects nothing, as that of a Service does.
bool HasLabels(const api::Value& pod, const api::Value& selector);
bool IsCustomGroup(const std::string& group);

}  // namespace kp::chaos::operators
