#include "conformance/trials/field_use.h"

#include <algorithm>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// `around` ends the recursion in types that contain themselves.
void Declare(const std::string& name, const api::Field& field, std::vector<const api::Message*> around,
             OptionUse& use) {
  use[name] = false;
  for (const std::string& value : field.enum_values) {
    if (!value.empty()) use[name + "=" + value] = false;
  }
  const bool is_opaque = field.message == nullptr || field.shape == api::FieldShape::kMap;
  if (is_opaque || std::ranges::count(around, field.message) > 0) return;
  around.push_back(field.message);
  for (const api::Field* inner : field.message->json_fields()) Declare(name + "." + inner->name, *inner, around, use);
}

void Declare(const FieldRoot& root, OptionUse& use) {
  const client::Resource& resource = root.resource;
  const api::Kind* kind = api::BuiltinRegistry().FindResource({resource.group, resource.version}, resource.plural);
  CHECK(kind != nullptr) << resource.plural << " has no schema";
  const api::Message* message = kind->message;
  if (root.path.empty()) {
    for (const api::Field* field : message->json_fields()) {
      if (field->name != "metadata") Declare(resource.plural + " " + field->name, *field, {}, use);
    }
    return;
  }
  const api::Field* field = nullptr;
  for (const std::string_view part : Split(root.path, '.')) {
    field = message == nullptr ? nullptr : message->FindField(part);
    CHECK(field != nullptr) << resource.plural << " has no field " << root.path;
    message = field->message;
  }
  Declare(resource.plural + " " + root.path, *field, {}, use);
}

}  // namespace

FieldUse::FieldUse(std::vector<FieldRoot> roots) : roots_(std::move(roots)) {
  for (const FieldRoot& root : roots_) Declare(root, use_);
}

void FieldUse::Count(const Write& write) {
  const std::vector<std::string_view> parts = Split(write.target, '/');
  const auto root = std::ranges::find_if(roots_, [&](const FieldRoot& each) {
    return std::ranges::any_of(
        parts.rbegin(), parts.rbegin() + std::min<ptrdiff_t>(3, std::ssize(parts)),
        [&](std::string_view part) { return part.substr(0, part.find('?')) == each.resource.plural; });
  });
  if (root == roots_.end()) return;
  for (const api::Member& member : write.body.members()) {
    Mark(root->resource.plural + " " + std::string(member.key.text()), member.value);
  }
}

void FieldUse::Mark(const std::string& name, const api::Value& value) {
  if (value.is_null()) return;
  for (const std::string& option : {name, name + "=" + value.str()}) {
    if (const auto found = use_.find(option); found != use_.end()) found->second = true;
  }
  for (const api::Value& item : value.items()) Mark(name, item);
  for (const api::Member& member : value.members()) Mark(name + "." + std::string(member.key.text()), member.value);
}

}  // namespace kp::conformance
