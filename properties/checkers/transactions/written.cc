#include "properties/checkers/transactions/written.h"

#include <algorithm>
#include <bit>

#include "reference/api/codecs/json.h"

namespace kp::checkers::transactions {

Result<Written> Written::Of(const Transactions& history) {
  Written written;
  const size_t writes = static_cast<size_t>(std::count_if(history.micros.begin(), history.micros.end(),
                                                          [](const Micro& micro) { return micro.act == Act::kWrite; }));
  written.writes_.reserve(writes);
  written.places_.assign(std::bit_ceil(writes * 2 + 2), Write::kUnseen);
  for (uint32_t i = 0; i < history.all.size(); ++i) {
    const size_t first = written.writes_.size();
    for (const Micro& micro : history.Of(history.all[i])) {
      if (micro.act != Act::kWrite) continue;
      uint32_t& place = written.places_[written.Place(micro.key, *micro.value)];
      if (place != Write::kUnseen) {
        return Status(Code::kInvalidArgument, "event " + std::to_string(history.all[i].call) + ": " +
                                                  api::ToJson(*micro.value) + " is written to " +
                                                  api::ToJson(history.keys[micro.key]) +
                                                  " a second time; written values must be unique");
      }
      for (size_t earlier = first; earlier < written.writes_.size(); ++earlier) {
        if (written.writes_[earlier].key == micro.key) written.writes_[earlier].last = false;
      }
      place = static_cast<uint32_t>(written.writes_.size());
      written.writes_.push_back({micro.key, i, micro.value});
    }
  }
  return written;
}

Write* Written::Find(uint32_t key, const api::Value& value) {
  const uint32_t place = places_[Place(key, value)];
  return place == Write::kUnseen ? nullptr : &writes_[place];
}

size_t Written::Place(uint32_t key, const api::Value& value) const {
  const size_t last = places_.size() - 1;
  size_t place = (history::HashValue(value) + key * 0x9e3779b97f4a7c15ull) & last;
  for (; places_[place] != Write::kUnseen; place = (place + 1) & last) {
    const Write& write = writes_[places_[place]];
    if (write.key == key && *write.value == value) break;
  }
  return place;
}

}  // namespace kp::checkers::transactions
