#include "properties/history/event_times.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <map>

#include "properties/history/event_reader.h"
#include "reference/base/time.h"

namespace kp::history {

namespace {

constexpr double kNsOfASecond = 1e9;
constexpr double kMostSeconds = 9.2e9;  // that fit into 64 bits as nanoseconds

// As Python and others print them: with a blank for the T, with a comma, without a zone.
Result<WallTime> ParseDate(std::string text) {
  std::ranges::replace(text, ',', '.');
  if (text.size() > 10 && text[10] == ' ') text[10] = 'T';
  const Result<WallTime> date = ParseRfc3339(text);
  return date.ok() ? date : ParseRfc3339(text + "Z");
}

// Null when there is none. Where not all have a time, 0 stands for none.
const Event* FirstToGoBack(const std::vector<Event>& events, bool all_have_one) {
  int64_t last = events.empty() ? 0 : events.front().time;
  for (const Event& event : events) {
    if (!all_have_one && event.time == 0) continue;
    if (event.time < last) return &event;
    last = event.time;
  }
  return nullptr;
}

void SetTies(std::vector<Event>& events, Ties ties) {
  if (!FindTouch(events)) return;
  for (Event& event : events) event.ties = ties;
}

// Events of one time: calls first, since nothing says that they came after somebody's return. Each client's stay in
// their order.
void Interleave(std::vector<Event>::iterator begin, std::vector<Event>::iterator end) {
  std::map<int64_t, std::deque<Event>> clients;
  for (auto event = begin; event != end; ++event) clients[event->process].push_back(std::move(*event));
  const auto urgency = [](const std::deque<Event>& events) {
    if (events.front().type == EventType::kInvoke) return 0;
    return events.size() > 1 ? 1 : 2;  // one that calls again
  };
  for (auto place = begin; place != end; ++place) {
    auto next = clients.begin();
    for (auto client = clients.begin(); client != clients.end(); ++client) {
      if (urgency(client->second) < urgency(next->second)) next = client;
    }
    *place = std::move(next->second.front());
    next->second.pop_front();
    if (next->second.empty()) clients.erase(next);
  }
}

}  // namespace

Status EventTimes::Take(const api::Value& time, const api::Value& index, std::vector<Event>& events) {
  numbered_ = trusted_ || (numbered_ && index.is_int() && index.AsInt() > last_index_);
  last_index_ = index.AsInt(last_index_);
  if (time.is_null()) return Status::Ok();
  ++timed_;
  if (time.is_string()) return TakeDate(time.str(), events);
  if (!time.is_number()) return AtLine(events.back().line, "a time must be a number or a date");
  if (time.is_int() && unit_ != Unit::kSeconds) {
    if (unit_ == Unit::kDate) return AtLine(events.back().line, "some times are dates, and this one is a number");
    unit_ = Unit::kNanoseconds;
    events.back().time = time.AsInt();
    return Status::Ok();
  }
  return TakeNumber(time.AsDouble(), events);
}

Status EventTimes::TakeNumber(double time, std::vector<Event>& events) {
  Event& event = events.back();
  if (unit_ == Unit::kDate) return AtLine(event.line, "some times are dates, and this one is a number");
  if (unit_ != Unit::kSeconds && time == std::floor(time) && std::abs(time) < 0x1p63) {
    unit_ = Unit::kNanoseconds;
    event.time = static_cast<int64_t>(time);
    return Status::Ok();
  }
  if (unit_ != Unit::kSeconds) {  // so those before were seconds as well
    for (Event& each : events) {
      if (std::abs(static_cast<double>(each.time)) > kMostSeconds) {
        return AtLine(event.line, "a time has a fraction, and others are in nanoseconds");
      }
    }
    for (Event& each : events) each.time *= static_cast<int64_t>(kNsOfASecond);
    unit_ = Unit::kSeconds;
  }
  if (std::abs(time) > kMostSeconds) {
    return AtLine(event.line, "a time is too large for seconds, and others have a fraction");
  }
  event.time = std::llround(time * kNsOfASecond);
  return Status::Ok();
}

Status EventTimes::TakeDate(const std::string& text, std::vector<Event>& events) {
  Event& event = events.back();
  const Result<WallTime> date = ParseDate(text);
  if (!date.ok()) return AtLine(event.line, "the time \"" + text + "\" is neither a number nor a date");
  if (unit_ != Unit::kUnknown && unit_ != Unit::kDate) {
    return AtLine(event.line, "some times are numbers, and this one is a date");
  }
  unit_ = Unit::kDate;
  event.time = std::chrono::duration_cast<std::chrono::nanoseconds>(date->time_since_epoch()).count();
  return Status::Ok();
}

Status EventTimes::Order(std::vector<Event>& events) const {
  if (numbered_) return Status::Ok();
  const Event* back = FirstToGoBack(events, timed_ == events.size());
  if (back == nullptr) {
    if (timed_ == events.size()) SetTies(events, Ties::kByLine);
    return Status::Ok();
  }
  if (timed_ < events.size()) {
    return AtLine(
        back->line,
        "its time is before that of an earlier line, and the events cannot be sorted because some have no time: "
        "put the lines in order, or remove the times");
  }
  std::map<int64_t, int64_t> latest;  // by client
  for (const Event& event : events) {
    if (event.process < 0) continue;
    int64_t& last = latest.try_emplace(event.process, event.time).first->second;
    if (event.time < last) {
      return AtLine(event.line, "the time of " + Who(event) + " goes backwards: sort its events, or remove the times");
    }
    last = event.time;
  }
  std::ranges::stable_sort(events, {}, &Event::time);
  for (auto begin = events.begin(); begin != events.end();) {
    const auto end = std::find_if(begin, events.end(), [&](const Event& each) { return each.time != begin->time; });
    if (end - begin > 1) Interleave(begin, end);
    begin = end;
  }
  SetTies(events, Ties::kByTime);
  return Status::Ok();
}

}  // namespace kp::history
