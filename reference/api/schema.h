// Kinds are data: what the interpreters (decoding, defaulting, validation, patch, tables, discovery,
// OpenAPI, protobuf) know about an object. Read from the text files in schemas/ at start-up; the
// format is described in schema_parser.h.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/status.h"

namespace kp::api {

struct GroupVersion {
  std::string group;    // "" is the core group
  std::string version;  // "v1"
  auto operator<=>(const GroupVersion&) const = default;
  std::string ToString() const { return group.empty() ? version : group + "/" + version; }  // apiVersion
  static GroupVersion Parse(std::string_view api_version);
};

struct GroupVersionKind {
  std::string group;
  std::string version;
  std::string kind;
  auto operator<=>(const GroupVersionKind&) const = default;
  GroupVersion group_version() const { return {group, version}; }
  // Of an object's apiVersion and kind.
  static GroupVersionKind Of(const Value& object);
};

enum class FieldType : unsigned char {
  kString,
  kInt32,
  kInt64,
  kBool,
  kDouble,
  kBytes,  // base64 in JSON
  kTime,   // RFC 3339, whole seconds
  kMicroTime,
  kDuration,  // Go syntax
  kQuantity,
  kIntOrString,
  kMessage,
  kRawExtension,  // an object of any kind
  kFieldsV1,
  kAny,  // any JSON value
};

enum class FieldShape : unsigned char { kSingle, kList, kMap };  // maps have string keys

// How a list merges in server-side apply. Lists of the strategic merge patch stand beside it.
enum class ListType : unsigned char { kAtomic, kMap, kSet };

struct Message;

struct Field {
  std::string name;  // JSON name
  int number = 0;    // protobuf; 0 where there is none (custom kinds)
  FieldType type = FieldType::kString;
  FieldShape shape = FieldShape::kSingle;
  const Message* message = nullptr;  // for kMessage
  // A pointer in upstream's Go type: its zero value is meaningful. Without it zero means unset.
  bool pointer = false;
  bool inlined = false;  // its fields stand in the parent's JSON
  bool required = false;
  // No omitempty in upstream's Go type: a zero value is kept and written.
  bool keep_zero = false;
  // Documents list it as required: it is, or Go always writes it.
  bool listed_required = false;
  // Upstream's Go type writes it also when nobody set it: it has no omitempty, or is a struct, which is never empty to
  // Go.
  bool always_written = false;
  bool immutable = false;
  bool status_only = false;
  std::optional<Value> default_value;
  // The default holds only while the sibling of this name has one of these values.
  std::string default_when;
  std::vector<std::string> default_when_values;
  std::vector<std::string> enum_values;
  std::optional<int64_t> min;
  std::optional<int64_t> max;
  std::optional<int64_t> max_length;
  std::string format;  // name of a check in formats.h: "dns1123Label"
  ListType list_type = ListType::kAtomic;
  std::vector<std::string> list_keys;
  bool atomic_map = false;  // a map that server-side apply takes as a whole
  bool unique = false;      // two items with equal keys are an error
  bool merge = false;       // x-kubernetes-patch-strategy: merge
  std::string merge_key;
  std::string stored_name;   // in the form that is stored, where that has another name; see stored_form.h
  bool retain_keys = false;  // x-kubernetes-patch-strategy: retainKeys
  int since = 0;             // the release 1.x that brought it; 0: the oldest of base/kubernetes_version.h, or before
  int on = 0;                // the release that began to use it unless told otherwise; 0: `since`
  bool ignored = false;      // of a registry of an older release: known there, not used, and dropped without a word
  std::string description;

  // False in a server of release 1.`release`, which does not know the field or does not use it.
  bool IsUsedIn(int release) const { return release >= since && release >= on; }
};

// The type of an object or of a part of one.
struct Message {
  std::string name;          // "PodSpec"
  std::string openapi_name;  // "io.k8s.api.core.v1.PodSpec"
  std::string description;
  std::vector<Field> fields;      // in file order
  bool is_kind = false;           // apiVersion and kind may stand beside its fields
  bool list_wrapper = false;      // protobuf {repeated string items = 1}, a plain array in JSON
  bool atomic = false;            // server-side apply takes it as a whole
  bool preserve_unknown = false;  // custom kinds may keep what the schema does not name
  bool built_in = false;          // it is never freed, so results may be cached by its address

