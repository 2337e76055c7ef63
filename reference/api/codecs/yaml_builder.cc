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

}  // namespace

Status YamlBuilder::Read(const YamlPart& part, YamlExtent extent, std::vector<Value>& documents) {
  lines_before_ = part.lines_before;
  return ReadYamlEvents(part, extent, [&](const YamlEvent& event) {
    const Status built = OnEvent(event, documents);
    return built.ok() ? built : part.ErrorAt(mark_, built.message());
  });
}

Status YamlBuilder::OnEvent(const YamlEvent& event, std::vector<Value>& documents) {
  mark_ = event.mark;
  switch (event.type) {
    case YamlEvent::Type::kScalar: return OnScalar(event.scalar, event.anchor);
    case YamlEvent::Type::kAlias: return OnAlias(std::string(event.anchor));
    case YamlEvent::Type::kList: return Open(event.anchor, false);
    case YamlEvent::Type::kMapping: return Open(event.anchor, true);
    case YamlEvent::Type::kEnd: return Close();
    case YamlEvent::Type::kDocumentEnd: break;
  }
  if (!root_.is_null()) documents.push_back(std::exchange(root_, Value()));
  anchors_.clear();
  return Status::Ok();
}

Status YamlBuilder::OnScalar(const YamlScalar& scalar, std::string_view anchor) {
  const auto& [text, tag, is_plain] = scalar;
  Result<Value> value = scalar.ToValue();
  if (scalars_ == Scalars::kText && !(value.ok() && value->is_null())) value = Value(text);
  const size_t bytes = kNodeBytes + text.size();
  if (!anchor.empty() && value.ok())
    anchors_.insert_or_assign(std::string(anchor), Anchored{Node{*value, bytes}, scalar.ToKey()});
  if (!ExpectsKey()) return value.ok() ? Put({*std::move(value), bytes}) : value.error();
  Frame& frame = frames_.back();
  frame.is_merge = text == "<<" && ((is_plain && tag.empty()) || tag == "!" || tag == "tag:yaml.org,2002:merge");
  if (value.ok() && value->is_string()) {
    SetKey(value->AsString());
    return Status::Ok();
  }
  const Result<std::string> key = scalar.ToKey();
  if (key.ok()) SetKey(*key);
  return key.status();
}

Status YamlBuilder::OnAlias(const std::string& name) {
  const auto found = anchors_.find(name);
  // The name is left out, because it may be a password that begins with an asterisk.
  if (found == anchors_.end()) return Invalid("unknown anchor; a value that begins with * needs quotes");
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

Status YamlBuilder::Open(std::string_view anchor, bool is_mapping) {
  if (ExpectsKey()) return KeyIsNoScalar();
  if (frames_.size() >= options_.max_depth) return TooDeep();
  frames_.push_back({mark_, std::string(anchor), is_mapping, is_mapping ? members_.size() : items_.size()});
  if (!anchor.empty()) anchors_.insert_or_assign(frames_.back().anchor, Anchored{std::nullopt, KeyIsNoScalar()});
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
