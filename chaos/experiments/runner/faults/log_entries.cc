#include "chaos/experiments/runner/faults/log_entries.h"

#include <utility>

#include "reference/store/etcd.pb.h"

namespace kp::chaos {
namespace {

constexpr Duration kAskLeader = 1ms;
constexpr Duration kAskOthers = 50ms;  // whether they lead now
constexpr Duration kStatusTime = 500ms;

}  // namespace

LogEntries::LogEntries(fixtures::Cluster& cluster, int64_t count, std::function<void()> on_reached)
    : env_(cluster.env()), count_(static_cast<uint64_t>(count)), on_reached_(std::move(on_reached)) {
  for (;;) {
    auto member = cluster.StoreClientOf(static_cast<int>(members_.size()));
    if (!member.ok()) return;
    members_.push_back(std::move(*member));
    Ask(members_.size() - 1);
  }
}

void LogEntries::Ask(size_t member) {
  members_[member]->channel().Unary(
      "/etcdserverpb.Maintenance/Status", "", {}, kStatusTime,
      alive_.Wrap([this, member](const Result<std::string>& bytes) { OnStatus(member, bytes); }));
}

void LogEntries::OnStatus(size_t member, const Result<std::string>& bytes) {
  if (!on_reached_) return;
  etcdserverpb::StatusResponse status;
  const bool leads = bytes.ok() && status.ParseFromString(*bytes) && status.leader() == status.header().member_id();
  if (leads && !first_) first_ = status.raftindex();
  if (leads && first_ && status.raftindex() >= *first_ + count_) return std::exchange(on_reached_, nullptr)();
  env_.After(leads ? kAskLeader : kAskOthers, alive_.Wrap([this, member] { Ask(member); }));
}

}  // namespace kp::chaos
