#include "conformance/recording_watcher.h"

#include <string>
#include <utility>

#include "conformance/guest/refusal.h"

namespace kp::conformance {

namespace {

constexpr Duration kPause = 200ms;

}  // namespace

void RecordingWatcher::OnEvent(client::EventType type, api::Value object) {
  // No change of an object: the server says why it ends the watch.
  if (resumes_ && type == client::EventType::kError) {
    refusal_ = api::ApiStatus::FromValue(object);
    return;
  }
  const std::string version = object.At({"metadata", "resourceVersion"}).str();
  if (!version.empty()) options_.resource_version = version;
  options_.send_initial_events = options_.send_initial_events && version.empty();
  saw_(type, object);
  all_events_.push_back({type, object});
  if (type != client::EventType::kBookmark) events_.push_back({type, std::move(object)});
}

void RecordingWatcher::OnEnd(const api::ApiStatus& end) {
  const api::ApiStatus status = refusal_.ok() ? end : std::exchange(refusal_, {});
  const bool refused = !status.ok() && IsVerdict(status);
  // An orderly end that was asked for stands; else it is a server that shuts down.
  const bool asked_for = status.ok() && options_.timeout_seconds > 0;
  if (resumes_ && !refused && !asked_for) {
    retry_.Start(kPause, [this] { watch_ = client_.Watch(ref_, options_, this); });
    return;
  }
  ended_ = true;
  status_ = status;
}

}  // namespace kp::conformance
