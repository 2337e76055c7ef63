#include "reference/client/event_recorder.h"

#include <algorithm>
#include <charconv>

#include "reference/client/resources.h"

namespace kp::client {
namespace {

// Enough to count repetitions; beyond it they show as new events.
constexpr size_t kMaxKnown = 2000;
// Upstream's number.
constexpr int kMostAttempts = 12;
// Of a busy component, events take turns, so that they do not hold up what they are about. Upstream stores one at a
// time, and leaves out what comes when 1000 wait. Source: client-go tools/record/event.go, maxQueuedEvents.
constexpr int kMostAtOnce = 2;  // one without an answer does not keep the others waiting
constexpr size_t kMostWaiting = 20'000;

// A scheduler reports as a client of events.k8s.io does: with eventTime and an action, and without source, count and
// timestamps. Source: kubernetes pkg/scheduler/schedule_one.go and framework/preemption.
api::Value AsEventOfScheduler(const api::Value& event, WallTime now) {
  constexpr size_t kLongestNote = 1024;
  constexpr size_t kLongestInstance = 128;
  const std::string host = event["source"]["host"].str();
  const std::string instance = event["reportingComponent"].str() + (host.empty() ? "" : "-" + host);
  const std::string_view reason = event["reason"].AsString();
  const std::string_view message = event["message"].AsString();
  const std::string note =
      message.size() <= kLongestNote ? std::string(message) : std::string(message.substr(0, kLongestNote - 4)) + " ...";
  return event.Without("source")
      .Without("count")
      .Without("firstTimestamp")
      .Without("lastTimestamp")
      .With("eventTime", FormatRfc3339Micro(now))
      .With("action", reason == "Scheduled"   ? "Binding"
                      : reason == "Preempted" ? "Preempting"
                                              : "Scheduling")
      .With("reportingInstance", instance.substr(0, kLongestInstance))
      .With("message", note);
}

}  // namespace

EventRecorder::EventRecorder(runtime::Env& env, KubeClient& client, std::string component, std::string host,
                             EventFlow flow)
    : env_(env), client_(client), component_(std::move(component)), host_(std::move(host)), flow_(flow) {}

void EventRecorder::Record(const api::Value& regarding, std::string_view type, std::string_view reason,
                           std::string_view message) {
  const api::Value& meta = regarding["metadata"];
  api::Value involved = api::Obj({{"apiVersion", regarding["apiVersion"]},
                                  {"kind", regarding["kind"]},
                                  {"name", meta["name"]},
                                  {"namespace", meta["namespace"].is_null() ? api::Value("") : meta["namespace"]},
                                  {"uid", meta["uid"]},
                                  {"resourceVersion", meta["resourceVersion"]}});
  // A caller can add this field to the object to name a part of it, such as a container.
  if (regarding.Has("fieldPath")) involved = involved.With("fieldPath", regarding["fieldPath"]);
  Record({involved, std::string(type), std::string(reason), std::string(message), ""});
}

void EventRecorder::Record(Note note) {
  const std::string object = note.involved["uid"].str();
  EventLimits::Verdict verdict;
  if (flow_ == EventFlow::kLimited) {
    verdict = limits_.Judge(object, note.type, note.reason, note.message, env_.Now());
  }
  // No message begins with a line break.
  const std::string part = verdict.combined ? "" : note.involved["fieldPath"].str();
  note.identity = object + part + "\n" + note.reason + "\n" + (verdict.combined ? "\n" : note.message);
  if (verdict.combined) note.message = "(combined from similar events): " + note.message;
  if (!verdict.dropped) return Count(note);
  const auto known = known_.find(note.identity);
  if (known != known_.end()) ++known->second.count;
}

void EventRecorder::Count(const Note& note) {
  const auto known = known_.find(note.identity);
  if (known == known_.end()) return Create(note);
  ++known->second.count;
  known->second.message = note.message;
  if (known->second.stored) TellCount(note);
}

void EventRecorder::TellCount(const Note& note) {
  const Known& event = known_.at(note.identity);
  const api::Value patch =
      flow_ == EventFlow::kWhole
          ? api::Obj(
                {{"series", api::Obj({{"count", event.count}, {"lastObservedTime", FormatRfc3339Micro(env_.Wall())}})}})
          : api::Obj(
                {{"count", event.count}, {"lastTimestamp", FormatRfc3339(env_.Wall())}, {"message", event.message}});
  client_.Patch({kEvents, event.ns, event.name, ""}, PatchType::kMerge, patch, {.compact = true},
                alive_.Wrap([this, note, name = event.name](const api::ApiResult<api::Value>& result) {
                  // Events are deleted after an hour, or by somebody: what happens again then is news.
                  if (result.ok() || !result.error().IsNotFound()) return;
                  const auto known = known_.find(note.identity);
                  if (known == known_.end() || known->second.name != name) return;
                  known_.erase(known);
                  Count(note);
                }));
}

// Ends in the time, as upstream's: events are listed by name, and told only to the second.
std::string EventRecorder::NewName(const std::string& object) {
  last_name_ = std::max<int64_t>(last_name_ + 1, env_.Wall().time_since_epoch() / 1ns);
  char digits[16];
  const auto end = std::to_chars(std::begin(digits), std::end(digits), last_name_, 16);
  return object + "." + std::string(digits, end.ptr);
}

void EventRecorder::Create(const Note& note) {
  if (known_.size() >= kMaxKnown) known_.clear();
  // Events of cluster-scoped objects live in "default".
  const std::string ns = note.involved["namespace"].empty() ? "default" : note.involved["namespace"].str();
  const std::string name = NewName(note.involved["name"].str());
  known_[note.identity] = {.ns = ns, .name = name, .message = note.message};
  api::Value source = api::Obj({{"component", component_}});
  if (!host_.empty()) source = source.With("host", host_);
  const std::string now = FormatRfc3339(env_.Wall());
  const api::Value event = api::Obj({
      {"apiVersion", "v1"},
      {"kind", "Event"},
      {"metadata", api::Obj({{"name", name}, {"namespace", ns}})},
      {"involvedObject", note.involved},
      {"reason", note.reason},
      {"message", note.message},
      {"source", source},
      {"reportingComponent", component_},
      {"reportingInstance", host_},
      {"firstTimestamp", now},
      {"lastTimestamp", now},
      {"count", 1},
      {"type", note.type},
  });
  if (waiting_.size() >= kMostWaiting) {
    known_.erase(note.identity);
    return;
  }
  waiting_.push_back({note, flow_ == EventFlow::kWhole ? AsEventOfScheduler(event, env_.Wall()) : event});
  StoreNext();
}

void EventRecorder::StoreNext() {
  while (storing_ < kMostAtOnce && !waiting_.empty()) {
    const Waiting next = std::move(waiting_.front());
    waiting_.pop_front();
    Store(next.note, next.event, 1);
  }
}

void EventRecorder::Store(const Note& note, const api::Value& event, int attempt) {
  const api::Value& ns = event["metadata"]["namespace"];
  ++storing_;
  auto stored = [=, this](const api::ApiResult<api::Value>& result) {
    --storing_;
    StoreNext();
    const auto known = known_.find(note.identity);
    if (known == known_.end()) return;
    // An earlier answer was lost then.
    known->second.stored = result.ok() || result.error().IsAlreadyExists();
    if (known->second.stored) {
      if (known->second.count > 1) TellCount(note);  // it happened again meanwhile
    } else if (result.error().code() >= 500 && attempt < kMostAttempts) {
      env_.After(std::min<Duration>(attempt * 1s, 10s), alive_.Wrap([=, this] { Store(note, event, attempt + 1); }));
    } else {
      known_.erase(known);
    }
  };
  client_.Create({kEvents, ns.str(), "", ""}, event, {.compact = true}, alive_.Wrap(std::move(stored)));
}

}  // namespace kp::client
