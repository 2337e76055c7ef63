#include "properties/store/play.h"

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/store/etcd.pb.h"

namespace kp::properties {
namespace {

std::string Ip(int i) { return "10.0.0." + std::to_string(i + 1); }

}  // namespace

void SeenByWatch::OnEvents(int64_t revision, const std::vector<client::EtcdEvent>& events) {
  for (const client::EtcdEvent& event : events) revisions.push_back(event.kv.mod_revision);
  if (events.empty()) notices.push_back(revision);
}

void SeenByWatch::OnEnd(const Status&, int64_t compacted) {
  ended = true;
  compact_revision = compacted;
}

bool SeenByWatch::Ascends() const {
  return std::adjacent_find(revisions.begin(), revisions.end(), std::greater_equal<>()) == revisions.end();
}

StorePlay::StorePlay(int members) : members_(members), world_({.seed = 3}) {
  for (int i = 0; i < members; ++i) world_.Spawn(Name(i), Ip(i), store::ServerFactory(OptionsOf(i)));
  env_ = &world_.Spawn("client", "10.0.0.9");
  for (int i = 0; i < members; ++i) {
    clients_.push_back(*client::EtcdClient::Create(*env_, {.endpoints = {Ip(i) + ":2379"}, .timeout = 3s}));
  }
  Expect(Until([this] { return Put(0, "start", "1"); }), "the members do not start");
}

store::ServerOptions StorePlay::OptionsOf(int i) const {
  std::vector<std::string> cluster;
  for (int n = 0; n < members_; ++n) cluster.push_back(Name(n) + "=http://" + Ip(n) + ":2380");
  return {.name = Name(i),
          .data_dir = "/data",
          .listen_client_urls = "http://" + Ip(i) + ":2379",
          .listen_peer_urls = "http://" + Ip(i) + ":2380",
          .initial_advertise_peer_urls = "http://" + Ip(i) + ":2380",
          .initial_cluster = Join(cluster, ","),
          .snapshot_count = 20,
          .catch_up_entries = 5,
          .old_values_in_memory = 0,
          .values_in_memory = 0,
          .bcrypt_cost = 4};
}

bool StorePlay::Until(const std::function<bool()>& done, Duration budget) {
  const Time deadline = world_.Now() + budget;
  while (!done()) {
    if (world_.Now() >= deadline) return false;
    world_.RunFor(20ms);
  }
  return true;
}

bool StorePlay::Put(int i, const std::string& key, const std::string& value) {
  return Wait<int64_t>([&](auto done) { client(i).Put(key, value, 0, done); }).ok();
}

int64_t StorePlay::Delete(int i, const std::string& key, const std::string& range_end) {
  const auto revision = Wait<int64_t>([&](auto done) { client(i).DeleteRange(key, range_end, done); });
  return revision.ok() ? *revision : 0;
}

std::optional<std::string> StorePlay::Get(int i, const std::string& key) {
  const auto range = Wait<client::EtcdRangeResult>([&](auto done) { client(i).Range({.key = key}, done); });
  if (!range.ok()) return std::nullopt;
  return range->kvs.empty() ? "" : range->kvs[0].value;
}

int64_t StorePlay::Revision(int i) {
  const auto range = Wait<client::EtcdRangeResult>([&](auto done) { client(i).Range({.key = "none"}, done); });
  return range.ok() ? range->revision : 0;
}

Status StorePlay::Compact(int i, int64_t revision) {
  etcdserverpb::CompactionRequest request;
  request.set_revision(revision);
  return Call(i, "KV/Compact", request);
}

void StorePlay::WriteMuch(int i, int count) {
  for (int n = 0; n < count; ++n) {
    Expect(Put(i, "key" + std::to_string(n % 7), std::to_string(n)), "a write through " + Name(i) + " failed");
  }
}

void StorePlay::BringSnapshot(int i) {
  for (int n = 0; n < 30; ++n) (void)Delete(i, "none");
}

int StorePlay::Leader() {
  for (int i = 0; i < members_; ++i) {
    if (member(i).is_leader()) return i;
  }
  return 0;
}

int StorePlay::Follower() { return Leader() == members_ - 1 ? 0 : members_ - 1; }

void StorePlay::CutOff(int cut) {
  for (int i = 0; i < members_; ++i) {
    if (i != cut) world_.network().Partition({Name(cut)}, {Name(i)}, runtime::sim::Direction::kBoth);
  }
}

void StorePlay::Restart(int i, runtime::sim::CrashKind how) {
  world_.Crash(Name(i), how);
  world_.Restart(Name(i));
}

void StorePlay::CatchUp(int i, int with) {
  const bool there =
      Until([&] { return Runs(i) && Runs(with) && member(i).applied_index() >= member(with).applied_index(); });
  Expect(there, Name(i) + " does not catch up" + (Runs(i) ? "" : ": " + world_.failure(Name(i))));
}

void StorePlay::ExpectAllEqual() {
  for (int i = 1; i < members_; ++i) {
    CatchUp(i, 0);
    CatchUp(0, i);
  }
  if (verdict_) return;
  for (int i = 1; i < members_; ++i) {
    const bool equal = *member(i).store().HashKv(0) == *member(0).store().HashKv(0);
    Expect(equal, Name(i) + " holds another history than " + Name(0));
  }
}

}  // namespace kp::properties
