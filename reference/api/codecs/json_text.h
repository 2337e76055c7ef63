// A buffer that JSON is written to. Most writes have a few bytes: their appends are inlined here, where std::string
// makes a call for each.
#pragma once

#include <cstdlib>
#include <cstring>
#include <string_view>
#include <utility>

#include "reference/api/recent_results.h"
#include "reference/api/value.h"
#include "reference/base/check.h"

namespace kp::api {

class JsonText {
 public:
  JsonText() : room_(std::exchange(Spare().room, {})), at_(room_.begin) {}
  JsonText(const JsonText&) = delete;
  JsonText& operator=(const JsonText&) = delete;
  ~JsonText() { Spare().Take(room_); }

  std::string_view text() const { return {room_.begin, static_cast<size_t>(at_ - room_.begin)}; }

  JsonText& operator+=(char c) {
    *Room(1) = c;
    ++at_;
    return *this;
  }
  JsonText& operator+=(std::string_view plain) {
    if (plain.empty()) return *this;
    std::memcpy(Room(plain.size()), plain.data(), plain.size());
    at_ += plain.size();
    return *this;
  }

  void String(std::string_view text);
  // Writes `value` by `print`, or as it was written before if many objects share it. `form` says in which way `print`
  // does it, and is never freed.
  template <typename Print>
  void Part(const void* form, const Value& value, const Print& print) {
    constexpr size_t kLongest = 4096;
    if (!value.IsWidelyShared()) return print();
    if (const Value* known = Recent().Find(form, value)) {
      *this += known->AsString();
      return;
    }
    const size_t before = text().size();
    print();
    const std::string_view written = text().substr(before);
    if (written.size() <= kLongest) Recent().Keep(form, value, written);
  }
  void Json(const Value& value) { Json(value, 0, 0); }
  // `indent` is the number of blanks per level; 0 writes everything on one line.
  void Json(const Value& value, size_t indent, size_t level);

 private:
  static constexpr size_t kFirstRoom = 4096;

  struct Memory {
    char* begin = nullptr;
    char* end = nullptr;
    size_t size() const { return static_cast<size_t>(end - begin); }
  };
  // The memory of the text before, which the next one most likely fits into.
  struct Kept {
    static constexpr size_t kMost = 256 << 10;

    Kept() = default;
    Kept(const Kept&) = delete;
    Kept& operator=(const Kept&) = delete;
    ~Kept() { std::free(room.begin); }
    void Take(Memory other) {
      if (other.size() <= kMost && other.size() > room.size()) std::swap(room, other);
      std::free(other.begin);
    }
    Memory room;
  };
  static Kept& Spare() {
    static auto& spare = *new Kept();
    return spare;
  }

  static RecentResults<8>& Recent() {
    static auto& recent = *new RecentResults<8>();
    return recent;
  }

  // Where the next `size` bytes go.
  char* Room(size_t size) {
    if (static_cast<size_t>(room_.end - at_) < size) Grow(size);
    return at_;
  }
  void Grow(size_t size) {
    const size_t written = text().size();
    const size_t room = 2 * written + size + kFirstRoom;
    room_.begin = static_cast<char*>(std::realloc(room_.begin, room));
    CHECK(room_.begin != nullptr) << "out of memory";
    room_.end = room_.begin + room;
    at_ = room_.begin + written;
  }
  void Escaped(std::string_view text);
  void Int(int64_t integer);
  void Double(double real);
  void NewLine(size_t indent, size_t level);
  void Array(const Value& value, size_t indent, size_t level);
  void Object(const Value& value, size_t indent, size_t level);

  Memory room_;
  char* at_;
};

}  // namespace kp::api
