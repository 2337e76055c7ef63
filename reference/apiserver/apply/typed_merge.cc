#include "reference/apiserver/apply/typed_merge.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/typed_place.h"

namespace kp::apiserver {

using api::Member;
using api::Message;
using api::Value;

namespace {

Value Merge(const Place& place, const Value& live, const Value& wanted);

// In the order of `wanted`; items that only `live` has stay behind the one that they followed.
Value MergeLists(const Place& place, const Value& live, const Value& wanted) {
  const std::vector<Part> held = PartsOf(place, live);
  const std::vector<Part> asked = PartsOf(place, wanted);
  std::map<std::string_view, size_t> places;  // in `asked`
  for (size_t i = 0; i < asked.size(); ++i) places.emplace(asked[i].name, i);
  std::map<std::string_view, const Value*> known;
  for (const Part& part : held) known.emplace(part.name, &part.value);
  std::vector<Value> items;
  size_t next = 0;
  const auto take_until = [&](size_t end) {
    for (; next < end; ++next) {
      const auto found = known.find(asked[next].name);
      items.push_back(Merge(asked[next].place, found == known.end() ? Value() : *found->second, asked[next].value));
    }
  };
  for (const Part& part : held) {
    const auto found = places.find(part.name);
    if (found == places.end()) {
      items.push_back(part.value);
    } else {
      take_until(found->second + 1);
    }
  }
  take_until(asked.size());
  return Value::Array(std::move(items));
}

Value Merge(const Place& place, const Value& live, const Value& wanted) {
  if (place.form == Place::Form::kWhole || live.is_null() || live.type() != wanted.type()) return wanted;
  if (place.form == Place::Form::kList) return MergeLists(place, live, wanted);
  if (!wanted.is_object()) return wanted;
  Value merged = live;
  for (const Member& member : wanted.members()) {
    const std::string_view name = member.key.text();
    const Place at = place.form == Place::Form::kMap ? Place::ElementOf(*place.field)
                                                     : Place::OfMember(*place.message, name).value_or(Place());
    merged = merged.With(name, Merge(at, live[name], member.value));
  }
  return merged;
}

Value Remove(const Place& place, const Value& value, const Value& given_up, const Value& owned) {
  if (given_up.is_null()) return value;
  Value left = value;
  std::vector<Value> items;
  for (const Part& part : PartsOf(place, value)) {
    const Value& gone = given_up[part.name];
    const Value& kept = owned[part.name];
    // A named field is there for all that is below it, an item or entry for itself.
    const bool removes = part.place.element ? Contains(gone) && !Contains(kept) : !gone.is_null() && kept.is_null();
    Value rest = removes ? Value() : Remove(part.place, part.value, gone, kept);
    if (place.form == Place::Form::kList) {
      if (!removes) items.push_back(std::move(rest));
    } else if (const std::string name = part.name.substr(2); removes) {
      left = left.Without(name);
    } else {
      left = left.With(name, std::move(rest));
    }
  }
  return place.form == Place::Form::kList ? Value::Array(std::move(items)) : left;
}

}  // namespace

Value MergeConfiguration(const Message& type, const Value& object, const Value& configuration) {
  return Merge(Place::Root(type), object, configuration);
}

Value RemoveFields(const Message& type, const Value& object, const Value& given_up, const Value& owned) {
  return Remove(Place::Root(type), object, given_up, owned);
}

}  // namespace kp::apiserver
