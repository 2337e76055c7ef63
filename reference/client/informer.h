// A local copy of one resource, kept by list and watch (client-go's reflector, store and informer in one).
//
// Handlers see each change once, in the order in which the server made them: (null, object) added, (old, object)
// changed, (old, null) deleted. After a lost watch the informer continues from where it was. If the server no longer
// knows that version (410), it lists again and reports the difference.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "reference/client/kube.h"
#include "reference/client/object_key.h"

namespace kp::client {

struct InformerOptions {
  std::string ns;  // "": all
  std::string label_selector;
  std::string field_selector;
  Duration min_backoff = 100ms;
  Duration max_backoff = 10s;
  // Removes from each object what its reader never needs, like a TransformFunc of client-go. It may get an object of
  // which some parts are trimmed already. Null keeps everything.
  api::Value (*trim)(const api::Value& object) = nullptr;
};

class Informer : private KubeWatchHandler {
 public:
  using Handler = std::function<void(const api::Value& old, const api::Value& now)>;
  using Objects = std::map<std::string, api::Value, std::less<>>;

  Informer(runtime::Env& env, KubeClient& client, Resource resource, InformerOptions options = {});
  ~Informer() override;

  // Before Start.
  void AddHandler(Handler handler) { handlers_.push_back(std::move(handler)); }
  void Start();

  // The first list has arrived.
  bool synced() const { return synced_; }
  // A watch is established, so the copy is behind the server by no more than the way of an event.
  bool watching() const { return watch_ != nullptr; }
  // By "namespace/name", or "name" of cluster-scoped objects.
  const Objects& objects() const { return objects_; }
  // Null when absent.
  const api::Value& Get(std::string_view key) const;
  const Resource& resource() const { return resource_; }
  // The copy shows every change up to this version.
  int64_t version() const { return version_; }
  // Called after each event or list, for callers that wait for a version.
  void OnProgress(std::function<void()> progress) { progress_.push_back(std::move(progress)); }
  // Called with true when a watch is established and false when it is lost.
  void OnConnection(std::function<void(bool)> connection) { connection_.push_back(std::move(connection)); }

  // How often it has listed.
  uint64_t lists() const { return lists_; }

 private:
  void List(std::string resource_version);
  void OnList(const api::ApiResult<api::Value>& result);
  void Replace(Objects listed);
  void Watch();
  void OnEvent(EventType type, api::Value object) override;
  void OnEnd(const api::ApiStatus& status) override;
  void Apply(const std::string& key, api::Value now);
  void Progressed(int64_t version);
  void Retry();
  void OnUnknown();

  runtime::Env& env_;
  KubeClient& client_;
  Resource resource_;
  InformerOptions options_;
  Random random_;
  Objects objects_;
  std::unordered_map<std::string_view, Objects::iterator> places_;  // an index, because each event looks its key up
  std::vector<Handler> handlers_;
  std::vector<std::function<void()>> progress_;
  std::vector<std::function<void(bool)>> connection_;
  std::unique_ptr<KubeWatch> watch_;
  runtime::Timer retry_;
  Duration backoff_{};
  bool synced_ = false;
  bool compact_ = true;  // until an event could not be read
  bool relist_ = true;   // the next attempt has to list, since watching on would miss changes
  int64_t version_ = 0;
  uint64_t lists_ = 0;
  Alive alive_;
};

}  // namespace kp::client
