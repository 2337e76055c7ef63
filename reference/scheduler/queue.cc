#include "reference/scheduler/queue.h"

#include <algorithm>

namespace kp::scheduler {

Queue::Order Queue::OrderOf(const std::string& key, const Entry& entry) {
  return {std::chrono::floor<std::chrono::seconds>(entry.due), -int64_t{entry.pod->priority}, entry.sequence, key};
}

void Queue::Put(const std::string& key, Entry entry) {
  entry.sequence = sequence_++;
  switch (entry.place) {
    case Place::kActive:
      entry.due = {};
      active_.insert(OrderOf(key, entry));
      break;
    case Place::kBackoff: backoff_.insert(OrderOf(key, entry)); break;
    case Place::kError: errors_.emplace(entry.due, key); break;
    case Place::kUnschedulable: unschedulable_.emplace(entry.due, key); break;
  }
  entries_[key] = std::move(entry);
}

Queue::Entry Queue::TakeOut(std::map<std::string, Entry>::iterator at) {
  const std::string& key = at->first;
  Entry& entry = at->second;
  switch (entry.place) {
    case Place::kActive: active_.erase(OrderOf(key, entry)); break;
    case Place::kBackoff: backoff_.erase(OrderOf(key, entry)); break;
    case Place::kError: errors_.erase({entry.due, key}); break;
    case Place::kUnschedulable:
      unschedulable_.erase({entry.due, key});
      mindful_.erase(key);
      break;
  }
  Entry taken = std::move(entry);
  entries_.erase(at);
  return taken;
}

void Queue::Add(std::shared_ptr<const PodInfo> pod, Time now) {
  const std::string key = pod->key;
  const auto found = entries_.find(key);
  if (found != entries_.end()) {
    const Entry old = TakeOut(found);
    if (old.place != Place::kUnschedulable) {
      // It keeps its place, unless its priority has changed.
      entries_[key] = {std::move(pod), old.place, old.due, {}, old.sequence};
      const Entry& entry = entries_[key];
      if (old.place == Place::kActive) active_.insert(OrderOf(key, entry));
      if (old.place == Place::kBackoff) backoff_.insert(OrderOf(key, entry));
      if (old.place == Place::kError) errors_.emplace(old.due, key);
      return;
    }
  }
  const Time due = failed_at_.contains(key) ? failed_at_[key] + BackoffOf(key) : now;
  Put(key, {std::move(pod), due > now ? Place::kBackoff : Place::kActive, due});
}

void Queue::Remove(const std::string& key) {
  attempts_.erase(key);
  failed_at_.erase(key);
  const auto found = entries_.find(key);
  if (found != entries_.end()) TakeOut(found);
}

std::shared_ptr<const PodInfo> Queue::TakeFirst(std::set<Order>& from) {
  return TakeOut(entries_.find(from.begin()->key)).pod;
}

std::shared_ptr<const PodInfo> Queue::Pop(Time now) {
  Flush(now);
  if (!active_.empty()) return TakeFirst(active_);
  return backoff_.empty() ? nullptr : TakeFirst(backoff_);
}

void Queue::AddUnschedulable(std::shared_ptr<const PodInfo> pod, Refusers refusers, bool minds_arrivals, Time now) {
  const std::string key = pod->key;
  ++attempts_[key];
  failed_at_[key] = now;
  if (entries_.contains(key)) return;  // it has changed meanwhile, and is queued again
  Put(key, {std::move(pod), Place::kUnschedulable, now + options_.max_unschedulable, std::move(refusers)});
  if (minds_arrivals) mindful_.insert(key);
}

void Queue::AddAfterError(std::shared_ptr<const PodInfo> pod, Time now) {
  const std::string key = pod->key;
  ++attempts_[key];
  failed_at_[key] = now;
  if (!entries_.contains(key)) Put(key, {std::move(pod), Place::kError, now + BackoffOf(key)});
}

void Queue::MoveIf(const Helped& helped, Time now) {
  std::vector<std::string> keys;
  for (const auto& [due, key] : unschedulable_) {
    const Entry& entry = entries_.at(key);
    if (helped(*entry.pod, entry.refusers)) keys.push_back(key);
  }
  for (const std::string& key : keys) Add(entries_.at(key).pod, now);
}

void Queue::MoveMindful(const Helped& helped, Time now) {
  const std::vector<std::string> keys(mindful_.begin(), mindful_.end());
  for (const std::string& key : keys) {
    const Entry& entry = entries_.at(key);
    if (helped(*entry.pod, entry.refusers)) Add(entry.pod, now);
  }
}

// Moves what is due to the active ones.
void Queue::Flush(Time now) {
  std::vector<std::string> due;
  for (const Order& order : backoff_) {
    if (order.window > now) break;
    if (entries_.at(order.key).due <= now) due.push_back(order.key);
  }
  for (const auto* waiting : {&errors_, &unschedulable_}) {
    for (auto it = waiting->begin(); it != waiting->end() && it->first <= now; ++it) due.push_back(it->second);
  }
  for (const std::string& key : due) Put(key, {TakeOut(entries_.find(key)).pod, Place::kActive});
}

Duration Queue::BackoffOf(const std::string& key) const {
  auto found = attempts_.find(key);
  int failures = found == attempts_.end() ? 0 : found->second;
  Duration backoff = options_.initial_backoff;
  for (int i = 1; i < failures && backoff < options_.max_backoff; ++i) backoff *= 2;
  return failures == 0 ? Duration(0) : std::min(backoff, options_.max_backoff);
}

std::optional<Time> Queue::NextWake() const {
  std::optional<Time> next;
  if (!errors_.empty()) next = errors_.begin()->first;
  if (!unschedulable_.empty()) next = std::min(next.value_or(Time::max()), unschedulable_.begin()->first);
  return next;
}

}  // namespace kp::scheduler
