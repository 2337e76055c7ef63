// Waits until a watch cache has reached a revision of the store.
//
// A cache sees only the changes of its own resource. After a write to another resource, it must ask the store's watch
// to confirm that it has missed nothing. etcd sends that confirmation too early before 3.4.31 and 3.5.13, so those
// releases are not asked. Source: the feature gate ConsistentListFromCache on kubernetes.io.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string_view>

#include "reference/base/completion.h"
#include "reference/client/etcd.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

// `version` is that of etcd, such as "3.5.13".
bool ReportsProgressCorrectly(std::string_view version);

class CacheProgress {
 public:
  CacheProgress(runtime::Env& env, client::EtcdClient& store) : env_(env), store_(store) {}

  // Calls `done` when the revision is reached, or when that would take longer than a read from the store.
  void Await(int64_t revision, runtime::Task done);

  void OnRevision(int64_t revision);
  // `watch` is null while there is none.
  void OnWatch(client::EtcdWatch* watch);

 private:
  enum class Trust : unsigned char { kUnknown, kAsked, kYes, kNo };
  struct Waiter {
    int64_t revision = 0;
    runtime::Task done;
  };

  void RequestProgress();
  void Release(int64_t up_to);

  runtime::Env& env_;
  client::EtcdClient& store_;
  client::EtcdWatch* watch_ = nullptr;
  Trust trust_ = Trust::kUnknown;
  int64_t revision_ = 0;
  std::map<uint64_t, Waiter> waiters_;  // in the order of arrival
  uint64_t last_waiter_ = 0;
  Alive version_call_;
  Alive alive_;
};

}  // namespace kp::apiserver
