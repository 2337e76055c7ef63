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

#include <yaml.h>  // tidy: allow third-party-header, because only the files of the YAML reader include this one

#include <string>
#include <string_view>

#include "reference/base/status.h"

namespace kp::api {

// A part of a file that is parsed by itself.
struct YamlPart {
  std::string_view text;
  size_t lines_before = 0;
  // kubectl ends the last line of each part, which matters to a block scalar.
  bool ends_last_line = false;

  // "line 3, column 5: what". The mark is relative to the part.
  Status ErrorAt(const yaml_mark_t& mark, std::string_view what) const;
};

class YamlEvents {
 public:
  explicit YamlEvents(const YamlPart& part);
  ~YamlEvents();
  YamlEvents(const YamlEvents&) = delete;
  YamlEvents& operator=(const YamlEvents&) = delete;

  // Advances to the next event, which is valid until the next call.
  Status Next();
  const yaml_event_t& event() const { return event_; }
  // The content of a scalar event.
  std::string_view scalar() const { return scalar_; }

 private:
  static int Read(void* self, unsigned char* buffer, size_t size, size_t* size_read);
  void Start();
  bool Rewrite();
  bool IsTagBeforeComma();
  Status TakeScalar();
  Status SyntaxError() const;
  size_t OffsetOf(const yaml_mark_t& mark);

  YamlPart part_;
  const bool has_escaped_slash_;
  std::string rewritten_;  // part_ refers to it after the first Rewrite
  size_t reparsed_bytes_ = 0;
  std::string_view unread_;
  bool lacks_line_end_ = false;
  yaml_parser_t parser_{};
  yaml_event_t event_{};
  size_t delivered_events_ = 0;
  size_t flow_depth_ = 0;
  std::string_view scalar_;
  // The last place that OffsetOf found, in characters and in bytes.
  size_t known_index_ = 0;
  size_t known_offset_ = 0;
};

}  // namespace kp::api
