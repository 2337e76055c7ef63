// The values of YAML documents. Source: decode.go of go-yaml v2, and convertToJSONableObject of sigs.k8s.io/yaml.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_events.h"

namespace kp::api {

class YamlBuilder {
 public:
  // With kText, `1.30` is the string "1.30". Only null keeps its meaning.
  enum class Scalars : unsigned char { kResolved, kText };

  explicit YamlBuilder(const YamlOptions& options, Scalars scalars = Scalars::kResolved)
      : options_(options), scalars_(scalars) {}

  // Appends the documents of the part that are not null.
  Status Read(const YamlPart& part, YamlExtent extent, std::vector<Value>& documents);

  // The line of each item of the documents that are lists, from 1.
  const std::vector<int>& item_lines() const { return item_lines_; }

 private:
  struct Node {
    Value value;
    size_t bytes = 0;  // with its aliases expanded
    size_t depth = 0;  // of nested lists and mappings
  };
  struct Anchored {
    std::optional<Node> node;  // absent until its end
    Result<std::string> key;
  };
  struct Frame {
    YamlMark mark;
    std::string anchor;
    bool is_mapping = false;
    size_t first = 0;  // in items_ or members_
    size_t bytes = 0;
    size_t depth = 0;
    std::optional<Key> key = {};
    bool is_merge = false;
    std::set<std::string, std::less<>> keys = {};  // only if the options ask for duplicates
  };

  // The errors of these functions have no position. It is that of `mark_`.
  Status OnEvent(const YamlEvent& event, std::vector<Value>& documents);
  Status OnScalar(const YamlScalar& scalar, std::string_view anchor);
  Status OnAlias(const std::string& name);
  Status Open(std::string_view anchor, bool is_mapping);
  Status Close();
  Status Put(Node node);
  Status Merge(const Value& source);
  void SetKey(std::string_view key);
  void ReportDuplicate(std::string_view key);
  bool ExpectsKey() const { return !frames_.empty() && frames_.back().is_mapping && !frames_.back().key; }
  Status TooDeep() const;

  const YamlOptions options_;
  const Scalars scalars_;
  YamlMark mark_;
  size_t lines_before_ = 0;
  std::vector<Frame> frames_;
  // Of all levels that are being read, the innermost last.
  std::vector<Value> items_;
  std::vector<Member> members_;
  std::map<std::string, Anchored> anchors_;
  size_t aliased_bytes_ = 0;
  std::vector<int> item_lines_;
  Value root_;
};

}  // namespace kp::api
