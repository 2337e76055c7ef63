#include "reference/api/schema.h"

#include <algorithm>

#include "reference/api/name_hash.h"
#include "reference/api/name_order.h"
#include "reference/api/schema_parser.h"
#include "reference/base/check.h"

namespace kp::api {
namespace {

constexpr std::string_view kMetaPrefix = "io.k8s.apimachinery.pkg.apis.meta.v1";
constexpr std::string_view kCorePrefix = "io.k8s.api.core.v1";
constexpr std::string_view kApiPrefix = "io.k8s.api";

using IndexedKind = std::pair<uint64_t, const Kind*>;

auto Candidates(const std::vector<IndexedKind>& index, std::string_view name) {
  return std::ranges::equal_range(index, NameHash(name), {}, &IndexedKind::first);
}

bool ByName(const Field* a, const Field* b) { return a->name < b->name; }

// JSON of a Go value that nobody set.
std::string ZeroJson(const Field& field) {
  if (field.pointer || field.shape != FieldShape::kSingle) return "null";
  switch (field.type) {
    case FieldType::kString: return "\"\"";
    case FieldType::kBool: return "false";
    case FieldType::kInt32:
    case FieldType::kInt64:
    case FieldType::kDouble:
    case FieldType::kIntOrString: return "0";
    case FieldType::kQuantity: return "\"0\"";
    case FieldType::kDuration: return "\"0s\"";
    case FieldType::kMessage: break;
    default: return "null";
  }
  if (field.message->list_wrapper) return "null";
  std::string json;
  for (const Message::Written& written : field.message->written()) {
    if (!written.absent.empty()) json += (json.empty() ? "" : ",") + written.absent;
  }
  return "{" + json + "}";
}

}  // namespace

GroupVersion GroupVersion::Parse(std::string_view api_version) {
  size_t slash = api_version.find('/');
  if (slash == std::string_view::npos) return {"", std::string(api_version)};
  return {std::string(api_version.substr(0, slash)), std::string(api_version.substr(slash + 1))};
}

GroupVersionKind GroupVersionKind::Of(const Value& object) {
  GroupVersion group_version = GroupVersion::Parse(object["apiVersion"].AsString());
  return {std::move(group_version.group), std::move(group_version.version), object["kind"].str()};
}

const Field* Message::FindField(std::string_view json_name) const {
  const auto at = std::ranges::lower_bound(json_keys_, json_name, NamePrecedes, &Key::text);
  return at != json_keys_.end() && at->text() == json_name ? json_fields_[static_cast<size_t>(at - json_keys_.begin())]
                                                           : nullptr;
}

const Key& Message::ManagedKey(size_t place) const {
  if (managed_keys_.empty()) {
    for (const Field* field : json_fields_) managed_keys_.emplace_back("f:" + field->name);
  }
  return managed_keys_[place];
}

size_t Message::PlaceOf(const Key& key, size_t from) const {
  // Nearly always it is there, and both names are one node.
  for (size_t i = from; i < json_keys_.size(); ++i) {
    if (json_keys_[i].SameNode(key)) return i;
  }
  const auto found = std::find(json_keys_.begin() + static_cast<std::ptrdiff_t>(from), json_keys_.end(), key);
  return static_cast<size_t>(found - json_keys_.begin());
}

const Field* Message::FindNumber(int number) const {
  auto at = std::lower_bound(by_number_.begin(), by_number_.end(), number,
                             [](const Field* field, int wanted) { return field->number < wanted; });
  return at != by_number_.end() && (*at)->number == number ? *at : nullptr;
}

void Message::Link() {
  if (state_ != State::kUnlinked) return;
  state_ = State::kLinking;
  bool has_defaults = false;
  int newest = 0;
  for (const Field& field : fields) {
    by_number_.push_back(&field);
    if (field.message != nullptr) const_cast<Message*>(field.message)->Link();
    has_defaults = has_defaults || field.default_value || (field.message != nullptr && field.message->has_defaults_);
    newest = std::max({newest, field.since, field.on, field.message == nullptr ? 0 : field.message->newest_});
    if (!field.inlined) {
      json_fields_.push_back(&field);
      continue;
    }
    json_fields_.insert(json_fields_.end(), field.message->json_fields_.begin(), field.message->json_fields_.end());
  }
  std::sort(json_fields_.begin(), json_fields_.end(), ByName);
  for (const Field* field : json_fields_) json_keys_.emplace_back(field->name);
  std::sort(by_number_.begin(), by_number_.end(), [](const Field* a, const Field* b) { return a->number < b->number; });
  for (const Field* field : json_fields_) {
    // What contains itself is not known whole yet.
    const bool below =
        field->message != nullptr && (field->message->state_ == State::kLinking || !field->message->written_.empty());
    if (!field->always_written && !below) continue;
    written_.push_back(
        {field, Key(field->name), field->always_written ? "\"" + field->name + "\":" + ZeroJson(*field) : ""});
  }
  for (uint32_t place = 0; place < json_fields_.size(); ++place) {
    const Field& field = *json_fields_[place];
    if (field.default_value || (field.message != nullptr && field.message->has_defaults_))
      defaulted_places_.push_back(place);
    if (field.always_written) always_written_places_.push_back(place);
    if (field.required) required_places_.push_back(place);
  }
  has_defaults_ = has_defaults;
  newest_ = newest;
  state_ = State::kLinked;
}

bool Kind::HasVerb(std::string_view verb) const { return std::find(verbs.begin(), verbs.end(), verb) != verbs.end(); }

const Subresource* Kind::FindSubresource(std::string_view name) const {
  for (const Subresource& subresource : subresources) {
    if (subresource.name == name) return &subresource;
  }
  return nullptr;
}

const Kind* Registry::FindKind(const GroupVersionKind& gvk) const { return FindKind(gvk.group, gvk.version, gvk.kind); }

const Kind* Registry::FindKind(std::string_view group, std::string_view version, std::string_view kind) const {
  for (const auto& [hash, found] : Candidates(by_name_, kind)) {
    if (found->gvk.kind == kind && found->gvk.group == group && found->gvk.version == version) return found;
  }
  return nullptr;
}

const Kind* Registry::KindOf(const Value& object) const {
  const GroupVersion parsed = GroupVersion::Parse(object["apiVersion"].AsString());
  return FindKind(parsed.group, parsed.version, object["kind"].AsString());
}

const Kind* Registry::FindResource(const GroupVersion& group_version, std::string_view plural) const {
  for (const auto& [hash, kind] : Candidates(by_plural_, plural)) {
    const bool is_there = kind->gvk.group == group_version.group && kind->gvk.version == group_version.version;
    if (kind->served && kind->plural == plural && is_there) return kind;
  }
  return nullptr;
}

const Kind* Registry::FindByName(std::string_view name) const {
  for (const Kind* kind : sorted_kinds_) {
    if (!kind->served) continue;
    const auto& short_names = kind->short_names;
    if (kind->plural == name || kind->singular == name ||
        std::find(short_names.begin(), short_names.end(), name) != short_names.end()) {
      return kind;
    }
  }
  return nullptr;
}

const Message* Registry::FindMessage(std::string_view openapi_prefix, std::string_view name) const {
  for (std::string_view prefix : {openapi_prefix, kMetaPrefix, kCorePrefix, kApiPrefix}) {
    auto found = messages_.find(std::string(prefix) + "." + std::string(name));
    if (found != messages_.end()) return found->second.get();
  }
  return nullptr;
}

std::vector<GroupVersion> Registry::group_versions() const {
  std::vector<GroupVersion> all;
  for (const Kind* kind : sorted_kinds_) {
    if (kind->served && (all.empty() || all.back() != kind->group_version())) all.push_back(kind->group_version());
  }
  return all;
}

Message* Registry::AddMessage(std::unique_ptr<Message> message) {
  Message* added = message.get();
  return messages_.emplace(added->openapi_name, std::move(message)).second ? added : nullptr;
}

Kind* Registry::AddKind(std::unique_ptr<Kind> kind) {
  Kind* added = kind.get();
  if (kinds_.contains(added->gvk)) RemoveKind(added->gvk);
  kinds_[added->gvk] = std::move(kind);
  auto at = std::lower_bound(sorted_kinds_.begin(), sorted_kinds_.end(), added,
                             [](const Kind* a, const Kind* b) { return a->gvk < b->gvk; });
  sorted_kinds_.insert(at, added);
  by_name_.emplace(Candidates(by_name_, added->gvk.kind).end(), NameHash(added->gvk.kind), added);
  by_plural_.emplace(Candidates(by_plural_, added->plural).end(), NameHash(added->plural), added);
  return added;
}

void Registry::SetToday(int release, const Registry& today) {
  release_ = release;
  for (const auto& [gvk, kind] : kinds_) {
    kind->release = release;
    kind->today = today.FindKind(gvk);
  }
}

void Registry::RemoveKind(const GroupVersionKind& gvk) {
  std::erase_if(sorted_kinds_, [&](const Kind* kind) { return kind->gvk == gvk; });
  for (auto* index : {&by_name_, &by_plural_}) {
    std::erase_if(*index, [&](const IndexedKind& entry) { return entry.second->gvk == gvk; });
  }
  kinds_.erase(gvk);
}

namespace {

Registry* BuiltIn(int release) {
  Result<Registry> parsed = ParseSchemas(EmbeddedSchemas(), release);
  CHECK(parsed.ok()) << parsed.status().ToString();
  for (const auto& [name, message] : parsed->messages()) message->built_in = true;
  return new Registry(std::move(parsed).value());
}

}  // namespace

const Registry& BuiltinRegistry() {
  static const Registry* registry = BuiltIn(kNewestRelease);
  return *registry;
}

const Registry& RegistryOf(int release) {
  if (release == kNewestRelease) return BuiltinRegistry();
  static auto* registries = new std::map<int, const Registry*>();
  const Registry*& registry = (*registries)[release];
  if (registry == nullptr) {
    Registry* older = BuiltIn(release);
    older->SetToday(release, BuiltinRegistry());
    registry = older;
  }
  return *registry;
}

const Kind& BuiltinKind(std::string_view group, std::string_view version, std::string_view kind) {
  const Kind* found = BuiltinRegistry().FindKind(group, version, kind);
  CHECK(found != nullptr) << "no built-in kind " << group << "/" << version << " " << kind;
  return *found;
}

}  // namespace kp::api
