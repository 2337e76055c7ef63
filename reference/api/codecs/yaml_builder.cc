#include "reference/api/codecs/yaml_builder.h"

#include <algorithm>
#include <ranges>

#include "reference/api/codecs/yaml_scalar.h"

namespace kp::api {
namespace {

// What aliases may add to all documents of an input together. A few lines of aliases of aliases would add terabytes.
constexpr size_t kMaxAliasedBytes = 32 << 20;
// What a value counts for, apart from its text.
constexpr size_t kNodeBytes = 16;

Status Invalid(std::string what) { return {Code::kInvalidArgument, std::move(what)}; }

// A template's unquoted {{ placeholder }} is a mapping whose key is a mapping.
Status KeyIsNoScalar() { return Invalid("a key must be a scalar"); }

std::string_view TextOf(const yaml_char_t* text) { return text == nullptr ? "" : reinterpret_cast<const char*>(text); }

}  // namespace

Status YamlBuilder::Read(const YamlPart& part, Extent extent, std::vector<Value>& documents) {
  YamlEvents events(part);
  lines_before_ = part.lines_before;
  for (;;) {
    if (Status next = events.Next(); !next.ok()) return next;
    if (events.event().type == YAML_STREAM_END_EVENT) return Status::Ok();
    if (const Status built = OnEvent(events); !built.ok()) return part.ErrorAt(mark_, built.message());
    if (events.event().type != YAML_DOCUMENT_END_EVENT) continue;
    if (!root_.is_null()) documents.push_back(std::exchange(root_, Value()));
    if (extent == Extent::kFirstDocument) return Status::Ok();
    anchors_.clear();
  }
}

Status YamlBuilder::OnEvent(const YamlEvents& events) {
  const yaml_event_t& event = events.event();
  mark_ = event.start_mark;
  switch (event.type) {
    case YAML_SCALAR_EVENT: return OnScalar(event, events.scalar());
    case YAML_ALIAS_EVENT: return OnAlias(std::string(TextOf(event.data.alias.anchor)));
    case YAML_SEQUENCE_START_EVENT: return Open(event.data.sequence_start.anchor, false);
    case YAML_MAPPING_START_EVENT: return Open(event.data.mapping_start.anchor, true);
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT: return Close();
    default: return Status::Ok();
  }
}

Status YamlBuilder::OnScalar(const yaml_event_t& event, std::string_view text) {
  const auto& scalar = event.data.scalar;
  const YamlScalar read{text, TextOf(scalar.tag), scalar.style == YAML_PLAIN_SCALAR_STYLE};
  Result<Value> value = read.ToValue();
  if (scalars_ == Scalars::kText && !(value.ok() && value->is_null())) value = Value(text);
  const size_t bytes = kNodeBytes + text.size();
  if (scalar.anchor != nullptr && value.ok())
    anchors_.insert_or_assign(std::string(TextOf(scalar.anchor)), Anchored{Node{*value, bytes}, read.ToKey()});
  if (!ExpectsKey()) return value.ok() ? Put({*std::move(value), bytes}) : value.error();
  Frame& frame = frames_.back();
  frame.is_merge = text == "<<" && (scalar.plain_implicit != 0 || read.tag == "tag:yaml.org,2002:merge");
  if (value.ok() && value->is_string()) {
    SetKey(value->AsString());
    return Status::Ok();
  }
  const Result<std::string> key = read.ToKey();
  if (key.ok()) SetKey(*key);
  return key.status();
}

Status YamlBuilder::OnAlias(const std::string& name) {
  const auto found = anchors_.find(name);
  if (found == anchors_.end()) return Invalid("unknown anchor '" + name + "' referenced");
  const auto& [node, key] = found->second;
  if (!node) return Invalid("an anchor contains itself");
  if (frames_.size() + node->depth > options_.max_depth) return TooDeep();
  aliased_bytes_ += node->bytes;
  if (aliased_bytes_ > kMaxAliasedBytes)
    return Invalid("aliases add more than 32 MiB: document contains excessive aliasing");
  if (!ExpectsKey()) {
    const bool is_merged = !frames_.empty() && frames_.back().is_merge;
    return is_merged && node->value.is_array() ? Merge(node->value) : Put(*node);
  }
  if (key.ok()) SetKey(*key);
  return key.status();
}

Status YamlBuilder::Open(const yaml_char_t* anchor, bool is_mapping) {
  if (ExpectsKey()) return KeyIsNoScalar();
  if (frames_.size() >= options_.max_depth) return TooDeep();
  frames_.push_back({mark_, std::string(TextOf(anchor)), is_mapping, is_mapping ? members_.size() : items_.size()});
  if (anchor != nullptr) anchors_.insert_or_assign(frames_.back().anchor, Anchored{std::nullopt, KeyIsNoScalar()});
  return Status::Ok();
}

Status YamlBuilder::Close() {
  const Frame& frame = frames_.back();
  Node node{frame.is_mapping ? Value::TakeObject(members_, frame.first) : Value::TakeArray(items_, frame.first),
            kNodeBytes + frame.bytes, frame.depth + 1};
  // If a node inside this one has taken the name, it keeps it.
  if (!frame.anchor.empty() && !anchors_.at(frame.anchor).node) anchors_.at(frame.anchor).node = node;
  mark_ = frame.mark;
  frames_.pop_back();
  return Put(std::move(node));
}

Status YamlBuilder::Put(Node node) {
  if (frames_.empty()) {
    root_ = std::move(node.value);
    return Status::Ok();
  }
  Frame& frame = frames_.back();
  frame.bytes += node.bytes;
  frame.depth = std::max(frame.depth, node.depth);
  if (!frame.is_mapping) {
    if (frames_.size() == 1) item_lines_.push_back(static_cast<int>(lines_before_ + mark_.line + 1));
    items_.push_back(std::move(node.value));
    return Status::Ok();
  }
  Key key = *std::exchange(frame.key, std::nullopt);
  if (!std::exchange(frame.is_merge, false)) {
    members_.push_back({std::move(key), std::move(node.value)});
    return Status::Ok();
  }
  if (!node.value.is_array()) return Merge(node.value);
  // Of the mappings in a list, the first has precedence.
  for (size_t i = node.value.size(); i > 0; --i) {
    if (Status merged = Merge(node.value[i - 1]); !merged.ok()) return merged;
  }
  return Status::Ok();
}

// The merged members replace the keys that stand before "<<", although the YAML specification says otherwise.
Status YamlBuilder::Merge(const Value& source) {
  if (!source.is_object()) return Invalid("map merge requires map or sequence of maps as the value");
  for (const Member& member : source.members()) {
    if (frames_.back().keys.contains(member.key.text())) ReportDuplicate(member.key.text());
    members_.push_back(member);
  }
  return Status::Ok();
}

void YamlBuilder::SetKey(std::string_view key) {
  Frame& frame = frames_.back();
  frame.key = key;
  frame.bytes += key.size();
  const bool is_tracked = options_.duplicate_keys != nullptr || options_.repeated_keys != nullptr;
  if (is_tracked && !frame.is_merge && !frame.keys.emplace(key).second) ReportDuplicate(key);
}

void YamlBuilder::ReportDuplicate(std::string_view key) {
  if (options_.repeated_keys != nullptr)
    options_.repeated_keys->push_back({std::string(key), static_cast<int>(lines_before_ + mark_.line + 1)});
  if (options_.duplicate_keys == nullptr) return;
  // The items of an open list end where those of the next open list begin.
  std::string path = "." + std::string(key);
  size_t end = items_.size();
  for (const Frame& frame : frames_ | std::views::reverse | std::views::drop(1)) {
    path.insert(0, frame.is_mapping ? "." + std::string(frame.key->text())
                                    : "[" + std::to_string(std::exchange(end, frame.first) - frame.first) + "]");
  }
  options_.duplicate_keys->push_back(path.substr(path.starts_with('.') ? 1 : 0));
}

Status YamlBuilder::TooDeep() const {
  return Invalid("exceeded max depth of " + std::to_string(options_.max_depth) + " nested lists and mappings");
}

}  // namespace kp::api
