#include "properties/requests/shrink.h"

#include <algorithm>
#include <numeric>

#include "properties/shrink/minimize.h"

namespace kp::requests {
namespace {

using api::Value;
using Indexes = std::vector<size_t>;

Indexes UpTo(size_t count) {
  Indexes indexes(count);
  std::iota(indexes.begin(), indexes.end(), 0);
  return indexes;
}

// `keeps` is called once for each member and item at any depth, also for those within one that it rejects.
Value Pruned(const Value& value, const std::function<bool()>& keeps) {
  std::vector<api::Member> members;
  for (const api::Member& member : value.members()) {
    const bool is_kept = keeps();
    if (Value pruned = Pruned(member.value, keeps); is_kept) members.push_back({member.key, std::move(pruned)});
  }
  std::vector<Value> items;
  for (const Value& item : value.items()) {
    const bool is_kept = keeps();
    if (Value pruned = Pruned(item, keeps); is_kept) items.push_back(std::move(pruned));
  }
  return value.is_object() ? Value::Object(std::move(members)) : value.is_array() ? Value::Array(items) : value;
}

// `keeps` is called once for each part of the requests, which is a parameter or a node of a body.
Sequence Pruned(Sequence sequence, const std::function<bool()>& keeps) {
  for (Request& request : sequence) {
    std::erase_if(request.query, [&](const auto& parameter) { return parameter.first != "watch" && !keeps(); });
    request.body = Pruned(request.body, keeps);
  }
  return sequence;
}

}  // namespace

Shrunk Shrink(const Sequence& sequence, const std::function<bool(const Sequence&)>& shows, int budget) {
  Shrunk shrunk{sequence, {}};
  const auto takes = [&](const Sequence& candidate) {
    const bool is_taken = candidate == shrunk.sequence || (!candidate.empty() && budget-- > 0 && shows(candidate));
    if (is_taken) shrunk.sequence = candidate;
    return is_taken;
  };
  shrunk.kept = shrink::Minimize(UpTo(sequence.size()), [&](const Indexes& kept) {
    Sequence fewer;
    for (const size_t index : kept) fewer.push_back(sequence[index]);
    return takes(fewer);
  });
  const Sequence needed = shrunk.sequence;
  size_t parts = 0;
  Pruned(needed, [&] { return ++parts > 0; });
  shrink::Minimize(UpTo(parts), [&](const Indexes& kept) {
    size_t next = 0;
    return takes(Pruned(needed, [&] { return std::ranges::binary_search(kept, next++); }));
  });
  return shrunk;
}

}  // namespace kp::requests
