#include "reference/client/shared_watch.h"

#include <utility>

#include "reference/base/strings.h"

namespace kp::client {

using api::Value;

class SharedWatch::Sharer : public KubeWatch {
 public:
  Sharer(SharedWatch& shared, std::string group, KubeWatchHandler* handler)
      : shared_(shared), group_(std::move(group)), handler_(handler) {
    shared_.groups_[group_].sharers.insert(this);
  }
  ~Sharer() override { shared_.groups_[group_].sharers.erase(this); }
  KubeWatchHandler& handler() { return *handler_; }

 private:
  SharedWatch& shared_;
  std::string group_;
  KubeWatchHandler* handler_;
};

SharedWatch::SharedWatch(runtime::Env& env, KubeClient& client, const Resource& resource, std::string field)
    // Objects without a value are for nobody: pods that have no node yet.
    : field_(std::move(field)),
      informer_(env, client, resource, {.field_selector = field_.empty() ? "" : field_ + "!="}) {
  for (const std::string_view part : Split(field_, '.')) path_.emplace_back(part);
  informer_.AddHandler([this](const Value& old, const Value& now) { Share(old, now); });
  informer_.OnProgress([this] {
    for (const auto& answer : std::exchange(waiting_, {})) answer();
  });
  informer_.Start();
}

SharedWatch::~SharedWatch() = default;

std::string SharedWatch::GroupOf(const Value& object) const {
  if (object.is_null()) return "";
  if (field_.empty()) return object["metadata"]["namespace"].str();
  const Value* at = &object;
  for (const std::string& part : path_) at = &(*at)[part];
  return at->str();
}

std::optional<std::string> SharedWatch::GroupIn(const ObjectRef& ref, const std::string& label_selector,
                                                const std::string& field_selector) const {
  if (ref.resource != informer_.resource() || !ref.name.empty() || !label_selector.empty()) return std::nullopt;
  // Objects without a namespace are one group.
  if (field_.empty()) {
    return field_selector.empty() && ref.ns.empty() != ref.resource.namespaced ? std::optional(ref.ns) : std::nullopt;
  }
  std::string_view value = field_selector;
  const bool ours = ref.ns.empty() && ConsumePrefix(value, field_) && ConsumePrefix(value, "=");
  const bool one = ours && !value.empty() && value.find(',') == std::string_view::npos;
  return one ? std::optional(std::string(value)) : std::nullopt;
}

const Value& SharedWatch::Known(const ObjectRef& ref) const {
  static const auto* none = new Value();
  const bool ours = field_.empty() && ref.resource == informer_.resource() && ref.subresource.empty();
  return ours ? informer_.Get(MakeKey(ref.ns, ref.name)) : *none;
}

void SharedWatch::Share(const Value& old, const Value& now) {
  const std::string before = GroupOf(old);
  const std::string after = GroupOf(now);
  const bool stays = !old.is_null() && !now.is_null() && before == after;
  if (!old.is_null() && !stays) {
    groups_[before].objects.erase(KeyOf(old));
    Tell(groups_[before], EventType::kDeleted, old);
  }
  if (now.is_null()) return;
  Group& group = groups_[after];
  group.objects[KeyOf(now)] = now;
  Tell(group, stays ? EventType::kModified : EventType::kAdded, now);
}

void SharedWatch::Tell(const Group& group, EventType type, const Value& object) {
  // Whoever is told may end watches, its own and others.
  const std::set<Sharer*> sharers = group.sharers;
  for (Sharer* sharer : sharers) {
    if (group.sharers.contains(sharer)) sharer->handler().OnEvent(type, object);
  }
}

Value SharedWatch::Answer(const std::string& group) const {
  std::vector<Value> items;
  const auto found = groups_.find(group);
  if (found != groups_.end()) {
    for (const auto& [key, object] : found->second.objects) items.push_back(object);
  }
  return api::Obj({{"apiVersion", informer_.resource().GroupVersion()},
                   {"kind", "List"},
                   {"metadata", api::Obj({{"resourceVersion", std::to_string(informer_.version())}})},
                   {"items", Value::Array(std::move(items))}});
}

void SharedWatch::List(const std::string& group, ObjectDone done) {
  const auto answer = [this, group, done = std::move(done)] { done(Answer(group)); };
  if (!informer_.synced()) {
    waiting_.emplace_back(answer);
    return;
  }
  answer();
}

std::unique_ptr<KubeWatch> SharedWatch::Watch(const std::string& group, KubeWatchHandler* handler) {
  return std::make_unique<Sharer>(*this, group, handler);
}

namespace {

class SharingClient final : public KubeClient {
 public:
  SharingClient(runtime::Env& env, KubeClient& client, std::vector<SharedWatch*> shared)
      : env_(env), client_(client), shared_(std::move(shared)) {}

  void Get(const ObjectRef& ref, ObjectDone done) override {
    for (const SharedWatch* shared : shared_) {
      const Value& known = shared->Known(ref);
      if (!known.is_null()) return env_.Post([done = std::move(done), known] { done(known); });
    }
    client_.Get(ref, std::move(done));
  }
  void List(const ObjectRef& ref, const ListOptions& options, ObjectDone done) override {
    for (SharedWatch* shared : shared_) {
      const auto group = shared->GroupIn(ref, options.label_selector, options.field_selector);
      if (!group) continue;
      return env_.Post(alive_.Wrap([shared, group = *group, done = std::move(done)] { shared->List(group, done); }));
    }
    client_.List(ref, options, std::move(done));
  }
  std::unique_ptr<KubeWatch> Watch(const ObjectRef& ref, const WatchOptions& options,
                                   KubeWatchHandler* handler) override {
    for (SharedWatch* shared : shared_) {
      const auto group = shared->GroupIn(ref, options.label_selector, options.field_selector);
      if (group) return shared->Watch(*group, handler);
    }
    return client_.Watch(ref, options, handler);
  }
  void Create(const ObjectRef& ref, const Value& object, const WriteOptions& options, ObjectDone done) override {
    client_.Create(ref, object, options, std::move(done));
  }
  void Update(const ObjectRef& ref, const Value& object, const WriteOptions& options, ObjectDone done) override {
    client_.Update(ref, object, options, std::move(done));
  }
  void Patch(const ObjectRef& ref, PatchType type, const Value& patch, const WriteOptions& options,
             ObjectDone done) override {
    client_.Patch(ref, type, patch, options, std::move(done));
  }
  void Delete(const ObjectRef& ref, const DeleteOptions& options, ObjectDone done) override {
    client_.Delete(ref, options, std::move(done));
  }
  void Raw(const std::string& method, const std::string& target, const std::string& content_type,
           const std::string& accept, std::string body,
           Completion<api::ApiResult<transport::HttpResponse>> done) override {
    client_.Raw(method, target, content_type, accept, std::move(body), std::move(done));
  }

 private:
  runtime::Env& env_;
  KubeClient& client_;
  std::vector<SharedWatch*> shared_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<KubeClient> ShareWatches(runtime::Env& env, KubeClient& client, std::vector<SharedWatch*> shared) {
  return std::make_unique<SharingClient>(env, client, std::move(shared));
}

}  // namespace kp::client
