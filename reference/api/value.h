// An API object, or any part of one: an immutable JSON value.
//
// Copying is a reference count. A change makes a new value that shares all it did not touch:
//
//   Value scaled = deployment.With({"spec", "replicas"}, 3);
//
// Objects keep their members sorted by key, so printing is canonical and equality is structural.
// Reference counts are plain, so only one thread at a time may use Values. Integers are kept apart from doubles
// (`3` and `3.0` differ); integers beyond int64 are doubles.
#pragma once

#include <cstdint>
#include <cstring>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/base/check.h"

namespace kp::api {

class Value;
struct Member;

namespace internal {

// One allocation: this header, then the characters of a string, the items of an array or the members of an object.
struct Node {
  // Of the shared empty nodes, which are not counted and never freed.
  static constexpr uint32_t kImmortal = 1U << 31;

  uint32_t references;
  uint32_t size;

  bool is_immortal() const { return (references & kImmortal) != 0; }
  void Add() {
    if (!is_immortal()) ++references;
  }
  // True when the node must be destroyed.
  bool Drop() { return !is_immortal() && --references == 0; }

  template <typename T>
  T* Content() {
    return reinterpret_cast<T*>(this + 1);
  }
  std::string_view text() { return {Content<char>(), size}; }
};

// The nodes of all keys, by their numbers. Interned keys have the numbers below kMostInterned.
struct KeyNodes {
  static constexpr uint32_t kMostInterned = 1 << 16;

  Node*& operator[](uint32_t number) {
    return number < kMostInterned ? interned[number] : counted[number - kMostInterned];
  }

  Node** counted = nullptr;
  Node* interned[kMostInterned] = {};
};
extern constinit KeyNodes key_nodes;

}  // namespace internal

// A member's name. Names that InternKey() has seen are shared process-wide; others (label and data
// keys) are counted and freed.
class Key {
 public:
  Key(std::string_view text);                             // NOLINT: implicit
  Key(const char* text) : Key(std::string_view(text)) {}  // NOLINT: implicit
  Key(const Key& other) : bits_(other.bits_) {
    if (is_counted()) ++node()->references;
  }
  Key(Key&& other) noexcept : bits_(std::exchange(other.bits_, 0)) {}
  Key& operator=(Key other) noexcept {
    std::swap(bits_, other.bits_);
    return *this;
  }
  ~Key() {
    if (is_counted()) Drop();
  }

  std::string_view text() const { return node()->text(); }
  // Both are the same node: a cheap "certainly equal".
  bool SameNode(const Key& other) const { return bits_ == other.bits_; }
  bool operator==(const Key& other) const {
    if (bits_ == other.bits_) return true;
    return fingerprint() == other.fingerprint() && (is_counted() || other.is_counted()) && text() == other.text();
  }
  // Equal names have equal fingerprints, and most others do not.
  uint32_t fingerprint() const { return bits_ & ((1U << kFingerprintBits) - 1); }
  static constexpr int kFingerprintBits = 6;

 private:
  uint32_t number() const { return bits_ >> kFingerprintBits; }
  bool is_counted() const { return number() >= internal::KeyNodes::kMostInterned; }
  internal::Node* node() const { return internal::key_nodes[number()]; }
  void Drop();

  // The number of the node, and the fingerprint. Searching, copying and destroying an object then need not read the
  // nodes of its keys, each of which could be a cache miss.
  uint32_t bits_;
};

// Makes `text` a name that all later Keys share. For schema field names; never freed.
void InternKey(std::string_view text);

// A list that can be iterated; valid while its Value (or a copy) lives.
template <typename T>
struct View {
  const T* first = nullptr;
  size_t count = 0;
  const T* begin() const { return first; }
  const T* end() const;
  size_t size() const { return count; }
  bool empty() const { return count == 0; }
  const T& operator[](size_t i) const;
};

using Path = std::initializer_list<std::string_view>;

class Value {
 public:
  enum class Type : unsigned char { kNull, kBool, kInt, kDouble, kString, kArray, kObject };

