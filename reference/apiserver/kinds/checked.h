// A part of an object whose rules are checked: its value, where it stands, and the list that complaints go to.
//
//   for (const Checked& port : container["ports"]) {
//     if (port["hostPort"].number() < 0) port["hostPort"].Invalid("must not be negative");
//   }
//
// The object must outlive it, and so must names and keys. Its path becomes text only in a complaint.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/field_cause.h"
#include "reference/api/names.h"
#include "reference/api/value.h"

namespace kp::apiserver {

class Checked {
 public:
  class Iterator;

  // `path` is where `value` stands: "spec.template.spec".
  Checked(const api::Value& value, std::string_view path, api::FieldCauses& causes);

  const api::Value& value() const { return *value_; }
  bool is_set() const { return !value_->is_null(); }
  bool empty() const { return value_->empty(); }
  size_t size() const { return value_->size(); }
  std::string_view text() const { return value_->AsString(); }
  int64_t number(int64_t otherwise = 0) const { return value_->AsInt(otherwise); }
  bool flag(bool otherwise = false) const { return value_->AsBool(otherwise); }

  Checked operator[](std::string_view field) const { return Step(Kind::kField, field, (*value_)[field]); }
  // Inlined, so that the length of a literal is known.
  [[gnu::always_inline]] Checked operator[](const char* field) const {
    return (*this)[std::string_view(field, __builtin_strlen(field))];
  }
  // Of a list, and of a map.
  Checked Item(size_t index) const;
  Checked Entry(std::string_view key) const { return Step(Kind::kKey, key, (*value_)[key]); }
  Iterator begin() const;
  Iterator end() const;
  // The same place with another value: for rules that upstream reports elsewhere than where they are broken.
  Checked Holding(const api::Value& value) const;

  std::string path() const;
  void Required(std::string_view detail = {}) const;
  void Invalid(std::string_view detail) const;
  void Invalid(const api::NameErrors& details) const;  // a complaint each
  void InvalidAsWhole(std::string_view detail) const;  // does not quote the value
  void Forbidden(std::string_view detail) const;
  void Duplicate() const;
  void NotFound() const;
  void NotSupported(const std::vector<std::string>& supported) const;
  void TooLong(int64_t max_bytes) const;
  void TooMany(int64_t max) const;

 private:
  enum class Kind : unsigned char { kField, kIndex, kKey };
  struct Node {
    const char* text;
    uint32_t size;  // or the index
    Kind kind;
  };
  // A value of a pod's affinity is 12 steps below the root of a workload.
  static constexpr size_t kMaxDepth = 16;

  Checked(const Checked& parent, const Node& step, const api::Value& value);
  Checked Step(Kind kind, std::string_view text, const api::Value& value) const {
    return {*this, {text.data(), static_cast<uint32_t>(text.size()), kind}, value};
  }

  const api::Value* value_;
  api::FieldCauses* causes_;
  size_t depth_ = 0;
  std::array<Node, kMaxDepth> nodes_;  // set up to depth_
};

class Checked::Iterator {
 public:
  Iterator(const Checked& list, size_t index) : list_(&list), index_(index) {}
  Checked operator*() const { return list_->Item(index_); }
  Iterator& operator++() {
    ++index_;
    return *this;
  }
  bool operator!=(const Iterator& other) const { return index_ != other.index_; }

 private:
  const Checked* list_;
  size_t index_;
};

inline Checked::Iterator Checked::begin() const { return {*this, 0}; }
inline Checked::Iterator Checked::end() const { return {*this, value_->items().size()}; }

}  // namespace kp::apiserver
