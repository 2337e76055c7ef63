// The order in which one etcd watch must deliver its events. The `watch` checker, `hunt store` and `torture store` all
// judge a stream by these rules; what it must not leave out depends on what each of them knows about the store.
#pragma once

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

namespace kp::checkers::store {

class WatchOrder {
 public:
  // The rules that one event breaks.
  struct Broken {
    bool before_start = false;
    bool repeated = false;
    bool out_of_order = false;
    bool after_notice = false;  // a progress notification had covered its revision
  };

  // `start` is the first revision that was requested, or 0.
  explicit WatchOrder(int64_t start = 0) : start_(start) {}

  Broken TakeEvent(int64_t revision, const std::string& key) {
    const Broken broken{.before_start = revision < start_,
                        .repeated = !seen_.emplace(revision, key).second,
                        .out_of_order = revision < last_,
                        .after_notice = revision <= noticed_};
    last_ = std::max(last_, revision);
    return broken;
  }
  // A progress notification says that all events up to this revision have been sent.
  void TakeNotice(int64_t revision) { noticed_ = std::max(noticed_, revision); }
  // Frees the memory of the events so far, as if a notification had covered them.
  void Forget() {
    TakeNotice(last_);
    seen_.clear();
  }

  bool Saw(int64_t revision, const std::string& key) const { return seen_.contains({revision, key}); }
  // The highest revisions of an event and of a notification, or 0.
  int64_t last() const { return last_; }
  int64_t noticed() const { return noticed_; }

 private:
  int64_t start_;
  int64_t last_ = 0;
  int64_t noticed_ = 0;
  std::set<std::pair<int64_t, std::string>> seen_;
};

}  // namespace kp::checkers::store
