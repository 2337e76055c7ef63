// The clients that there are. Functions and values are those of the checkers of the same names; each .cc says them.
#pragma once

#include "properties/workloads/client.h"
#include "properties/workloads/etcd_txn.h"

namespace kp::workloads {

inline constexpr int64_t kPermits = 3;   // of a semaphore
inline constexpr int kAccounts = 8;      // of a bank
inline constexpr int64_t kBalance = 10;  // with which each account begins

using OpenClient = Result<std::unique_ptr<Client>>(fixtures::Cluster& cluster, const ClientOptions& options);

// On the store.
OpenClient OpenRegister;
OpenClient OpenKv;
OpenClient OpenSet;
OpenClient OpenQueue;
OpenClient OpenCounter;
OpenClient OpenTransactions;
OpenClient OpenBank;
OpenClient OpenLock;
OpenClient OpenSemaphore;
OpenClient OpenStore;  // all of its API
// On a Kubernetes API.
OpenClient OpenConfigMap;
OpenClient OpenListedConfigMap;
OpenClient OpenBinder;
OpenClient OpenObjects;

// A client that is made of a session with the store.
template <typename T>
Result<std::unique_ptr<Client>> OnStore(fixtures::Cluster& cluster, const ClientOptions& options) {
  Result<std::unique_ptr<StoreSession>> store = StoreSession::Open(cluster, options);
  if (!store.ok()) return store.error();
  return std::unique_ptr<Client>(std::make_unique<T>(std::move(*store)));
}

}  // namespace kp::workloads
