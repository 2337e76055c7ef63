// A watch whose events are kept.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

class RecordingWatcher : public Watcher, private client::KubeWatchHandler {
 public:
  using Saw = std::function<void(client::EventType, const api::Value&)>;
  RecordingWatcher(runtime::Env& env, client::KubeClient& client, client::ObjectRef ref, client::WatchOptions options,
                   Saw saw)
      : client_(client), ref_(std::move(ref)), options_(std::move(options)), saw_(std::move(saw)), retry_(env) {}

  // With `resumes`, a broken watch goes on where it broke, as an informer's does.
  void Open(bool resumes) {
    resumes_ = resumes;
    watch_ = client_.Watch(ref_, options_, this);
  }
  const std::vector<WatchRecord>& events() const override { return events_; }
  const std::vector<WatchRecord>& events_with_bookmarks() const override { return all_events_; }
  bool ended() const override { return ended_; }
  const api::ApiStatus& end_status() const override { return status_; }

 private:
  void OnEvent(client::EventType type, api::Value object) override;
  void OnEnd(const api::ApiStatus& end) override;

  client::KubeClient& client_;
  client::ObjectRef ref_;
  client::WatchOptions options_;
  Saw saw_;
  bool resumes_ = false;
  std::vector<WatchRecord> events_;
  std::vector<WatchRecord> all_events_;
  bool ended_ = false;
  api::ApiStatus status_;
  api::ApiStatus refusal_;  // told in the stream: the version is too old
  std::unique_ptr<client::KubeWatch> watch_;
  runtime::Timer retry_;
};

}  // namespace kp::conformance
