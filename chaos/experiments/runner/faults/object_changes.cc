#include "chaos/experiments/runner/faults/object_changes.h"

#include <utility>

namespace kp::chaos {
namespace {

// A server that is down is asked again after this.
constexpr Duration kPause = 100ms;

}  // namespace

ObjectChanges::ObjectChanges(runtime::Env& env, client::KubeClient& client, client::ObjectRef where,
                             const Trigger& trigger, std::function<void()> on_reached)
    : client_(client),
      where_(std::move(where)),
      trigger_(trigger),
      on_reached_(std::move(on_reached)),
      again_(env),
      left_(trigger.times) {
  Look();
}

void ObjectChanges::Look() {
  client_.Get(where_, alive_.Wrap([this](const api::ApiResult<api::Value>& object) {
    const bool is_known = object.ok() || object.error().code() == 404;
    if (!is_known) return again_.Start(kPause, [this] { Look(); });
    if (object.ok()) revision_ = (*object)["metadata"]["resourceVersion"].str();
    Watch();
  }));
}

// Begins with the object as it is, which tells of a change that came between two watches.
void ObjectChanges::Watch() {
  client::ObjectRef all = where_;
  all.name.clear();
  // With bookmarks, Kubernetes 1.34 refuses this watch if its etcd has no progress notifications.
  watch_ = client_.Watch(all, {.field_selector = "metadata.name=" + where_.name, .allow_bookmarks = false}, this);
}

void ObjectChanges::OnEvent(client::EventType type, api::Value object) {
  if (type != client::EventType::kAdded && type != client::EventType::kModified) return;
  const std::string revision = object["metadata"]["resourceVersion"].str();
  if (std::exchange(revision_, revision) == revision || left_ == 0) return;
  if (trigger_.expected.Check(object).ok() && --left_ == 0) on_reached_();
}

void ObjectChanges::OnEnd(const api::ApiStatus&) {
  again_.Start(kPause, [this] { Watch(); });
}

}  // namespace kp::chaos
