#include "reference/api/value.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <new>
#include <string>

#include "reference/api/name_hash.h"
#include "reference/api/name_order.h"
#include "reference/base/check.h"

namespace kp::api {
namespace {

using internal::key_nodes;
using internal::KeyNodes;
using internal::Node;

Node* NewNode(size_t count, size_t item_size) {
  return new (::operator new(sizeof(Node) + count * item_size)) Node{1, static_cast<uint32_t>(count)};
}

// With the size, the allocator need not look up the page of the node.
void FreeNode(Node* node, size_t item_size) {
  std::allocator<char>().deallocate(reinterpret_cast<char*>(node), sizeof(Node) + node->size * item_size);
}

Node* NewString(std::string_view text) {
  Node* node = NewNode(text.size(), 1);
  if (!text.empty()) std::memcpy(node->Content<char>(), text.data(), text.size());
  return node;
}

Node* NewEmptyNode() {
  Node* node = NewNode(0, 0);
  node->references = Node::kImmortal;
  return node;
}

template <typename Word>
bool SameWord(const char* a, const char* b) {
  Word x = 0;
  Word y = 0;
  std::memcpy(&x, a, sizeof x);
  std::memcpy(&y, b, sizeof y);
  return x == y;
}

// As memcmp, without a call: most names have at most 16 bytes.
bool SameBytes(const char* a, const char* b, size_t size) {
  if (size > 16) return SameWord<uint64_t>(a, b) && std::memcmp(a, b, size) == 0;
  if (size >= 8) return SameWord<uint64_t>(a, b) && SameWord<uint64_t>(a + size - 8, b + size - 8);
  if (size >= 4) return SameWord<uint32_t>(a, b) && SameWord<uint32_t>(a + size - 4, b + size - 4);
  for (size_t i = 0; i < size; ++i) {
    if (a[i] != b[i]) return false;
  }
  return true;
}

uint32_t FingerprintOf(std::string_view name) {
  if (name.empty()) return 0;
  const auto byte = [name](size_t at) -> uint32_t { return static_cast<unsigned char>(name[at]); };
  const uint32_t ends = static_cast<uint32_t>(name.size()) + (byte(0) << 8) + (byte(name.size() - 1) << 16);
  return ends * 0x9e3779b1U >> (32 - Key::kFingerprintBits);
}

// The numbers of the interned keys, with open addressing: every key of every parsed object is looked up here.
class KeyTable {
 public:
  // Returns 0 if `text` is not interned.
  uint32_t Find(std::string_view text) const {
    for (size_t i = Hash(text) & mask(); slots_[i] != 0; i = (i + 1) & mask()) {
      Node* const node = key_nodes.interned[slots_[i]];
      if (node->size == text.size() && SameBytes(node->Content<char>(), text.data(), text.size())) return slots_[i];
    }
    return 0;
  }
  // `text` is not in the table. A full table leaves it to be counted like other names.
  void Add(std::string_view text) {
    if (count_ + 1 == KeyNodes::kMostInterned) return;
    key_nodes.interned[++count_] = NewString(text);
    if (2 * count_ <= slots_.size()) return Place(count_);
    slots_.assign(2 * slots_.size(), 0);
    for (uint32_t number = 1; number <= count_; ++number) Place(number);
  }

 private:
  size_t mask() const { return slots_.size() - 1; }
  void Place(uint32_t number) {
    size_t i = Hash(key_nodes.interned[number]->text()) & mask();
    while (slots_[i] != 0) i = (i + 1) & mask();
    slots_[i] = static_cast<uint16_t>(number);
  }
  static size_t Hash(std::string_view text) { return NameHash(text) >> 40; }

  std::vector<uint16_t> slots_ = std::vector<uint16_t>(8192);
  uint32_t count_ = 0;
};

KeyTable& InternedKeys() {
  static auto* keys = new KeyTable();
  return *keys;
}

// Gives out the numbers of the other keys, and reuses those of keys that were freed.
class CountedKeys {
 public:
  // Shares the node of an equal key if that was recently asked for, as those of labels and of records are.
  uint32_t Take(std::string_view text) {
    uint32_t& recent = recent_[NameHash(text) >> (64 - kRecentBits)];
    if (Node* const node = key_nodes[recent]; node != nullptr && node->text() == text) {
      ++node->references;
      return recent;
    }
    recent = UnusedNumber();
    key_nodes[recent] = NewString(text);
    return recent;
  }
  void Free(uint32_t number) {
    FreeNode(std::exchange(key_nodes[number], nullptr), 1);
    unused_.push_back(number);
  }

