// The guarantees of one etcd watch about which events it delivers, and in which order
// (https://etcd.io/docs/v3.5/learning/api_guarantees). The `watch` checker, `hunt store` and `hunt store --soak` each
// pass their streams to this class, together with the changes that they know of.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace kp::checkers::store {

struct WatchEvent {
  int64_t revision = 0;
  std::string key;
  bool is_delete = false;
  auto operator<=>(const WatchEvent&) const = default;  // NOLINT: takes it for a null pointer
};

struct WatchViolation {
  enum class Kind : unsigned char {
    kBeforeStart,
    kRepeated,
    kOutOfOrder,
    kAfterNotice,    // a progress notification had covered its revision
    kSplit,          // an earlier response had other events of its revision
    kStaleNotice,    // the event has only the revision of the notification
    kMissingFirst,   // it precedes all events that were delivered
    kMissing,        // it lies between events that were delivered
    kMissingLast,    // it follows all events that were delivered, and a notification covered it
    kNeverHappened,  // it was delivered, but the store has no such change
  };
  Kind kind;
  WatchEvent event;
  std::optional<WatchEvent> last;  // the newest event that had been delivered
  int64_t noticed = 0;             // the highest revision of a notification
  std::string text;                // a clause without its subject: "never received the put of ..."
};

class WatchChecker {
 public:
  // `start` is the first revision that was requested. For 0, nothing is missing before the first event.
  explicit WatchChecker(int64_t start = 0) : start_(start), complete_from_(start) {}

  // The revision of the response that created the watch. etcd reads it after the watch has begun, so a watch without a
  // start may also have events of that revision and earlier ones (api/v3rpc/watch.go, recvLoop).
  void TakeCreation(int64_t revision);
  void TakeResponse(const std::vector<WatchEvent>& events);
  // A progress notification says that all events up to this revision have been sent.
  void TakeNotice(int64_t revision);

  // Looks for gaps up to the last event or notification. `changes` are known to have happened and to match the watch.
  void CheckComplete(const std::set<WatchEvent>& changes);
  // The same for a watch that must have caught up, where `changes` are all that happened. It then frees the memory of
  // the events, so the next call passes only later changes.
  void CheckExactly(const std::set<WatchEvent>& changes);

  const std::vector<WatchViolation>& violations() const { return violations_; }
  int64_t complete_from() const { return complete_from_; }
  int64_t last_revision() const { return last_ ? last_->revision : 0; }
  size_t remembered() const { return seen_.size(); }

 private:
  void TakeEvent(const WatchEvent& event, int64_t previous_response);
  void FindMissing(const std::set<WatchEvent>& changes, int64_t through);
  void Add(WatchViolation::Kind kind, const WatchEvent& event, std::string text);

  int64_t start_;
  int64_t complete_from_;
  int64_t first_ = 0;
  int64_t noticed_ = 0;
  std::optional<WatchEvent> last_;
  std::set<WatchEvent> seen_;
  std::vector<WatchViolation> violations_;
};

}  // namespace kp::checkers::store
