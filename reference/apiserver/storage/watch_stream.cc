#include "reference/apiserver/storage/watch_stream.h"

#include <algorithm>

#include "reference/api/api_status.h"
#include "reference/api/codecs/compact.h"
#include "reference/api/stored_form.h"
#include "reference/apiserver/custom/conversion.h"
#include "reference/apiserver/rest/encode.h"
#include "reference/apiserver/storage/stored_object.h"

namespace kp::apiserver {

using api::Value;

namespace {

// A connection with more than this waiting gets nothing new.
constexpr size_t kHighWater = 1024 * 1024;
constexpr Duration kDrainCheck = 10ms;
// Upstream's interval; watch requests without timeout live 30 to 60 minutes.
constexpr Duration kBookmarkInterval = 60s;
// One more is sent this long before the timeout, so that the client resumes from a recent version.
constexpr Duration kLastBookmark = 2s;

}  // namespace

WatchStream::WatchStream(runtime::Env& env, WatchCache& cache, WatchRequest request,
                         std::shared_ptr<transport::HttpResponder> responder, runtime::Task on_end)
    : env_(env),
      cache_(cache),
      request_(std::move(request)),
      responder_(std::move(responder)),
      on_end_(std::move(on_end)),
      cursor_(request_.revision),
      pump_timer_(env),
      bookmark_timer_(env),
      timeout_timer_(env) {}

WatchStream::~WatchStream() { cache_.Unsubscribe(this); }

void WatchStream::Start() {
  key_prefix_ = request_.selection.KeyPrefix();
  // Two kinds may share the cache.
  encoding_key_ = request_.form.Key() + request_.selection.kind->api_version();
  // So may the old and the new schema of a CRD, which prune and default differently.
  if (const api::CustomMessage* custom = api::CustomMessageOf(*request_.selection.kind)) {
    encoding_key_ += "@" + custom->definition_version;
  }
  responder_->OnClosed(alive_.Wrap([this] { End(); }));
  transport::Headers headers{{"content-type", request_.form.WatchContentType()},
                             {"cache-control", "no-cache, private"}};
  for (const auto& [name, value] : request_.own_headers.fields()) headers.Add(name, value);
  if (!request_.warning.empty()) headers.Add("warning", request_.warning);
  responder_->Start(200, std::move(headers));
  if (!request_.failure.ok()) {
    Send("ERROR", request_.failure.ToValue());
    return End();
  }
  if (!cache_.CanResume(request_.revision)) {
    Send("ERROR", api::ApiStatus::TooOldResourceVersion(request_.revision, cache_.revision()).ToValue());
    return End();
  }
  cache_.Subscribe(this);
  timeout_timer_.Start(request_.timeout, [this] { End(); });
  if (request_.bookmarks) bookmark_timer_.Start(kBookmarkInterval, [this] { OnBookmarkDue(); });
  if (request_.bookmarks && request_.timeout > kLastBookmark) {
    timeout_timer_.Start(request_.timeout - kLastBookmark, [this] {
      timeout_timer_.Start(kLastBookmark, [this] { End(); });
      OnBookmarkDue();
    });
  }
  Pump();
}

bool WatchStream::Full() const { return responder_->BufferedBytes() > kHighWater; }

void WatchStream::Pump() {
  if (ended_ || learning_) return;
  live_ = SendInitial() && CatchUp();
  if (live_ || learning_) return pump_timer_.Stop();
  pump_timer_.Start(kDrainCheck, [this] { Pump(); });
}

bool WatchStream::CanTell(const std::vector<SharedEvent>& changes) {
  const api::Kind& kind = *request_.selection.kind;
  Conversion* conversion = ConversionOf(kind);
  if (conversion == nullptr) return true;
  std::vector<Value> objects;
  for (const SharedEvent& event : changes) {
    objects.push_back(event->object);
    objects.push_back(event->previous);
  }
  if (conversion->Knows(kind, objects)) return true;
  learning_ = true;
  live_ = false;
  conversion->Learn(kind, objects, alive_.Wrap([this](const api::ApiStatus& learnt) {
    learning_ = false;
    if (learnt.ok()) return Pump();
    Send("ERROR", learnt.ToValue());
    End();
  }));
  return false;
}

bool WatchStream::SendInitial() {
  while (initial_sent_ < request_.initial.size()) {
    if (Full()) return false;
    const Value& object = request_.initial[initial_sent_++];
    Send("ADDED", Shaped(*request_.selection.kind, request_.form, object, env_.Wall(), !columns_sent_));
    columns_sent_ = true;
  }
  request_.initial.clear();
  if (std::exchange(request_.mark_initial_end, false)) SendBookmark(request_.revision, true);
  return true;
}

bool WatchStream::CatchUp() {
  const std::optional<std::vector<SharedEvent>> changes = cache_.ChangesAfter(cursor_);
  if (!changes) {
    End();
    return false;
  }
  if (!CanTell(*changes)) return false;
  for (const SharedEvent& event : *changes) {
    // Never stops within a revision: it goes on after whole ones.
    if (event->revision > cursor_ && Full()) return false;
    SendChange(*event);
  }
  return true;
}

void WatchStream::OnChange(const SharedEvent& event) {
  // A busy server gets to its timers seldom. A stream that waited for them would fall further behind with each.
  if (!live_ && !Full()) return Pump();
  if (!live_ || event->revision <= request_.revision) return;
  if (event->revision > cursor_ && Full()) {
    live_ = false;
    pump_timer_.Start(kDrainCheck, [this] { Pump(); });
    return;
  }
  if (ConversionOf(*request_.selection.kind) != nullptr && !CanTell({event})) return;
  SendChange(*event);
}

void WatchStream::SendChange(const CacheEvent& event) {
  cursor_ = event.revision;
  const Selection& selection = request_.selection;
  if (!event.key.starts_with(key_prefix_)) return;
  const bool before = event.type != ChangeType::kAdded && selection.Matches(event.previous);
  const bool now = event.type != ChangeType::kDeleted && selection.Matches(event.object);
  if (now) return SendShared(event, before ? "MODIFIED" : "ADDED", event.object);
  if (!before) return;
  // An object that left the selection is shown as it was when it belonged to it.
  SendShared(event, "DELETED",
             event.type == ChangeType::kDeleted ? event.object : WithResourceVersion(event.previous, event.revision));
}

void WatchStream::SendShared(const CacheEvent& event, std::string_view type, const Value& object) {
  event_key_.assign(encoding_key_).push_back(type[0]);
  transport::SharedBytes table;  // not shared, because it shows ages
  transport::SharedBytes& bytes = request_.form.shape == Shape::kTable ? table : event.encoded[event_key_];
  if (!bytes) {
    const Value shaped = Shaped(*request_.selection.kind, request_.form, object, env_.Wall(), !columns_sent_);
    bytes = request_.form.compact ? Compact(event, type, shaped) : Framed(type, shaped);
  }
  columns_sent_ = true;
  responder_->Write(bytes);
}

transport::SharedBytes WatchStream::Compact(const CacheEvent& event, std::string_view type, const Value& object) const {
  const api::Kind& kind = *request_.selection.kind;
  const Value bare = object.Without({"metadata", "managedFields"});
  const bool is_word = std::ranges::all_of(event.key, [](char c) { return c > ' '; });
  if (type == "ADDED" || !kind.message->built_in || kind.today != nullptr || !is_word) return Framed(type, bare);
  std::string line(type);
  line.append(" ").append(event.key).append(" ").append(event.previous["metadata"]["resourceVersion"].AsString());
  api::AppendJsonDelta(line += ' ', kind, bare, api::FromStoredForm(kind, event.previous));
  return wire::Share(std::move(line += '\n'));
}

void WatchStream::Send(std::string_view type, const Value& object) { responder_->Write(Framed(type, object)); }

transport::SharedBytes WatchStream::Framed(std::string_view type, const Value& object) const {
  const Syntax syntax = request_.form.syntax;
  std::string event = EncodeEvent(syntax, type, object);
  if (!request_.form.messages) event = FrameEvent(syntax, std::move(event));
  return std::make_shared<const std::string>(std::move(event));
}

void WatchStream::SendBookmark(int64_t revision, bool initial_end) {
  const api::Kind& kind = *request_.selection.kind;
  Value meta = api::Obj({{"resourceVersion", std::to_string(revision)}});
  if (initial_end) meta = meta.With({"annotations", "k8s.io/initial-events-end"}, "true");
  const Value object =
      api::Obj({{"apiVersion", kind.api_version()}, {"kind", kind.gvk.kind}, {"metadata", std::move(meta)}});
  Send("BOOKMARK", request_.form.shape == Shape::kObject
                       ? object
                       : Shaped(kind, request_.form, object, env_.Wall(), !columns_sent_));
}

void WatchStream::OnBookmarkDue() {
  bookmark_timer_.Start(kBookmarkInterval, [this] { OnBookmarkDue(); });
  cache_.PublishBatch();
  if (!live_ || Full()) return;
  // What came before its start the client knows.
  cursor_ = std::max(cache_.told(), request_.revision);
  SendBookmark(cursor_, false);
}

void WatchStream::OnLost() {
  cache_.PublishBatch();
  End();
}

void WatchStream::End() {
  if (std::exchange(ended_, true)) return;
  live_ = false;
  responder_->End();
  // Callers up the stack may still hold this stream.
  env_.Post(on_end_);
}

}  // namespace kp::apiserver
