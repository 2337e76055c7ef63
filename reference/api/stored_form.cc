#include "reference/api/stored_form.h"

#include <algorithm>

#include "reference/api/autoscaler_form.h"
#include "reference/api/custom_schema.h"
#include "reference/api/later_fields.h"
#include "reference/base/check.h"

namespace kp::api {
namespace {

enum class Direction { kToStored, kFromStored };

Value Reshaped(const Kind& kind, const Value& object, Direction direction) {
  if (kind.gvk.group != "autoscaling") return object;
  return direction == Direction::kToStored ? AutoscalerToV2(object) : AutoscalerToV1(object);
}

// Other fields, or the same ones by other names.
Value Converted(const Kind& kind, const Value& object, const GroupVersionKind& gvk, Direction direction) {
  Value result = Reshaped(kind, object, direction);
  for (const Field* field : kind.message->json_fields()) {
    if (field->stored_name.empty()) continue;
    bool to_stored = direction == Direction::kToStored;
    const std::string& from = to_stored ? field->name : field->stored_name;
    if (!object.Has(from)) continue;
    result = result.Without(from).With(to_stored ? field->stored_name : field->name, object[from]);
  }
  return result.With("apiVersion", gvk.group_version().ToString()).With("kind", gvk.kind);
}

// It may have been stored in another version, and under an earlier schema.
Value FromStoredCustom(const Kind& kind, const Value& stored) {
  const CustomMessage& custom = *CustomMessageOf(kind);
  const CustomSchema* as_stored = custom.schema.get();
  Value object = stored;
  if (custom.versions != nullptr) {
    object = custom.versions->In(kind, stored);
  } else if (custom.siblings.size() > 1) {
    const auto found = std::ranges::find(custom.siblings, stored["apiVersion"].AsString(), &Kind::api_version);
    if (found != custom.siblings.end()) as_stored = CustomSchemaOf(**found);
  }
  object = as_stored->WithDefaults(as_stored->PrunedStored(object.With("apiVersion", kind.api_version())));
  return as_stored == custom.schema.get() ? object : custom.schema->PrunedStored(object);
}

// Earlier releases have stored objects whose type a patch had changed.
Value WithOwnType(const Kind& kind, const Value& object) {
  const std::string_view version = object["apiVersion"].AsString();
  const std::string_view group = kind.gvk.group;
  const size_t before_version = group.empty() ? 0 : group.size() + 1;
  const bool is_own = version.size() == before_version + kind.gvk.version.size() && version.starts_with(group) &&
                      version.ends_with(kind.gvk.version) && (group.empty() || version[group.size()] == '/') &&
                      object["kind"].AsString() == kind.gvk.kind;
  return is_own ? object : object.With("kind", kind.gvk.kind).With("apiVersion", kind.api_version());
}

}  // namespace

const Kind& StoredKind(const Registry& registry, const Kind& kind) {
  if (!kind.stored_as) return kind;
  const Kind* stored = registry.FindKind(*kind.stored_as);
  CHECK(stored != nullptr) << kind.gvk.kind << " is stored as an unknown kind";
  return *stored;
}

Value ToStoredForm(const Kind& kind, const Value& object, const Value& old) {
  if (kind.today != nullptr) {
    const Message& message = *kind.today->message;
    // The server itself may have set some.
    const Value used = WithoutLaterFields(message, kind.release, object);
    return ToStoredForm(*kind.today, WithLaterFieldsOf(message, kind.release, used, FromStoredForm(*kind.today, old)));
  }
  return kind.stored_as ? Converted(kind, object, *kind.stored_as, Direction::kToStored) : object;
}

Value FromStoredForm(const Kind& kind, const Value& stored) {
  if (stored.is_null()) return stored;
  if (CustomSchemaOf(kind) != nullptr) return FromStoredCustom(kind, stored);
  if (kind.today != nullptr) {
    return WithoutLaterFields(*kind.today->message, kind.release, FromStoredForm(*kind.today, stored));
  }
  return kind.stored_as ? Converted(kind, stored, kind.gvk, Direction::kFromStored) : WithOwnType(kind, stored);
}

}  // namespace kp::api
