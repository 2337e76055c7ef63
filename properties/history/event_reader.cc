#include "properties/history/event_reader.h"

#include <algorithm>
#include <cmath>

#include "properties/history/edn.h"
#include "reference/base/strings.h"

namespace kp::history {

namespace {

constexpr int64_t kFirstName = kComponent - 1;  // and down, until all numbers are known

// Events may have any further fields. One that stands for an optional field would be lost, and change the verdict.
std::string_view MisspelledField(const api::Value& event) {
  for (const api::Member& member : event.members()) {
    const std::string_view name = member.key.text();
    if (name.empty() || name == "type" || !std::string_view("kKtT").contains(name[0])) continue;
    const std::string lower = Lower(name);
    const bool is_time = lower == "t" || lower == "ts" || (lower.starts_with("time") && !lower.contains("out"));
    if (((lower == "k" || lower == "key") && !event.Has("key")) || (is_time && !event.Has("time"))) return name;
  }
  return {};
}

// Whole numbers from 2^63 on, which were read as the nearest double: two of them may have become one.
bool HasRounded(const api::Value& value) {
  switch (value.type()) {
    case api::Value::Type::kDouble: return std::abs(value.AsDouble()) >= 0x1p63;
    case api::Value::Type::kArray: return std::ranges::any_of(value.items(), HasRounded);
    case api::Value::Type::kObject:
      return std::ranges::any_of(value.members(), [](const api::Member& each) { return HasRounded(each.value); });
    default: return false;
  }
}

// [[:append 1 2] [:r 1 nil]]
bool IsTransaction(const api::Value& value) {
  return value.is_array() && !value.empty() && std::ranges::all_of(value.items(), [](const api::Value& step) {
           return step.size() == 3 && step[0].is_string();
         });
}

bool IsWhole(const api::Value& value) {
  return value.type() == api::Value::Type::kDouble && std::abs(value.AsDouble()) <= 0x1p53 &&
         value.AsDouble() == std::floor(value.AsDouble());
}

bool HasWhole(const api::Value& value) {
  if (value.is_array()) return std::ranges::any_of(value.items(), HasWhole);
  if (!value.is_object()) return IsWhole(value);
  return std::ranges::any_of(value.members(), [](const api::Member& each) { return HasWhole(each.value); });
}

}  // namespace

Status AtLine(size_t line, std::string_view why) {
  return {Code::kInvalidArgument, "line " + std::to_string(line) + ": " + std::string(why)};
}

Result<EventType> ParseEventType(std::string_view name, size_t line) {
  for (EventType type : {EventType::kInvoke, EventType::kOk, EventType::kFail, EventType::kInfo, EventType::kNote}) {
    if (TypeName(type) == name) return type;
  }
  return AtLine(line, "type must be invoke, ok, fail, info or note, not \"" + std::string(name) + '"');
}

api::Value WithWholeNumbers(const api::Value& value) {
  if (!HasWhole(value)) return value;
  if (IsWhole(value)) return static_cast<int64_t>(value.AsDouble());
  if (value.is_array()) {
    std::vector<api::Value> items;
    for (const api::Value& item : value.items()) items.push_back(WithWholeNumbers(item));
    return api::Value::Array(std::move(items));
  }
  std::vector<api::Member> members;
  for (const api::Member& member : value.members()) members.push_back({member.key, WithWholeNumbers(member.value)});
  return api::Value::Object(std::move(members));
}

Status EventReader::Take(api::Value map, size_t line) {
  if (!map.is_object()) return AtLine(line, "an event must be a map");
  // Elle's own examples name neither the function nor, where there is one client, the process.
  if (!map.Has("f") && IsTransaction(map["value"])) {
    map = map.With("f", "txn");
    if (!map.Has("process")) map = map.With("process", 0);
  }
  Result<EventType> type = ParseEventType(map["type"].AsString(), line);
  if (!type.ok()) return type.status();
  if (!map["f"].is_string()) return AtLine(line, "an event needs a function \"f\"");
  const api::Value process_value = WithWholeNumbers(map["process"]);
  const std::optional<int64_t> process = ProcessOf(process_value);
  if (!process) return AtLine(line, "an event needs a \"process\": the client's name or number (0 or greater)");
  if (const std::string_view field = MisspelledField(map); !field.empty()) {
    return AtLine(line, "unknown field " + Quote(field) + "; events have \"key\" and \"time\"");
  }
  if (HasRounded(map["value"]) || HasRounded(map["key"])) {
    return AtLine(line, "a number does not fit in a signed 64-bit integer: write it as a string");
  }
  Event event{.type = *type, .function = map["f"].str(), .key = map["key"], .value = map["value"], .line = line};
  event.process = *process;
  if (event.process <= kFirstName) event.client = process_value;
  const api::Value& error = map["error"];  // Jepsen's may be any form
  event.error = error.is_string() ? error.str() : error.is_null() ? "" : ToEdn(error);
  event.node = map["node"].str();
  events_.push_back(std::move(event));
  return times_.Take(map["time"], map["index"], events_);
}

Result<std::vector<Event>> EventReader::Finish() {
  if (!names_.empty()) NumberNames();
  if (Status status = times_.Order(events_); !status.ok()) return status;
  return std::move(events_);
}

std::optional<int64_t> EventReader::ProcessOf(const api::Value& process) {
  if (process.is_int() && process.AsInt() >= kComponent) return process.AsInt();
  if (!process.is_string()) return std::nullopt;
  if (process.AsString() == "nemesis") return kNemesis;
  return names_.emplace(process.str(), kFirstName - static_cast<int64_t>(names_.size())).first->second;
}

void EventReader::NumberNames() {
  int64_t next = 0;
  for (const Event& event : events_) next = std::max(next, event.process + 1);
  for (Event& event : events_) {
    if (event.process <= kFirstName) event.process = next + kFirstName - event.process;
  }
}

}  // namespace kp::history
