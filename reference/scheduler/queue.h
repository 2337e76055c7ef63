// Pods that wait to be scheduled (upstream's PriorityQueue): active by priority and age; backing off after a
// failure; set aside until something changes that could help. Plain data: the caller gives the time.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reference/base/time.h"
#include "reference/scheduler/pod_info.h"

namespace kp::scheduler {

class Plugin;

struct QueueOptions {
  Duration initial_backoff = 1s;
  Duration max_backoff = 10s;
  // Those set aside are tried again after this in any case.
  Duration max_unschedulable = 5min;
};

// The filters that keep a pod from every node; none where nobody knows what keeps it waiting.
using Refusers = std::vector<const Plugin*>;

class Queue {
 public:
  explicit Queue(QueueOptions options = {}) : options_(options) {}

  // A new or changed pod becomes active, unless it is backing off.
  void Add(std::shared_ptr<const PodInfo> pod, Time now);
  void Remove(const std::string& key);
  // The most important active pod. Where there is none, one that is backing off need not do so any longer; but a pod
  // that an error kept waiting must. Null when there is nothing to do. The pod is out of the queue until it is added or
  // reported as failed.
  std::shared_ptr<const PodInfo> Pop(Time now);
  // It fits nowhere: set aside. `minds_arrivals`: it may fit once others are on nodes.
  void AddUnschedulable(std::shared_ptr<const PodInfo> pod, Refusers refusers, bool minds_arrivals, Time now);
  // Something went wrong that has nothing to do with the pod: it only backs off.
  void AddAfterError(std::shared_ptr<const PodInfo> pod, Time now);
  // Those set aside that `helped` is true of come back.
  using Helped = std::function<bool(const PodInfo&, const Refusers&)>;
  void MoveIf(const Helped& helped, Time now);
  // The same for those alone that mind arrivals.
  void MoveMindful(const Helped& helped, Time now);
  // When Pop may next give something that it does not give now; nothing when only a change can.
  std::optional<Time> NextWake() const;

  // How many Pop gives now.
  size_t active() const { return active_.size() + backoff_.size(); }
  size_t due() const { return active_.size(); }
  size_t backing_off() const { return backoff_.size() + errors_.size(); }
  size_t unschedulable() const { return unschedulable_.size(); }
  bool empty() const { return entries_.empty(); }
  bool Has(const std::string& key) const { return entries_.contains(key); }

 private:
  enum class Place : unsigned char { kActive, kBackoff, kError, kUnschedulable };
  struct Entry {
    std::shared_ptr<const PodInfo> pod;
    Place place;
    Time due{};  // of back-off or of the longest time aside
    Refusers refusers = {};
    uint64_t sequence = 0;
  };
  struct Order {
    Time window;  // of those that back off: in the same second the most important goes first
    int64_t negative_priority;
    uint64_t sequence;
    std::string key;
    auto operator<=>(const Order&) const = default;
  };

  static Order OrderOf(const std::string& key, const Entry& entry);
  void Put(const std::string& key, Entry entry);
  Entry TakeOut(std::map<std::string, Entry>::iterator at);
  std::shared_ptr<const PodInfo> TakeFirst(std::set<Order>& from);
  void Flush(Time now);
  Duration BackoffOf(const std::string& key) const;

  QueueOptions options_;
  std::map<std::string, Entry> entries_;
  std::set<Order> active_;
  std::set<Order> backoff_;
  std::set<std::pair<Time, std::string>> errors_;
  std::set<std::pair<Time, std::string>> unschedulable_;
  std::set<std::string> mindful_;        // of the unschedulable ones
  std::map<std::string, int> attempts_;  // failures so far
  std::map<std::string, Time> failed_at_;
  uint64_t sequence_ = 0;
};

}  // namespace kp::scheduler
