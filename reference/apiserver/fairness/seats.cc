#include "reference/apiserver/fairness/seats.h"

#include <algorithm>
#include <cmath>

namespace kp::apiserver {

using api::Value;

namespace {

constexpr int kUnlimited = std::numeric_limits<int>::max() / 2;

const Value& SettingsOf(const Value& level) {
  return level["spec"][level["spec"]["type"].AsString() == "Exempt" ? "exempt" : "limited"];
}

double SharesOf(const Value& level) {
  return static_cast<double>(SettingsOf(level)["nominalConcurrencyShares"].AsInt());
}

}  // namespace

void Seats::Configure(const std::vector<Value>& levels) {
  double shares = 0;
  for (const Value& level : levels) shares += SharesOf(level);
  for (auto& [name, level] : levels_) level.own = level.kept = level.most = 0;
  for (const Value& object : levels) {
    const Value& settings = SettingsOf(object);
    Level& level = levels_[object["metadata"]["name"].str()];
    level.exempt = object["spec"]["type"].AsString() == "Exempt";
    level.own = static_cast<int>(std::ceil(total_ * SharesOf(object) / std::max(1.0, shares)));
    level.kept = level.own - static_cast<int>(std::lround(level.own * settings["lendablePercent"].AsDouble() / 100));
    const Value& borrowed = settings["borrowingLimitPercent"];
    level.most = borrowed.is_null() ? kUnlimited
                                    : level.own + static_cast<int>(std::lround(level.own * borrowed.AsDouble() / 100));
    const Value& queuing = settings["limitResponse"]["queuing"];
    level.hand = static_cast<size_t>(std::max<int64_t>(1, queuing["handSize"].AsInt()));
    level.length = static_cast<size_t>(queuing["queueLengthLimit"].AsInt());
    // Those that wait keep their places.
    const auto queues = static_cast<size_t>(queuing["queues"].AsInt());
    if (level.queues.size() < queues || level.waiting == 0) level.queues.resize(queues);
    level.is_jail = level.most == 0 && queues > 0;
  }
}

// Others need what they keep for themselves, but a level's own seats are its own even if they are lent at the moment.
bool Seats::HasRoom(const Level& level, int seats) const {
  if (level.is_jail) return false;
  if (level.exempt || level.in_use == 0 || level.in_use + seats <= level.own) return true;
  if (level.in_use + seats > level.most) return false;
  int taken = 0;
  for (const auto& [name, other] : levels_) {
    if (!other.exempt) taken += &other == &level ? other.in_use : std::max(other.in_use, other.kept);
  }
  return taken + seats <= total_;
}

// Of the few queues that a flow is dealt, so that one busy flow cannot fill all.
Seats::Queue& Seats::ShortestFor(Level& level, uint64_t flow) {
  Queue* shortest = nullptr;
  uint64_t draw = flow;
  std::vector<size_t> dealt;
  while (dealt.size() < std::min(level.hand, level.queues.size())) {
    draw = draw * 6364136223846793005ULL + 1442695040888963407ULL;
    size_t card = (draw >> 33) % level.queues.size();
    while (std::ranges::count(dealt, card) > 0) card = (card + 1) % level.queues.size();
    Queue& queue = level.queues[dealt.emplace_back(card)];
    if (shortest == nullptr || queue.requests.size() < shortest->requests.size()) shortest = &queue;
  }
  return *shortest;
}

Seats::Turn Seats::Ask(const std::string& name, uint64_t flow, int seats, uint64_t number) {
  Level& level = levels_[name];
  if (level.waiting == 0 && HasRoom(level, seats)) {
    level.in_use += seats;
    return Turn::kNow;
  }
  if (level.queues.empty()) return Turn::kNever;
  Queue& queue = ShortestFor(level, flow);
  if (queue.requests.size() >= level.length) return Turn::kNever;
  // One that was idle has no claim to what it did not use.
  if (queue.requests.empty()) queue.served = std::max(queue.served, level.time);
  queue.requests.push_back({number, seats});
  ++level.waiting;
  return Turn::kLater;
}

void Seats::Return(const std::string& level, int seats) { levels_[level].in_use -= seats; }

Seats::Queue* Seats::NextOf(Level& level) {
  Queue* next = nullptr;
  for (Queue& queue : level.queues) {
    if (!queue.requests.empty() && (next == nullptr || queue.served < next->served)) next = &queue;
  }
  return next;
}

uint64_t Seats::TakeNext() {
  for (auto& [name, level] : levels_) {
    Queue* queue = level.waiting == 0 ? nullptr : NextOf(level);
    if (queue == nullptr || !HasRoom(level, queue->requests.front().seats)) continue;
    const Waiting next = queue->requests.front();
    queue->requests.pop_front();
    --level.waiting;
    level.in_use += next.seats;
    level.time = queue->served;
    queue->served += next.seats;
    return next.number;
  }
  return 0;
}

bool Seats::Withdraw(uint64_t number) {
  for (auto& [name, level] : levels_) {
    if (level.waiting == 0) continue;
    for (Queue& queue : level.queues) {
      const size_t gone = std::erase_if(queue.requests, [&](const Waiting& each) { return each.number == number; });
      level.waiting -= gone;
      if (gone > 0) return true;
    }
  }
  return false;
}

}  // namespace kp::apiserver
