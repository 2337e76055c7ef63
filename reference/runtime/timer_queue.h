// Pending work in order of (time, order of adding), with O(log n) adding, removing and popping: an
// indexed binary heap over reused slots. Both Envs stand on it.
//
// Most items are due at once, or are timeouts that will be removed. There is one heap for each sort, so that the former
// do not have to pass hundreds of the latter on their way in and out.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "reference/base/check.h"
#include "reference/base/time.h"
#include "reference/runtime/env.h"

namespace kp::runtime {

template <typename Payload>
class TimerQueue {
 public:
  struct Item {
    Time when;
    uint64_t sequence = 0;
    Payload payload;
  };

  TimerId Add(Time when, Payload payload) {
    uint32_t slot;
    if (free_.empty()) {
      slot = static_cast<uint32_t>(slots_.size());
      slots_.emplace_back();
    } else {
      slot = free_.back();
      free_.pop_back();
    }
    slots_[slot].payload = std::move(payload);
    Push(when, slot);
    return IdOf(slot);
  }

  // Takes `id` out unrun; its payload is dropped. False when it ran, was removed or never existed.
  bool Remove(TimerId id) {
    uint32_t slot;
    if (!Find(id, slot)) return false;
    if (slots_[slot].position != kParked) Erase(slot);
    Release(slot);
    return true;
  }

  bool empty() const { return heaps_[kSoon].empty() && heaps_[kLater].empty(); }
  size_t size() const { return heaps_[kSoon].size() + heaps_[kLater].size(); }
  Time NextTime() const { return First().when; }
  const Payload& Next() const { return slots_[First().slot].payload; }

  Item Pop() {
    CHECK(!empty());
    Node node = First();
    Erase(node.slot);
    last_popped_ = node.when;
    Item item{node.when, node.sequence, std::move(slots_[node.slot].payload)};
    Release(node.slot);
    return item;
  }

  // Sets the next item aside; its id stays good for Remove. Unpark brings it back, last among its
  // equals in time, and is false when it was removed meanwhile.
  TimerId ParkNext() {
    uint32_t slot = First().slot;
    Erase(slot);
    slots_[slot].position = kParked;
    return IdOf(slot);
  }
  bool Unpark(TimerId id, Time when) {
    uint32_t slot;
    if (!Find(id, slot) || slots_[slot].position != kParked) return false;
    Push(when, slot);
    return true;
  }
  const Payload* Get(TimerId id) const {
    uint32_t slot;
    return Find(id, slot) ? &slots_[slot].payload : nullptr;
  }

  // Linear, for rare events such as the end of a process. Covers parked items.
  template <typename Predicate>
  void RemoveIf(Predicate predicate) {
    for (uint32_t slot = 0; slot < slots_.size(); ++slot) {
      if (slots_[slot].position != kFree && predicate(std::as_const(slots_[slot].payload))) Remove(IdOf(slot));
    }
  }

 private:
  static constexpr uint32_t kFree = UINT32_MAX;
  static constexpr uint32_t kParked = UINT32_MAX - 1;
  static constexpr uint8_t kSoon = 0;
  static constexpr uint8_t kLater = 1;
  static constexpr Duration kHorizon = std::chrono::milliseconds(150);

  struct Node {
    Time when;
    uint64_t sequence;
    uint32_t slot;
    bool operator<(const Node& other) const {
      return when != other.when ? when < other.when : sequence < other.sequence;
    }
  };
  struct Slot {
    Payload payload{};
    uint32_t generation = 0;
    uint32_t position = kFree;  // in its heap
    uint8_t heap = kSoon;
  };
  using Heap = std::vector<Node>;

  const Node& First() const {
    const Heap& soon = heaps_[kSoon];
    const Heap& later = heaps_[kLater];
    return later.empty() || (!soon.empty() && soon.front() < later.front()) ? soon.front() : later.front();
  }

  TimerId IdOf(uint32_t slot) const { return {(uint64_t{slots_[slot].generation} << 32) | (uint64_t{slot} + 1)}; }

  bool Find(TimerId id, uint32_t& slot) const {
    uint64_t index = id.value & 0xffffffffU;
    if (index == 0 || index > slots_.size()) return false;
    slot = static_cast<uint32_t>(index - 1);
    return slots_[slot].position != kFree && slots_[slot].generation == id.value >> 32;
  }

  void Release(uint32_t slot) {
    // Dropping a payload may run destructors that come back here: the slot is free before that.
    [[maybe_unused]] Payload dropped = std::exchange(slots_[slot].payload, Payload{});
    slots_[slot].position = kFree;
    ++slots_[slot].generation;
    free_.push_back(slot);
  }

  void Push(Time when, uint32_t slot) {
    slots_[slot].heap = when - last_popped_ < kHorizon ? kSoon : kLater;
    Heap& heap = heaps_[slots_[slot].heap];
    heap.emplace_back();
    Up(heap, heap.size() - 1, {when, ++sequence_, slot});
  }

  void Place(Heap& heap, size_t position, const Node& node) {
    heap[position] = node;
    slots_[node.slot].position = static_cast<uint32_t>(position);
  }

  // These two fill the gap at `position`, and put `node` where it belongs.
  void Up(Heap& heap, size_t position, const Node& node) {
    while (position > 0) {
      size_t parent = (position - 1) / 2;
      if (!(node < heap[parent])) break;
      Place(heap, position, heap[parent]);
      position = parent;
    }
    Place(heap, position, node);
  }

  void Down(Heap& heap, size_t position, const Node& node) {
    for (;;) {
      size_t child = 2 * position + 1;
      if (child >= heap.size()) break;
      if (child + 1 < heap.size() && heap[child + 1] < heap[child]) ++child;
      if (!(heap[child] < node)) break;
      Place(heap, position, heap[child]);
      position = child;
    }
    Place(heap, position, node);
  }

  void Erase(uint32_t slot) {
    Heap& heap = heaps_[slots_[slot].heap];
    const size_t position = slots_[slot].position;
    const Node last = heap.back();
    heap.pop_back();
    if (position == heap.size()) return;
    last < heap[position] ? Up(heap, position, last) : Down(heap, position, last);
  }

  Heap heaps_[2];
  Time last_popped_{};
  std::vector<Slot> slots_;
  std::vector<uint32_t> free_;
  uint64_t sequence_ = 0;
};

}  // namespace kp::runtime