  // By JSON name, through inlined messages; null when unknown.
  const Field* FindField(std::string_view json_name) const;
  const Field* FindNumber(int number) const;
  // Some field here or below has a default: other messages need no walk.
  bool has_defaults() const { return has_defaults_; }
  // The release that was the last to begin to use a field here or below.
  int newest() const { return newest_; }
  // All JSON fields, inlined ones flattened, sorted by name.
  const std::vector<const Field*>& json_fields() const { return json_fields_; }
  // Their names.
  const std::vector<Key>& json_keys() const { return json_keys_; }
  // The place in json_fields() of the field that is called `key`, looked for from `from` on; their number when there is
  // none. For walks over the members of an object, which are sorted, too.
  size_t PlaceOf(const Key& key, size_t from) const;

  // Fields are large, and an object has few of them. These are the places in json_fields() that a walk must visit even
  // if the object lacks them: those with a default in or below them, those that are always written, and the required.
  const std::vector<uint32_t>& defaulted_places() const { return defaulted_places_; }
  const std::vector<uint32_t>& always_written_places() const { return always_written_places_; }
  const std::vector<uint32_t>& required_places() const { return required_places_; }
  // The name of a field in managedFields, such as "f:spec".
  const Key& ManagedKey(size_t place) const;

  // In the order of their numbers, in which protobuf has them.
  const std::vector<const Field*>& by_number() const { return by_number_; }

  // A field that JSON of this type needs knowledge of: Go always writes it, or something below it.
  struct Written {
    const Field* field;
    Key key;
    std::string absent;  // what stands there when nobody set it: "\"resources\":{}"; empty for nothing
  };
  // By name.
  const std::vector<Written>& written() const { return written_; }

  // Once all types are known. Types that it refers to are linked along.
  void Link();

 private:
  enum class State : unsigned char { kUnlinked, kLinking, kLinked };

  State state_ = State::kUnlinked;
  // True while linking: what contains itself is walked rather than forgotten.
  bool has_defaults_ = true;
  int newest_ = std::numeric_limits<int>::max();
  std::vector<const Field*> json_fields_;
  std::vector<Key> json_keys_;
  std::vector<const Field*> by_number_;
  std::vector<Written> written_;
  std::vector<uint32_t> defaulted_places_;
  std::vector<uint32_t> always_written_places_;
  std::vector<uint32_t> required_places_;
  mutable std::vector<Key> managed_keys_;  // made on first use
};

struct Subresource {
  std::string name;  // "status", "scale", "binding", "eviction", "token"
  GroupVersionKind kind;
  std::vector<std::string> verbs;
  int since = 0;  // as a field's
};

struct PrinterColumn {
  std::string name;
  std::string type;       // "string", "integer", "date", "boolean"
  std::string format;     // "name" for the first column
  int priority = 0;       // > 0: only with -o wide
  std::string path;       // ".spec.replicas"; or
  std::string formatter;  // a name in table_formatters.h
  std::string description;
};

// For field selectors: the label a client writes, and where its value is.
struct SelectableField {
  std::string label;       // "involvedObject.kind"
  std::string path;        // mostly equal to the label
  bool is_bool = false;    // absent reads as "false"
  bool is_number = false;  // absent reads as "0"
};

struct Kind {
  GroupVersionKind gvk;
  std::string plural;
  std::string singular;
  std::vector<std::string> short_names;
  std::vector<std::string> categories;
  bool namespaced = false;
  bool served = true;  // a resource of its own; false for Scale, Status, DeleteOptions ...
  int since = 0;       // as a field's
  // Of a registry of an older release: the kind as it is today, which is the form that is stored.
  const Kind* today = nullptr;
  int release = 0;  // then: that release
  std::vector<std::string> verbs;
  std::vector<Subresource> subresources;
  std::string storage;  // below /registry/: "configmaps", "services/specs"; "" where nothing is stored
  // Another kind as which objects of this one are stored.
  std::optional<GroupVersionKind> stored_as;
  // metadata.generation starts at 1 and grows with each change of something else than metadata
  // and status.
  bool has_generation = false;
  std::vector<SelectableField> selectable;  // beside metadata.name and metadata.namespace
  std::vector<PrinterColumn> columns;
  Message* message = nullptr;
  std::shared_ptr<Message> list;  // {metadata, items}; null where it cannot be listed

