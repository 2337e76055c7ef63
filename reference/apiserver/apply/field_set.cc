#include "reference/apiserver/apply/field_set.h"

#include <algorithm>
#include <array>

#include "reference/api/codecs/json.h"
#include "reference/api/deduplicate.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Member;
using api::Value;

namespace {

constexpr std::string_view kSelf = ".";

using Operation = Value (*)(const Value& a, const Value& b);

// What `operation` makes of each node below `a`.
std::vector<Member> Below(const Value& a, const Value& b, Operation operation) {
  std::vector<Member> below;
  below.reserve(a.size() + 2);
  for (const Member& member : a.members()) {
    if (member.key.text() == kSelf) continue;
    below.push_back({member.key, operation(member.value, b.Get(member.key))});
  }
  return below;
}

// Equal sets share their nodes, and the same few meet again in the writes to similar objects.
template <typename Compute>
Value Remembered(const Value& a, const Value& b, const Compute& compute) {
  struct Entry {
    Value a, b, result;
  };
  static auto& recent = *new std::array<Entry, 256>();
  const auto address = [](const Value& set) { return reinterpret_cast<uintptr_t>(set.members().first); };
  Entry& entry = recent[((address(a) ^ (address(b) << 7)) * 0x9e3779b97f4a7c15ULL) >> 56];
  if (!entry.a.SameNode(a) || !entry.b.SameNode(b)) entry = {a, b, compute()};
  return entry.result;
}

// Numbers by their size, then texts, then booleans; of the keys of two items the first that differ.
// Source: sigs.k8s.io/structured-merge-diff, value.Compare.
bool ValuePrecedes(const Value& a, const Value& b) {
  const auto rank = [](const Value& value) { return value.is_number() ? 0 : value.is_string() ? 1 : 2; };
  if (a.is_number() && b.is_number()) return a.AsDouble() < b.AsDouble();
  if (a.is_string() && b.is_string()) return a.AsString() < b.AsString();
  if (!a.is_object() || !b.is_object()) return rank(a) < rank(b);
  return std::ranges::lexicographical_compare(a.members(), b.members(), [](const Member& x, const Member& y) {
    if (x.key.text() != y.key.text()) return x.key.text() < y.key.text();
    return ValuePrecedes(x.value, y.value);
  });
}

// Fields, then items by their keys, then those of sets.
bool NamePrecedes(std::string_view a, std::string_view b) {
  if (a.starts_with("f:") || a.size() < 2 || b.size() < 2 || a.substr(0, 2) != b.substr(0, 2)) return a < b;
  const Result<Value> first = api::ParseJson(a.substr(2));
  const Result<Value> second = api::ParseJson(b.substr(2));
  return first.ok() && second.ok() ? ValuePrecedes(*first, *second) : a < b;
}

// What the set has of one level comes before all that is deeper.
void AddPaths(const Value& node, const std::string& path, std::vector<std::string>& paths) {
  std::vector<const Member*> members;
  for (const Member& member : node.members()) {
    if (member.key.text() != kSelf) members.push_back(&member);
  }
  std::ranges::sort(members, NamePrecedes, [](const Member* member) { return member->key.text(); });
  for (const Member* member : members) {
    if (Contains(member->value)) paths.push_back(path + StepOf(member->key.text()));
  }
  for (const Member* member : members) AddPaths(member->value, path + StepOf(member->key.text()), paths);
}

}  // namespace

bool Contains(const Value& node) { return node.is_object() && (node.empty() || node.Has(kSelf)); }

Value MakeNode(bool contained, std::vector<Member> below) {
  std::erase_if(below, [](const Member& member) { return member.value.is_null(); });
  if (below.empty()) return contained ? Value::EmptyObject() : Value();
  if (contained) below.insert(below.begin(), {kSelf, Value::EmptyObject()});
  return api::Deduplicate(Value::Object(std::move(below)));
}

Value Union(const Value& a, const Value& b) {
  if (a.is_null()) return b;
  if (b.is_null()) return a;
  return Remembered(a, b, [&] {
    std::vector<Member> below = Below(a, b, Union);
    for (const Member& member : b.members()) {
      if (member.key.text() != kSelf && !a.Has(member.key.text())) below.push_back(member);
    }
    return MakeNode(Contains(a) || Contains(b), std::move(below));
  });
}

Value Difference(const Value& a, const Value& b) {
  if (a.is_null() || b.is_null()) return a;
  return Remembered(a, b, [&] { return MakeNode(Contains(a) && !Contains(b), Below(a, b, Difference)); });
}

Value Intersection(const Value& a, const Value& b) {
  if (a.is_null() || b.is_null()) return {};
  return MakeNode(Contains(a) && Contains(b), Below(a, b, Intersection));
}

std::string StepOf(std::string_view name) {
  if (name.size() < 2) return "." + std::string(name);  // a client's own invention
  const std::string_view text = name.substr(2);
  if (name.starts_with("f:")) return "." + std::string(text);
  if (name.starts_with("v:")) return "[=" + std::string(text) + "]";
  std::vector<std::string> keys;
  const Result<Value> parsed = api::ParseJson(text);
  if (!parsed.ok()) return "[" + std::string(text) + "]";
  for (const Member& key : parsed->members()) keys.push_back(std::string(key.key.text()) + "=" + ToJson(key.value));
  return "[" + Join(keys, ",") + "]";
}

std::vector<std::string> PathsOf(const Value& set) {
  std::vector<std::string> paths;
  AddPaths(set, "", paths);
  return paths;
}

}  // namespace kp::apiserver
