#include "reference/apiserver/apply/typed_fields.h"

#include <algorithm>
#include <array>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/api/name_order.h"
#include "reference/api/recent_results.h"
#include "reference/api/same_value.h"
#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/typed_place.h"

namespace kp::apiserver {

using api::Field;
using api::Member;
using api::Message;
using api::Value;

namespace {

using Form = Place::Form;

// Lists up to this size are looked through for twins item by item.
constexpr size_t kShortList = 16;

// Where a custom kind names no type, only objects have parts.
bool IsWhole(const Place& place, const Value& value) {
  return place.form == Form::kWhole || (place.form == Form::kStruct && !value.is_object() && !value.is_null());
}

Value Owned(const Place& place, const Value& value) {
  if (IsWhole(place, value) || value.is_null()) return Value::EmptyObject();
  if (value.empty()) return place.form == Form::kList ? Value() : Value::EmptyObject();
  std::vector<Member> below;
  for (const Part& part : PartsOf(place, value)) below.push_back({api::Key(part.name), Owned(part.place, part.value)});
  return MakeNode(place.element, std::move(below));
}

// One side of a comparison: null where the field is not there, not even without a value.
using Side = const Value*;
const Value kNothing;

bool IsZero(const Value& value) {
  return value.empty() || (value.is_bool() && !value.AsBool()) || (value.is_int() && value.AsInt() == 0);
}

bool HasParts(const Place& place, Side side) {
  if (side == nullptr || IsWhole(place, *side)) return false;
  if (!side->empty()) return true;
  return place.form == Form::kStruct && !place.message->always_written_places().empty();
}

// Reads members in the order of their names, which both sides are sorted by.
class Members {
 public:
  explicit Members(Side side) : members_(side == nullptr ? api::View<Member>() : side->members()) {}

  Side Find(const api::Key& name) {
    for (; at_ < members_.size(); ++at_) {
      const Member& member = members_[at_];
      if (member.key == name) return &member.value;
      if (!api::NamePrecedes(member.key.text(), name.text())) return nullptr;
    }
    return nullptr;
  }

 private:
  api::View<Member> members_;
  size_t at_ = 0;
};

// The fields that one side has, in the order of its type. Those that Go always writes are there without a value.
class PresentFields {
 public:
  PresentFields(const Message& message, Side side) : message_(message) {
    if (side != nullptr) {
      members_ = {side->members().begin(), side->members().size()};
      written_ = message.always_written_places();
    }
    FindMember(0);
  }

  // Of the next field in json_fields(), or their number after the last one.
  size_t place() const { return written_.empty() ? member_place_ : std::min<size_t>(member_place_, written_[0]); }

  Side Take(size_t place) {
    const bool is_written = !written_.empty() && written_[0] == place;
    if (is_written) written_ = written_.subspan(1);
    if (member_place_ != place) return is_written ? &kNothing : nullptr;
    const Side value = &members_[0].value;
    members_ = members_.subspan(1);
    FindMember(place + 1);
    return value;
  }

 private:
  void FindMember(size_t from) {
    const size_t none = member_place_ = message_.json_fields().size();
    while (!members_.empty() && (member_place_ = message_.PlaceOf(members_[0].key, from)) == none)
      members_ = members_.subspan(1);
  }

  const Message& message_;
  std::span<const Member> members_;
  std::span<const uint32_t> written_;
  size_t member_place_ = 0;
};

// The fields of parts that are new: first of those that were not there, then of those that had no value.
using RecentFields = std::array<api::RecentResults<6>, 2>;

RecentFields& RecentlyAdded() {
  static auto& recent = *new RecentFields();
  return recent;
}

class Comparison {
 public:
  // `recent` is for types that are never freed; null: nothing is cached.
  explicit Comparison(RecentFields* recent) : recent_(recent) {}

  // What differs below one node. The pods of one Deployment share most parts, which are walked once.
  FieldChanges Of(const Place& place, Side old, Side now) const {
    const bool is_new = (old == nullptr || old->is_null()) && now != nullptr;
    const bool is_cached = is_new && recent_ != nullptr && api::RecentResults<>::IsWorthKeeping(*now);
    if (!is_cached || place.form == Form::kWhole) return Compared(place, old, now);
    auto& recent = (*recent_)[old == nullptr ? 0 : 1];
    const void* rule = place.form == Form::kStruct ? static_cast<const void*>(place.message) : place.field;
    if (const Value* known = recent.Find(rule, *now)) return {.written = *known, .removed = {}};
    FieldChanges changes = Compared(place, old, now);
    if (changes.removed.is_null()) recent.Keep(rule, *now, changes.written);
    return changes;
  }

 private:
  FieldChanges Compared(const Place& place, Side old, Side now) const {
    if (old == nullptr && now == nullptr) return {};
    if (old != nullptr && now != nullptr && (old->SameNode(*now) || *old == *now)) return {};
    const bool descends = place.form != Form::kWhole && (HasParts(place, old) || HasParts(place, now));
    if (!descends) {
      if (old == nullptr) return {.written = Value::EmptyObject(), .removed = {}};
      if (now == nullptr) return {.written = {}, .removed = Value::EmptyObject()};
      return {.written = IsZero(*old) && IsZero(*now) ? Value() : Value::EmptyObject(), .removed = {}};
    }
    Comparison below(recent_);
    switch (place.form) {
      case Form::kStruct: below.Structs(*place.message, old, now); break;
      case Form::kMap: below.Maps(*place.field, old, now); break;
      default: below.Lists(*place.field, old, now); break;
    }
    const bool is_retyped = old != nullptr && now != nullptr && IsWhole(place, *old) != IsWhole(place, *now);
    return {.written = MakeNode(old == nullptr || is_retyped, std::move(below.written_)),
            .removed = MakeNode(now == nullptr, std::move(below.removed_))};
  }

