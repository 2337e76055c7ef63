// The events of libyaml's parser, for the syntax that Kubernetes accepts.
//
// Kubernetes parses with go-yaml v2, a translation of an older libyaml. They differ in these rules:
//
//   "it\'s"    go-yaml knows this escape
//   "a\/b"     go-yaml does not know this one
//   [host:]    in brackets, go-yaml lets a plain scalar end with a colon
//   [a?b]      in brackets, go-yaml ends a plain scalar at a question mark
//   !tag,      go-yaml takes commas and brackets as a part of the tag
//   %YAML 1.2  go-yaml accepts only version 1.1
#pragma once

#include <functional>
#include <string_view>

#include "reference/api/codecs/yaml_scalar.h"
#include "reference/base/status.h"

namespace kp::api {

// Both count from 0.
struct YamlMark {
  size_t line = 0;
  size_t column = 0;
};

// A part of a file that is parsed by itself.
struct YamlPart {
  std::string_view text;
  size_t lines_before = 0;
  // kubectl ends the last line of each part, which matters to a block scalar.
  bool ends_last_line = false;

  // "line 3, column 5: what". The mark is relative to the part.
  Status ErrorAt(YamlMark mark, std::string_view what) const;
};

struct YamlEvent {
  enum class Type : unsigned char { kScalar, kAlias, kList, kMapping, kEnd, kDocumentEnd };

  Type type;
  YamlMark mark;
  std::string_view anchor = {};  // the one that a node defines, or that an alias refers to
  YamlScalar scalar = {};
};

enum class YamlExtent : unsigned char { kFirstDocument, kAllDocuments };

// Stops at the first error of the text or of `on_event`. An event's texts are valid only during the call.
Status ReadYamlEvents(const YamlPart& part, YamlExtent extent, const std::function<Status(const YamlEvent&)>& on_event);

}  // namespace kp::api
