// Where a value stands in an object of a kind, and which parts it has to server-side apply: the schema says which
// lists have keys and which values belong together ("atomic").
//
// Source: sigs.k8s.io/structured-merge-diff, and the listType, listMapKey, mapType and structType markers of
// Kubernetes' types.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::apiserver {

struct Place {
  enum class Form : unsigned char { kWhole, kStruct, kMap, kList };
  Form form = Form::kWhole;
  const api::Message* message = nullptr;  // of a struct
  const api::Field* field = nullptr;      // of a list or map, and of its elements
  bool element = false;                   // an item of a list or an entry of a map, which is a field of its own

  static Place Root(const api::Message& message) { return {.form = Form::kStruct, .message = &message}; }
  static Place ElementOf(const api::Field& field);
  static Place Of(const api::Field& field);
  // Of a field, or of another member where a custom kind allows those.
  static std::optional<Place> OfMember(const api::Message& message, std::string_view name);
};

// `k:{"name":"c"}` of an item of a list that has keys, `v:"x"` of one of a set.
std::string ItemName(const api::Field& list, const api::Value& item);
// True when both have the same name.
bool IsSameItem(const api::Field& list, const api::Value& a, const api::Value& b);

struct Part {
  std::string name;  // as sets have it
  Place place;
  api::Value value;
};
// The fields of a struct that the schema knows, the entries of a map, the items of a list; none of what is whole.
std::vector<Part> PartsOf(const Place& place, const api::Value& value);

}  // namespace kp::apiserver