  GroupVersion group_version() const { return gvk.group_version(); }
  std::string api_version() const { return gvk.group_version().ToString(); }
  bool HasVerb(std::string_view verb) const;
  const Subresource* FindSubresource(std::string_view name) const;
  bool HasStatus() const { return FindSubresource("status") != nullptr; }
  // "deployments.apps", "pods": how messages name the resource.
  std::string QualifiedResource() const { return gvk.group.empty() ? plural : plural + "." + gvk.group; }
  // "Deployment.apps", "Pod".
  std::string QualifiedKind() const { return gvk.group.empty() ? gvk.kind : gvk.kind + "." + gvk.group; }
  std::string ListKind() const { return gvk.kind + "List"; }
};

class Registry {
 public:
  Registry() = default;
  Registry(const Registry&) = delete;
  Registry& operator=(const Registry&) = delete;
  Registry(Registry&&) = default;
  Registry& operator=(Registry&&) = default;

  // Null when unknown.
  const Kind* FindKind(const GroupVersionKind& gvk) const;
  const Kind* FindKind(std::string_view group, std::string_view version, std::string_view kind) const;
  const Kind* KindOf(const Value& object) const;
  const Kind* FindResource(const GroupVersion& group_version, std::string_view plural) const;
  // By any of plural, singular or short name, over all groups.
  const Kind* FindByName(std::string_view name) const;
  // By "PodSpec" within the group of `openapi_prefix` ("io.k8s.api.core.v1"), then the meta and core types; or by
  // "scheduling.v1.PriorityClass".
  const Message* FindMessage(std::string_view openapi_prefix, std::string_view name) const;

  // In the order of group, version, kind; the core group first.
  const std::vector<const Kind*>& kinds() const { return sorted_kinds_; }
  // Served group-versions, in discovery order.
  std::vector<GroupVersion> group_versions() const;
  const std::map<std::string, std::unique_ptr<Message>>& messages() const { return messages_; }

  // For the parser and for custom kinds. Link() after the last one resolves names.
  Message* AddMessage(std::unique_ptr<Message> message);
  Kind* AddKind(std::unique_ptr<Kind> kind);
  void RemoveKind(const GroupVersionKind& gvk);
  // This is the registry of an older release, and `today` that of the newest.
  void SetToday(int release, const Registry& today);
  // 37 of 1.37: what a server of this registry says it is.
  int release() const { return release_; }

 private:
  std::map<std::string, std::unique_ptr<Message>> messages_;  // by openapi_name
  std::map<GroupVersionKind, std::unique_ptr<Kind>> kinds_;
  std::vector<const Kind*> sorted_kinds_;
  // Indexes of them, by a hash of the name and of the plural.
  std::vector<std::pair<uint64_t, const Kind*>> by_name_, by_plural_;
  int release_ = kNewestRelease;
};

// The kinds of schemas/*.schema. Parsed at the first call (about a millisecond).
const Registry& BuiltinRegistry();
// The same as a server of release 1.`release` knows them: without what came later.
const Registry& RegistryOf(int release);

// CHECKs that it exists: for names that stand in our own code.
const Kind& BuiltinKind(std::string_view group, std::string_view version, std::string_view kind);

}  // namespace kp::api