  constexpr Value() noexcept : tag_(kTagNull) {}
  Value(std::nullptr_t) noexcept : tag_(kTagNull) {}                                  // NOLINT: implicit
  Value(bool b) noexcept : tag_(kTagBool) { u_.integer = b ? 1 : 0; }                 // NOLINT: implicit
  Value(int i) noexcept : tag_(kTagInt) { u_.integer = i; }                           // NOLINT: implicit
  Value(int64_t i) noexcept : tag_(kTagInt) { u_.integer = i; }                       // NOLINT: implicit
  Value(size_t i) noexcept : tag_(kTagInt) { u_.integer = static_cast<int64_t>(i); }  // NOLINT: implicit
  Value(double d) noexcept : tag_(kTagDouble) { u_.real = d; }                        // NOLINT: implicit
  Value(std::string_view text);                                                       // NOLINT: implicit
  Value(const std::string& text) : Value(std::string_view(text)) {}                   // NOLINT: implicit
  Value(const char* text) : Value(std::string_view(text)) {}                          // NOLINT: implicit
  Value(const Value& other) noexcept {
    Take(other);
    if (tag_ >= kTagStringNode) u_.node->Add();
  }
  Value(Value&& other) noexcept {
    Take(other);
    other.tag_ = kTagNull;
  }
  // What this held is dropped last: `other` may lie inside it.
  Value& operator=(const Value& other) noexcept {
    Value copy(other);
    Swap(copy);
    return *this;
  }
  Value& operator=(Value&& other) noexcept {
    Value taken(std::move(other));
    Swap(taken);
    return *this;
  }
  ~Value() {
    if (tag_ >= kTagStringNode && u_.node->Drop()) Destroy();
  }

  // Strings of up to this many bytes need no allocation.
  static constexpr unsigned char kMaxInline = 11;

  static Value Array(std::vector<Value> items);
  // Members in any order; of equal keys the last one stays.
  static Value Object(std::vector<Member> members);
  // Of the last ones, from index `from` on, which leave the stack: parsers keep one for all levels.
  static Value TakeArray(std::vector<Value>& stack, size_t from);
  static Value TakeObject(std::vector<Member>& stack, size_t from);
  static Value EmptyObject();
  static Value EmptyArray();

  Type type() const;
  bool is_null() const { return tag_ == kTagNull; }
  bool is_bool() const { return tag_ == kTagBool; }
  bool is_int() const { return tag_ == kTagInt; }
  bool is_number() const { return tag_ == kTagInt || tag_ == kTagDouble; }
  bool is_string() const { return tag_ <= kMaxInline || tag_ == kTagStringNode; }
  bool is_array() const { return tag_ == kTagArray; }
  bool is_object() const { return tag_ == kTagObject; }
  // Null, or an object, array or string without content.
  bool empty() const { return tag_ == kTagNull || tag_ == 0 || (tag_ >= kTagStringNode && u_.node->size == 0); }

  // Reads that never fail: another type gives the default.
  bool AsBool(bool otherwise = false) const { return tag_ == kTagBool ? u_.integer != 0 : otherwise; }
  int64_t AsInt(int64_t otherwise = 0) const;
  double AsDouble(double otherwise = 0) const;
  std::string_view AsString(std::string_view otherwise = {}) const KP_BORROWED {
    if (tag_ <= kMaxInline) return {text(), tag_};
    return tag_ == kTagStringNode ? u_.node->text() : otherwise;
  }
  std::string str() const { return std::string(AsString()); }

  // Items of an array or members of an object; empty for all else.
  View<Value> items() const KP_BORROWED;
  View<Member> members() const KP_BORROWED;
  size_t size() const { return tag_ > kTagStringNode ? u_.node->size : 0; }

  // Null (a static one) when this is no object or has no such member.
  const Value& operator[](std::string_view key) const KP_BORROWED;
  // Inlined even where the compiler finds it too much: the length of a literal key is then known.
  [[gnu::always_inline]] const Value& operator[](const char* key) const KP_BORROWED {
    return (*this)[std::string_view(key, __builtin_strlen(key))];
  }
  const Value& Get(const Key& key) const KP_BORROWED;
  const Value& operator[](size_t index) const KP_BORROWED;
  const Value& operator[](int index) const KP_BORROWED { return (*this)[static_cast<size_t>(index)]; }
  bool Has(std::string_view key) const { return Find(key) != nullptr; }
  const Value& At(Path path) const KP_BORROWED;

