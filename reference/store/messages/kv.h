// What the store keeps: versions of keys, and the events that made them.
#pragma once

#include <cstdint>
#include <cstring>
#include <new>
#include <string>
#include <string_view>
#include <utility>

#include "reference/base/check.h"

namespace kp::store {

// Counts the store's mutating requests, from 1 (the empty store). Signed as on the wire, where 0 asks
// for the latest.
using Revision = int64_t;
using LeaseId = int64_t;  // 0: none

class KeyValuePtr;

// The position of a value in the store's files: the number of a file in the upper half, and an offset in the lower one.
using ValuePlace = uint64_t;
inline constexpr ValuePlace kNoPlace = 0;

// One version of a key. Shared by the index, the event log and every reply, never changed. A store may hold a great
// many, so consecutive versions share what rarely changes, and the value can move to a file.
class KeyValue {
 public:
  template <typename Text>
  struct BasicFields {
    Text key;
    Text value;
    Revision create_revision = 0;
    Revision mod_revision = 0;
    int64_t version = 0;  // 1 after creation; 0 marks a tombstone, which holds the key and mod_revision only
    LeaseId lease = 0;
    uint32_t sub = 0;  // place among the changes of its revision; not on the wire

    bool operator==(const BasicFields&) const = default;
  };
  using Fields = BasicFields<std::string>;
  using View = BasicFields<std::string_view>;
  static KeyValuePtr Make(const Fields& fields);
  // `sibling` is another version of the same key, or null.
  static KeyValuePtr Make(const View& fields, const KeyValue* sibling);
  KeyValue(const KeyValue&) = delete;
  KeyValue& operator=(const KeyValue&) = delete;

  std::string_view key() const { return {reinterpret_cast<const char*>(common_ + 1), common_->size}; }
  std::string_view value() const {
    CHECK(!aside_) << "the value of " << key() << " at " << mod_revision << " is kept elsewhere";
    return {value_ == nullptr ? nullptr : value_ + sizeof(ValuePlace), value_size_};
  }
  size_t value_size() const { return value_size_; }
  Fields fields() const {
    return {std::string(key()), std::string(value()), create_revision(), mod_revision, version, lease(), sub};
  }
  bool tombstone() const { return version == 0; }
  Revision create_revision() const { return tombstone() ? 0 : common_->create_revision; }
  LeaseId lease() const { return tombstone() ? 0 : common_->lease; }

  const Revision mod_revision;
  const int64_t version;
  const uint32_t sub;

  // The store may keep a value only in a file. Only Mvcc ever holds such versions.
  bool aside() const { return aside_ != 0; }
  uint32_t checksum() const { return checksum_; }  // of a value that is aside
  // The next three require a value that is not empty. One that is in memory may have a place in the log.
  ValuePlace place() const {
    if (aside_) return place_;
    ValuePlace place;
    std::memcpy(&place, value_, sizeof place);
    return place;
  }
  void NoteLogPlace(ValuePlace place) const { std::memcpy(value_, &place, sizeof place); }
  void PutAside(ValuePlace place, uint32_t checksum) const {
    if (!aside_) delete[] value_;
    place_ = place;
    checksum_ = checksum;
    aside_ = 1;
  }
  uint32_t holders() const { return holders_; }

 private:
  friend class KeyValuePtr;
  struct Common {  // the bytes of the key follow
    Revision create_revision;
    LeaseId lease;
    uint32_t holders;
    uint32_t size;
  };
  static Common* CommonFor(const View& fields, const KeyValue* sibling) {
    if (sibling != nullptr && fields.version == 0) return sibling->common_;
    if (sibling != nullptr && sibling->common_->create_revision == fields.create_revision &&
        sibling->common_->lease == fields.lease) {
      return sibling->common_;
    }
    const auto size = static_cast<uint32_t>(fields.key.size());
    Common* common = new (::operator new(sizeof(Common) + size)) Common{fields.create_revision, fields.lease, 0, size};
    fields.key.copy(reinterpret_cast<char*>(common + 1), size);
    return common;
  }
  KeyValue(const View& fields, Common* common)
      : mod_revision(fields.mod_revision),
        version(fields.version),
        sub(fields.sub),
        value_size_(static_cast<uint32_t>(fields.value.size())),
        common_(common),
        value_(fields.value.empty() ? nullptr : new char[sizeof(ValuePlace) + fields.value.size()]) {
    ++common_->holders;
    if (value_ == nullptr) return;
    NoteLogPlace(kNoPlace);
    std::memcpy(value_ + sizeof(ValuePlace), fields.value.data(), value_size_);
  }
  ~KeyValue() {
    if (!aside_) delete[] value_;
    if (--common_->holders == 0) ::operator delete(common_);
  }

  const uint32_t value_size_;
  mutable uint32_t checksum_ = 0;
  mutable uint32_t holders_ : 31 = 0;
  mutable uint32_t aside_ : 1 = 0;
  Common* const common_;
  union {
    mutable char* value_;       // its place in the log, followed by its bytes
    mutable ValuePlace place_;  // when it is aside
  };
};

// Shares a KeyValue, on one thread.
class KeyValuePtr {
 public:
  KeyValuePtr() = default;
  KeyValuePtr(std::nullptr_t) {}  // NOLINT: implicit, as of any pointer
  explicit KeyValuePtr(const KeyValue* kv) : kv_(kv) {
    if (kv_ != nullptr) ++kv_->holders_;
  }
  KeyValuePtr(const KeyValuePtr& other) : KeyValuePtr(other.kv_) {}
  KeyValuePtr(KeyValuePtr&& other) noexcept : kv_(std::exchange(other.kv_, nullptr)) {}
  KeyValuePtr& operator=(KeyValuePtr other) noexcept {
    std::swap(kv_, other.kv_);
    return *this;
  }
  ~KeyValuePtr() {
    if (kv_ != nullptr && --kv_->holders_ == 0) delete kv_;
  }

  const KeyValue* get() const { return kv_; }
  const KeyValue& operator*() const { return *kv_; }
  const KeyValue* operator->() const { return kv_; }
  explicit operator bool() const { return kv_ != nullptr; }
  bool operator==(const KeyValuePtr&) const = default;
  bool operator==(std::nullptr_t) const { return kv_ == nullptr; }

 private:
  const KeyValue* kv_ = nullptr;
};

inline KeyValuePtr KeyValue::Make(const View& fields, const KeyValue* sibling) {
  CHECK(fields.key.size() <= UINT32_MAX && fields.value.size() <= UINT32_MAX);
  return KeyValuePtr(new KeyValue(fields, CommonFor(fields, sibling)));
}

inline KeyValuePtr KeyValue::Make(const Fields& fields) {
  const auto& [key, value, create_revision, mod_revision, version, lease, sub] = fields;
  return Make({key, value, create_revision, mod_revision, version, lease, sub}, nullptr);
}

struct Event {
  KeyValuePtr kv;
  KeyValuePtr previous;  // null: created by this event, or compacted away

  bool is_delete() const { return kv->tombstone(); }
  Revision revision() const { return kv->mod_revision; }
};

}  // namespace kp::store
