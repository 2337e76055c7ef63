// Changes of one field of a custom resource, to values at the boundaries of its CRD's schema.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "properties/requests/fields/field_changes.h"
#include "reference/api/value.h"

namespace kp::chaos::operators {

struct BoundaryChange {
  std::string field;  // "spec.tls.secretName"
  std::string text;   // "spec.tls.secretName: 63 characters"; no two changes of an object have the same
  // If the parent of the field is missing, this sets the outermost missing field, along with the required ones in it.
  requests::FieldChange edit;
  bool was_unset = false;
  bool is_empty = false;         // the new value is an empty list, map, object or string
  bool is_like_default = false;  // it is an empty list, map or string for an unset field
  bool is_embedded = false;      // the field lies inside a type of Kubernetes, such as a pod template
  // The value turns a feature on or off, is typical, or comes from another sample.
  bool is_promising = false;
  bool is_typical = false;
  bool is_like_kubernetes = false;  // the typical value is that of a field of Kubernetes
  api::Value context = {};          // the specification to which the edit applies, if that is not the object's own
  // For a setting of pods, the beginning that its field shares with the other settings of the same pods: "spec.proxy.".
  std::string pod_group = {};
};

// `schema` is the openAPIV3Schema of the object's version. The metadata and the status stay. Some changes are invalid,
// because patterns and validation rules are not evaluated. No number is large unless the schema names it, since it
// may be a number of pods.
std::vector<BoundaryChange> BoundaryChangesOf(const api::Value& object, const api::Value& schema);

// The changes that give `object` the parts of the specification that another sample has.
std::vector<BoundaryChange> ChangesToward(const api::Value& object, const api::Value& other, const std::string& name);

// The schema without the limits of the field that a change names, so that it generates that change even if a later
// release of the CRD forbids it. `text` is that of a BoundaryChange.
api::Value SchemaAllowing(const api::Value& schema, std::string_view text);

// Whether `field` is `ancestor` or lies below it.
bool IsAtOrBelow(std::string_view field, std::string_view ancestor);

}  // namespace kp::chaos::operators