  void Add(std::string_view prefix, std::string_view name, FieldChanges changes) {
    if (changes.written.is_null() && changes.removed.is_null()) return;
    name_.assign(prefix).append(name);
    Add(api::Key(name_), std::move(changes));
  }

  void Add(const api::Key& key, FieldChanges changes) {
    if (!changes.written.is_null() && written_.empty()) written_.reserve(8);
    if (!changes.written.is_null()) written_.push_back({key, std::move(changes.written)});
    if (!changes.removed.is_null()) removed_.push_back({key, std::move(changes.removed)});
  }

  void Structs(const Message& message, Side old, Side now) {
    PresentFields before(message, old);
    PresentFields after(message, now);
    for (;;) {
      const size_t place = std::min(before.place(), after.place());
      if (place == message.json_fields().size()) break;
      const Side was = before.Take(place);
      const Side is = after.Take(place);
      if (was != nullptr && is != nullptr && api::SameValue(*was, *is)) continue;
      Add(message.ManagedKey(place), Of(Place::Of(*message.json_fields()[place]), was, is));
    }
    if (message.preserve_unknown) Others(message, old == nullptr ? kNothing : *old, now == nullptr ? kNothing : *now);
  }

  // The members that are no fields.
  void Others(const Message& message, const Value& old, const Value& now) {
    const auto compare = [&](std::string_view name, Side was, Side is) {
      if (message.FindField(name) != nullptr) return;
      if (const std::optional<Place> place = Place::OfMember(message, name)) Add("f:", name, Of(*place, was, is));
    };
    Members before(&old);
    for (const Member& member : now.members()) compare(member.key.text(), before.Find(member.key), &member.value);
    Members after(&now);
    for (const Member& member : old.members()) {
      if (after.Find(member.key) == nullptr) compare(member.key.text(), &member.value, nullptr);
    }
  }

  void Maps(const Field& field, Side old, Side now) {
    const Place place = Place::ElementOf(field);
    Members before(old);
    Members after(now);
    if (now != nullptr) {
      for (const Member& member : now->members()) {
        Add("f:", member.key.text(), Of(place, before.Find(member.key), &member.value));
      }
    }
    if (old == nullptr) return;
    for (const Member& member : old->members()) {
      if (after.Find(member.key) == nullptr) Add("f:", member.key.text(), Of(place, &member.value, nullptr));
    }
  }

  // Mostly both lists have the same items in the same order.
  static bool IsAligned(const Field& field, const Value& old, const Value& now) {
    if (old.size() != now.size() || now.size() > kShortList) return false;
    for (size_t i = 0; i < now.size(); ++i) {
      if (!IsSameItem(field, old[i], now[i])) return false;
      for (size_t k = 0; k < i; ++k) {
        if (IsSameItem(field, now[k], now[i])) return false;
      }
    }
    return true;
  }

  void Lists(const Field& field, Side old, Side now) {
    const Place place = Place::ElementOf(field);
    if (old != nullptr && now != nullptr && IsAligned(field, *old, *now)) {
      for (size_t i = 0; i < now->size(); ++i) {
        FieldChanges changes = Of(place, &(*old)[i], &(*now)[i]);
        if (!changes.written.is_null() || !changes.removed.is_null()) {
          Add("", ItemName(field, (*now)[i]), std::move(changes));
        }
      }
      return;
    }
    struct Twins {
      std::vector<Side> old, now;
    };
    std::map<std::string, Twins> items;
    const auto add = [&](Side side, std::vector<Side> Twins::*to) {
      if (side == nullptr) return;
      for (const Value& item : side->items()) (items[ItemName(field, item)].*to).push_back(&item);
    };
    add(old, &Twins::old);
    add(now, &Twins::now);
    for (const auto& [name, twins] : items) Add("", name, OfTwins(place, twins.old, twins.now));
  }

  // Items of one name, of which old objects may have several, are one field together.
  FieldChanges OfTwins(const Place& place, const std::vector<Side>& old, const std::vector<Side>& now) const {
    const auto first = [](const std::vector<Side>& items) { return items.empty() ? nullptr : items[0]; };
    if (old.size() < 2 && now.size() < 2) return Of(place, first(old), first(now));
    if (old.size() >= 2 && now.size() >= 2) {
      const bool same = std::ranges::equal(old, now, [](Side a, Side b) { return *a == *b; });
      return {.written = same ? Value() : Value::EmptyObject(), .removed = {}};
    }
    FieldChanges changes = old.size() >= 2 ? Of(place, nullptr, first(now)) : Of(place, first(old), nullptr);
    Value& whole = old.size() >= 2 ? changes.removed : changes.written;
    whole = Union(whole, Value::EmptyObject());
    return changes;
  }

  RecentFields* const recent_;
  std::vector<Member> written_;
  std::vector<Member> removed_;
  std::string name_;
};

}  // namespace

Value FieldsOf(const Message& type, const Value& configuration) {
  const Value all = Owned(Place::Root(type), configuration);
  return all.empty() ? Value() : all;
}

FieldChanges CompareFields(const Message& type, const Value& old, const Value& now) {
  return Comparison(type.built_in ? &RecentlyAdded() : nullptr).Of(Place::Root(type), &old, &now);
}

}  // namespace kp::apiserver
