#include "properties/history/operation.h"

#include <algorithm>

#include "reference/api/codecs/json.h"

namespace kp::history {

std::string_view TypeName(EventType type) {
  switch (type) {
    case EventType::kInvoke: return "invoke";
    case EventType::kOk: return "ok";
    case EventType::kFail: return "fail";
    case EventType::kInfo: return "info";
    case EventType::kNote: return "note";
  }
  return "?";
}

namespace {

std::string Place(size_t line, size_t index) {
  return line > 0 ? "line " + std::to_string(line) : "event " + std::to_string(index);
}

std::string Name(const api::Value& client, int64_t process) {
  return client.is_string() ? client.str() : "process " + std::to_string(process);
}

Status Refused(const Event& event, size_t index, std::string_view why) {
  return {Code::kInvalidArgument, Place(event.line, index) + ": " + Who(event) + " " + std::string(why)};
}

struct Client {
  size_t open = kNever;            // the operation that it has called
  std::optional<size_t> returned;  // the place of its last return
};

Status Call(const Event& event, size_t index, size_t place, Client& client, std::vector<Operation>& operations) {
  if (client.open != kNever) return Refused(event, index, "starts a call before its previous call has completed");
  client.open = operations.size();
  operations.push_back({.process = event.process,
                        .function = event.function,
                        .key = event.key,
                        .input = event.value,
                        .call = place,
                        .called_at = event.time,
                        .line = event.line,
                        .client = event.client,
                        .event = index,
                        .waits = client.returned && *client.returned >= place});
  return Status::Ok();
}

Status Complete(const Event& event, size_t index, size_t place, Client& client, std::vector<Operation>& operations) {
  if (client.open == kNever) return Refused(event, index, "completes a call that it did not invoke");
  Operation& operation = operations[client.open];
  if (operation.function != event.function) {
    return Refused(event, index, "completes " + event.function + ", but called " + operation.function);
  }
  // It may leave the key out.
  if (!event.key.is_null() && event.key != operation.key) {
    return Refused(
        event, index,
        "completes a call on key " + api::ToJson(event.key) + ", but invoked it on key " + api::ToJson(operation.key));
  }
  client.open = kNever;
  operation.outcome = event.type;
  operation.returned_at = event.time;
  if (event.type == EventType::kInfo) return Status::Ok();
  operation.completion = place;
  client.returned = place;
  if (event.type == EventType::kOk) operation.output = event.value;
  return Status::Ok();
}

}  // namespace

std::string Where(const Event& event, size_t index) { return Place(event.line, index); }
std::string Who(const Event& event) { return Name(event.client, event.process); }
std::string Who(const Operation& operation) { return Name(operation.client, operation.process); }
std::string Where(const Operation& operation) { return Place(operation.line, operation.call); }

size_t Places::Of(size_t index) {
  if (events_[index].ties != Ties::kOpen) return index;
  if (index >= end_) {
    begin_ = index;
    while (begin_ > end_ && events_[begin_ - 1].time == events_[index].time) --begin_;
    end_ = index + 1;
    while (end_ < events_.size() && events_[end_].time == events_[index].time) ++end_;
  }
  return events_[index].type == EventType::kInvoke ? begin_ : end_ - 1;
}

std::optional<std::pair<size_t, size_t>> FindTouch(const std::vector<Event>& events) {
  if (events.empty() || events.front().time == events.back().time) return std::nullopt;
  for (size_t begin = 0, end = 0; begin < events.size(); begin = end) {
    while (end < events.size() && events[end].time == events[begin].time) ++end;
    std::map<int64_t, size_t> answers;  // by process
    std::map<int64_t, size_t> calls;
    for (size_t i = begin; end - begin > 1 && i < end; ++i) {
      if (events[i].process < 0) continue;
      if (events[i].type == EventType::kOk) answers.emplace(events[i].process, i);
      if (events[i].type == EventType::kInvoke) calls.emplace(events[i].process, i);
    }
    if (answers.empty() || calls.empty()) continue;
    const auto& [first, answer] = *answers.begin();
    const auto& [last, call] = *calls.rbegin();
    if (first != last) return std::pair(answer, call);
    // All calls, or all answers, may be of that one client.
    if (calls.size() > 1) return std::pair(answer, calls.begin()->second);
    if (answers.size() > 1) return std::pair(answers.rbegin()->second, call);
  }
  return std::nullopt;
}

Successors::Successors(const std::vector<Event>& events) {
  for (const Event& event : events) next_ = std::max(next_, event.process + 1);
}

int64_t Successors::Of(int64_t process) const {
  const auto now = now_.find(process);
  return now == now_.end() ? process : now->second;
}

Result<std::vector<Operation>> Pair(const std::vector<Event>& events) {
  std::vector<Operation> operations;
  operations.reserve(events.size() / 2);
  std::map<int64_t, Client> clients;  // by process
  Places places(events);
  Successors successors(events);
  for (size_t i = 0; i < events.size(); ++i) {
    const Event& event = events[i];
    if (event.process < 0 || event.type == EventType::kNote) continue;
    Client& client = clients[event.process];
    Status status = event.type == EventType::kInvoke ? Call(event, i, places.Of(i), client, operations)
                                                     : Complete(event, i, places.Of(i), client, operations);
    if (!status.ok()) return status;
    if (event.type == EventType::kInvoke) {
      Operation& operation = operations.back();
      operation.process = successors.Of(event.process);
      if (operation.process != event.process && operation.client.is_null()) operation.client = Who(event);
    } else if (event.type == EventType::kInfo) {
      successors.Replace(event.process);
    }
  }
  return operations;
}

}  // namespace kp::history