  // Copies with one change. Objects on the way are made where missing (a null or other value on
  // the way is replaced).
  Value With(std::string_view key, Value value) const;
  Value With(Path path, Value value) const;
  Value Without(std::string_view key) const;
  Value Without(Path path) const;
  Value Append(Value item) const;                  // arrays; null counts as []
  Value WithItem(size_t index, Value item) const;  // replaces items()[index]

  friend Value Obj(std::initializer_list<std::pair<std::string_view, Value>> members);
  friend bool operator==(const Value& a, const Value& b);
  // True when both are the same node: a cheap "certainly equal".
  bool SameNode(const Value& other) const {
    return tag_ == other.tag_ && tag_ >= kTagStringNode && u_.node == other.u_.node;
  }
  // An object or array that something else refers to as well.
  bool IsShared() const { return tag_ > kTagStringNode && u_.node->references > 1; }
  // An object or array with content that many others have as well: it is worth keeping what was worked out about it.
  bool IsWidelyShared() const {
    return tag_ > kTagStringNode && u_.node->references > kWidely && !u_.node->is_immortal();
  }

 private:
  // A tag up to kMaxInline is the length of an inline string. Tags from kTagStringNode on hold a counted node.
  static constexpr unsigned char kTagNull = 32;
  static constexpr unsigned char kTagBool = 33;
  static constexpr unsigned char kTagInt = 34;
  static constexpr unsigned char kTagDouble = 35;
  static constexpr unsigned char kTagStringNode = 64;
  static constexpr unsigned char kTagArray = 65;
  static constexpr unsigned char kTagObject = 66;
  // More references than one object gets from those that handle it.
  static constexpr uint32_t kWidely = 32;

  static const Value kNull;

  static Value OfNode(unsigned char tag, internal::Node* node) {
    Value value;
    value.tag_ = tag;
    value.u_.node = node;
    return value;
  }
  // Its bytes, whatever they are.
  void Take(const Value& other) { std::memcpy(static_cast<void*>(this), &other, sizeof(Value)); }
  void Swap(Value& other) {
    char held[sizeof(Value)];
    std::memcpy(held, this, sizeof(Value));
    Take(other);
    std::memcpy(static_cast<void*>(&other), held, sizeof(Value));
  }
  void Destroy();
  const Value* Find(std::string_view key) const;

  // An inline string lies in the bytes before the tag, over `u_` and `rest_`.
  char* text() { return reinterpret_cast<char*>(this); }
  const char* text() const { return reinterpret_cast<const char*>(this); }

#ifdef KP_SANITIZED
  static constexpr size_t kAlignment = 8;  // LeakSanitizer finds only aligned pointers
#else
  static constexpr size_t kAlignment = 4;  // so that a Member takes 16 bytes
#endif
  union [[gnu::packed, gnu::aligned(kAlignment)]] {
    int64_t integer;
    double real;
    internal::Node* node;  // from kTagStringNode on
  }
  u_ = {};
  [[maybe_unused]] char rest_[kAlignment - 1] = {};
  unsigned char tag_;
};

struct Member {
  Key key;
  Value value;
};
static_assert(sizeof(Member) == 16 || alignof(Value) == 8);

template <typename T>
const T* View<T>::end() const {
  return first + count;
}
template <typename T>
const T& View<T>::operator[](size_t i) const {
  return first[i];
}

inline View<Value> Value::items() const {
  if (tag_ != kTagArray) return {};
  return {u_.node->Content<Value>(), u_.node->size};
}
inline View<Member> Value::members() const {
  if (tag_ != kTagObject) return {};
  return {u_.node->Content<Member>(), u_.node->size};
}

// Obj({{"kind", "Pod"}, {"metadata", Obj({{"name", "a"}})}}) and Arr({1, 2}).
Value Obj(std::initializer_list<std::pair<std::string_view, Value>> members);
Value Arr(std::initializer_list<Value> items);

}  // namespace kp::api