 private:
  static constexpr int kRecentBits = 10;

  uint32_t UnusedNumber() {
    if (!unused_.empty()) {
      const uint32_t number = unused_.back();
      unused_.pop_back();
      return number;
    }
    const size_t number = KeyNodes::kMostInterned + nodes_.size();
    CHECK(number >> (32 - Key::kFingerprintBits) == 0) << "the objects in memory have too many different map keys";
    nodes_.push_back(nullptr);
    key_nodes.counted = nodes_.data();
    return static_cast<uint32_t>(number);
  }

  std::vector<Node*> nodes_;
  std::vector<uint32_t> unused_;
  std::array<uint32_t, size_t{1} << kRecentBits> recent_ = {};  // no key has the number 0
};

CountedKeys& OtherKeys() {
  static auto* keys = new CountedKeys();
  return *keys;
}

bool KeyLess(const Member& a, const Member& b) { return NamePrecedes(a.key.text(), b.key.text()); }

constexpr size_t kFewMembers = 24;

// Members are moved as bytes, which leaves their reference counts alone.
void SortByInsertion(Member* members, size_t count) {
  for (size_t i = 1; i < count; ++i) {
    size_t place = i;
    while (place > 0 && KeyLess(members[i], members[place - 1])) --place;
    if (place == i) continue;
    char held[sizeof(Member)];
    std::memcpy(held, static_cast<void*>(members + i), sizeof(Member));
    std::memmove(static_cast<void*>(members + place + 1), members + place, (i - place) * sizeof(Member));
    std::memcpy(static_cast<void*>(members + place), held, sizeof(Member));
  }
}

// Brings the members into order, of equal keys the last one. Returns how many are left.
size_t SortMembers(Member* members, size_t count) {
  // Mostly they come as we print them.
  const auto unordered = [](const Member& a, const Member& b) { return !KeyLess(a, b); };
  if (std::adjacent_find(members, members + count, unordered) == members + count) return count;
  if (count > kFewMembers) {
    std::stable_sort(members, members + count, KeyLess);
  } else {
    SortByInsertion(members, count);
  }
  size_t kept = 0;
  for (size_t i = 1; i < count; ++i) {
    if (!(members[kept].key == members[i].key)) ++kept;
    if (kept != i) members[kept] = std::move(members[i]);
  }
  return kept + 1;
}

}  // namespace

constinit KeyNodes internal::key_nodes;

Key::Key(std::string_view text) {
  const uint32_t interned = InternedKeys().Find(text);
  bits_ = (interned != 0 ? interned : OtherKeys().Take(text)) << kFingerprintBits | FingerprintOf(text);
}

void Key::Drop() {
  if (--node()->references == 0) OtherKeys().Free(number());
}

void InternKey(std::string_view text) {
  if (InternedKeys().Find(text) == 0) InternedKeys().Add(text);
}

Value::Value(std::string_view text) {
  if (text.size() <= kMaxInline) {
    tag_ = static_cast<unsigned char>(text.size());
    if (!text.empty()) std::memcpy(this->text(), text.data(), text.size());  // an empty view may be null
  } else {
    tag_ = kTagStringNode;
    u_.node = NewString(text);
  }
}

constinit const Value Value::kNull;

void Value::Destroy() {
  if (tag_ == kTagArray) std::destroy_n(u_.node->Content<Value>(), u_.node->size);
  if (tag_ == kTagObject) std::destroy_n(u_.node->Content<Member>(), u_.node->size);
  FreeNode(u_.node, tag_ == kTagObject ? sizeof(Member) : tag_ == kTagArray ? sizeof(Value) : 1);
}

Value Value::Array(std::vector<Value> items) { return TakeArray(items, 0); }

Value Value::TakeArray(std::vector<Value>& stack, size_t from) {
  if (stack.size() == from) return EmptyArray();
  const auto first = stack.begin() + static_cast<std::ptrdiff_t>(from);
  Node* node = NewNode(stack.size() - from, sizeof(Value));
  std::uninitialized_move(first, stack.end(), node->Content<Value>());
  stack.erase(first, stack.end());
  return OfNode(kTagArray, node);
}

Value Value::Object(std::vector<Member> members) { return TakeObject(members, 0); }

Value Value::TakeObject(std::vector<Member>& stack, size_t from) {
  if (stack.size() == from) return EmptyObject();
  const auto first = stack.begin() + static_cast<std::ptrdiff_t>(from);
  const size_t count = SortMembers(&*first, stack.size() - from);
  Node* node = NewNode(count, sizeof(Member));
  std::uninitialized_move(first, first + static_cast<std::ptrdiff_t>(count), node->Content<Member>());
  stack.erase(first, stack.end());
  return OfNode(kTagObject, node);
}

Value Value::EmptyObject() {
  static Node* const node = NewEmptyNode();
  return OfNode(kTagObject, node);
}

Value Value::EmptyArray() {
  static Node* const node = NewEmptyNode();
  return OfNode(kTagArray, node);
}

Value::Type Value::type() const {
  switch (tag_) {
    case kTagNull: return Type::kNull;
    case kTagBool: return Type::kBool;
    case kTagInt: return Type::kInt;
    case kTagDouble: return Type::kDouble;
    case kTagArray: return Type::kArray;
    case kTagObject: return Type::kObject;
    default: return Type::kString;
  }
}

int64_t Value::AsInt(int64_t otherwise) const {
  if (tag_ == kTagInt) return u_.integer;
  // Beyond these bounds the conversion is undefined.
  if (tag_ == kTagDouble && u_.real > -9.2e18 && u_.real < 9.2e18) return static_cast<int64_t>(u_.real);
  return otherwise;
}

double Value::AsDouble(double otherwise) const {
  if (tag_ == kTagDouble) return u_.real;
  if (tag_ == kTagInt) return static_cast<double>(u_.integer);
  return otherwise;
}

const Value* Value::Find(std::string_view key) const {
  if (tag_ != kTagObject) return nullptr;
  const Member* first = u_.node->Content<Member>();
  const Member* last = first + u_.node->size;
  // In a few members, comparing fingerprints finds the key sooner than comparing texts in order.
  if (u_.node->size <= kFewMembers) {
    const uint32_t fingerprint = FingerprintOf(key);
    for (const Member* at = first; at != last; ++at) {
      if (at->key.fingerprint() != fingerprint) continue;
      const std::string_view name = at->key.text();
      if (name.size() == key.size() && SameBytes(name.data(), key.data(), key.size())) return &at->value;
    }
    return nullptr;
  }
  const Member* at =
      std::lower_bound(first, last, key, [](const Member& m, std::string_view k) { return m.key.text() < k; });
  return at != last && at->key.text() == key ? &at->value : nullptr;
}

[[gnu::flatten]] const Value& Value::operator[](std::string_view key) const {
  const Value* found = Find(key);
  return found != nullptr ? *found : kNull;
}

const Value& Value::Get(const Key& key) const {
  if (size() > kFewMembers) return (*this)[key.text()];
  for (const Member& member : members()) {
    if (member.key == key) return member.value;
  }
  return kNull;
}

const Value& Value::operator[](size_t index) const {
  return tag_ == kTagArray && index < u_.node->size ? u_.node->Content<Value>()[index] : kNull;
}

const Value& Value::At(Path path) const {
  const Value* at = this;
  for (std::string_view key : path) at = &(*at)[key];
  return *at;
}

Value Value::With(std::string_view key, Value value) const {
  const View<Member> old = members();
  const Value* const known = Find(key);
  const bool replaces = known != nullptr;
  const Member* at = old.begin();
  while (at != old.end() && (replaces ? &at->value != known : NamePrecedes(at->key.text(), key))) ++at;
  if (replaces && at->value.tag_ < kTagStringNode && std::memcmp(&at->value, &value, sizeof(Value)) == 0) return *this;
  if (replaces && at->value.SameNode(value)) return *this;
  // In order already: straight into the new node.
  Node* node = NewNode(old.size() + (replaces ? 0 : 1), sizeof(Member));
  Member* to = std::uninitialized_copy(old.begin(), at, node->Content<Member>());
  new (to) Member{replaces ? at->key : Key(key), std::move(value)};
  std::uninitialized_copy(at + (replaces ? 1 : 0), old.end(), to + 1);
  return OfNode(kTagObject, node);
}

namespace {

Value WithFrom(const Value& base, const std::string_view* first, const std::string_view* last, Value value) {
  if (first == last) return value;
  return base.With(*first, WithFrom(base[*first], first + 1, last, std::move(value)));
}

Value WithoutFrom(const Value& base, const std::string_view* first, const std::string_view* last) {
  if (!base.Has(*first)) return base;
  if (first + 1 == last) return base.Without(*first);
  return base.With(*first, WithoutFrom(base[*first], first + 1, last));
}

}  // namespace

Value Value::With(Path path, Value value) const { return WithFrom(*this, path.begin(), path.end(), std::move(value)); }

Value Value::Without(std::string_view key) const {
  const Value* value = Find(key);
  if (value == nullptr) return *this;
  const View<Member> old = members();
  if (old.size() <= 1) return EmptyObject();
  Node* node = NewNode(old.size() - 1, sizeof(Member));
  const Member* gone = std::find_if(old.begin(), old.end(), [value](const Member& m) { return &m.value == value; });
  std::uninitialized_copy(gone + 1, old.end(), std::uninitialized_copy(old.begin(), gone, node->Content<Member>()));
  return OfNode(kTagObject, node);
}

Value Value::Without(Path path) const {
  CHECK(path.size() > 0);
  return WithoutFrom(*this, path.begin(), path.end());
}

Value Value::Append(Value item) const {
  const View<Value> old = items();
  Node* node = NewNode(old.size() + 1, sizeof(Value));
  new (std::uninitialized_copy(old.begin(), old.end(), node->Content<Value>())) Value(std::move(item));
  return OfNode(kTagArray, node);
}

Value Value::WithItem(size_t index, Value item) const {
  const View<Value> old = items();
  CHECK_LT(index, old.size());
  Node* node = NewNode(old.size(), sizeof(Value));
  std::uninitialized_copy(old.begin(), old.end(), node->Content<Value>());
  node->Content<Value>()[index] = std::move(item);
  return OfNode(kTagArray, node);
}

bool operator==(const Value& a, const Value& b) {
  if (a.tag_ != b.tag_) return false;
  if (a.tag_ <= Value::kMaxInline) return SameBytes(a.text(), b.text(), a.tag_);
  if (a.SameNode(b)) return true;
  switch (a.type()) {
    case Value::Type::kNull: return true;
    case Value::Type::kBool: return a.AsBool() == b.AsBool();
    case Value::Type::kInt: return a.AsInt() == b.AsInt();
    case Value::Type::kDouble: return a.AsDouble() == b.AsDouble();
    case Value::Type::kString: return a.AsString() == b.AsString();
    case Value::Type::kArray: return std::equal(a.items().begin(), a.items().end(), b.items().begin(), b.items().end());
    case Value::Type::kObject:
      return std::equal(a.members().begin(), a.members().end(), b.members().begin(), b.members().end(),
                        [](const Member& x, const Member& y) { return x.key == y.key && x.value == y.value; });
  }
  return false;
}

Value Obj(std::initializer_list<std::pair<std::string_view, Value>> members) {
  if (members.size() == 0) return Value::EmptyObject();
  Node* node = NewNode(members.size(), sizeof(Member));
  Member* const first = node->Content<Member>();
  Member* to = first;
  for (const auto& [key, value] : members) new (to++) Member{Key(key), value};
  const size_t distinct = SortMembers(first, members.size());
  Value object = Value::OfNode(Value::kTagObject, node);
  if (distinct < members.size()) return Value::Object({first, first + distinct});
  return object;
}

Value Arr(std::initializer_list<Value> items) { return Value::Array(std::vector<Value>(items)); }

}  // namespace kp::api
