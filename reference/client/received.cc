#include "reference/client/received.h"

#include <optional>

#include "reference/api/codecs/canonical_json.h"
#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"

namespace kp::client {

using api::Value;

namespace {

// Cuts `name` and the string that follows it off `text`; nothing when something else stands there.
std::optional<std::string_view> TakeString(std::string_view& text, std::string_view name) {
  if (!ConsumePrefix(text, name) || !ConsumePrefix(text, "\"")) return std::nullopt;
  const size_t size = text.find('"');
  if (size == std::string_view::npos) return std::nullopt;
  const std::string_view taken = text.substr(0, size);
  text.remove_prefix(size + 1);
  return taken;
}

// Of an event as our servers write it: it tells its object's type before the rest of it.
std::optional<Value> EventByType(std::string_view json) {
  const auto type = TakeString(json, "{\"type\":");
  if (!type || !ConsumePrefix(json, ",\"object\":") || !json.ends_with('}')) return std::nullopt;
  json.remove_suffix(1);
  std::string_view object = json;
  const auto api_version = TakeString(object, "{\"apiVersion\":");
  const auto name = TakeString(object, ",\"kind\":");
  if (!api_version || !name) return std::nullopt;
  const auto [group, version] = api::GroupVersion::Parse(*api_version);
  const api::Kind* kind = api::BuiltinRegistry().FindKind(group, version, *name);
  std::optional<Value> read = kind == nullptr ? std::nullopt : api::ParseCanonicalJson(*kind, json);
  if (!read) return std::nullopt;
  return api::Obj({{"object", *std::move(read)}, {"type", *type}});
}

}  // namespace

Value Received(const Value& object) {
  const api::Kind* kind = api::BuiltinRegistry().KindOf(object);
  if (kind == nullptr) return object;
  api::DecodeReport report;
  Value canonical = api::Canonicalize(*kind, object, report);
  return report.unknown_fields.empty() && report.type_errors.empty() ? canonical : object;
}

std::vector<Value> ReceivedItems(const Value& list) {
  std::string kind = list["kind"].str();
  if (kind.ends_with("List")) kind.resize(kind.size() - 4);
  std::vector<Value> items;
  for (const Value& item : list["items"].items()) {
    items.push_back(Received(item.Has("kind") ? item : item.With("apiVersion", list["apiVersion"]).With("kind", kind)));
  }
  return items;
}

Result<Value> ReceivedEvent(std::string_view json) {
  if (std::optional<Value> event = EventByType(json)) return *std::move(event);
  Result<Value> event = api::ParseJson(json);
  if (!event.ok() || !event->Has("object")) return event;
  return event->With("object", Received((*event)["object"]));
}

Result<Value> ReceivedDelta(std::string_view line, const std::function<const Value&(std::string_view)>& known) {
  const auto take_word = [&line] {
    const std::string_view word = line.substr(0, line.find(' '));
    line.remove_prefix(std::min(word.size() + 1, line.size()));
    return word;
  };
  const std::string_view type = take_word();
  const Value& previous = known(take_word());
  const api::Kind* kind = api::BuiltinRegistry().KindOf(previous);
  if (kind == nullptr || previous["metadata"]["resourceVersion"].AsString() != take_word()) {
    return Status(Code::kDataLoss, "it refers to a state that was not received");
  }
  std::optional<Value> object = api::ParseJsonDelta(*kind, line, previous);
  if (!object) return Status(Code::kDataLoss, "its delta does not match the schema");
  return api::Obj({{"object", *std::move(object)}, {"type", type}});
}

}  // namespace kp::client
