#include "reference/api/codecs/yaml_events.h"

#include <yaml.h>

#include <algorithm>
#include <optional>
#include <string>

#include "reference/base/strings.h"

namespace kp::api {
namespace {

// U+FDD0, which Unicode reserves for internal use. It makes libyaml continue a plain scalar after a colon.
constexpr std::string_view kFiller = "\xef\xb7\x90";
// Each rewrite parses the part again, so their total cost needs a limit.
constexpr size_t kMaxReparsedBytes = 256 << 20;

std::string_view LineAt(std::string_view text, size_t line) {
  for (; line > 0 && !text.empty(); --line) text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
  return text.substr(0, text.find('\n'));
}

// The first no-break space where only a blank means anything: in the indentation, behind "-" and behind ":". Within a
// value it is a character as any other.
size_t MisleadingBlank(std::string_view line) {
  constexpr std::string_view kFixed = "\xc2\xa0";
  const size_t at = line.find(kFixed);
  const std::string_view before = Trim(line.substr(0, at));
  return before.empty() || before == "-" || before.ends_with(':') ? at : std::string_view::npos;
}

// Explains an error by an invisible character in the line that the parser names, or in the line before it.
std::optional<Status> BlankError(const YamlPart& part, size_t named_line) {
  for (const size_t line : {named_line, std::max<size_t>(named_line, 1) - 1}) {
    const std::string_view content = LineAt(part.text, line);
    if (const size_t fixed = MisleadingBlank(content); fixed != std::string_view::npos) {
      return part.ErrorAt({.line = line, .column = fixed},
                          "a no-break space, as text from a web page has; use a normal space");
    }
    const size_t tab = content.find('\t');
    if (line == named_line && tab < content.find_first_not_of(" \t")) {
      return part.ErrorAt({.line = line, .column = tab},
                          "a tab cannot indent; use spaces (found character that cannot start any token)");
    }
  }
  return std::nullopt;
}

bool HasEscapedSlash(std::string_view quoted) {
  for (size_t at = quoted.find('\\'); at < quoted.size() - 1; at = quoted.find('\\', at + 2)) {
    if (quoted[at + 1] == '/') return true;
  }
  return false;
}

YamlMark MarkOf(const yaml_mark_t& mark) { return {mark.line, mark.column}; }

std::string_view TextOf(const yaml_char_t* text) { return text == nullptr ? "" : reinterpret_cast<const char*>(text); }

class YamlEvents {
 public:
  explicit YamlEvents(const YamlPart& part);
  ~YamlEvents();
  YamlEvents(const YamlEvents&) = delete;
  YamlEvents& operator=(const YamlEvents&) = delete;

  // Advances to the next event, which is valid until the next call.
  Status Next();
  bool is_at_end() const { return event_.type == YAML_STREAM_END_EVENT; }
  // Nothing for the start of the stream or of a document.
  std::optional<YamlEvent> event() const;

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

YamlEvents::YamlEvents(const YamlPart& part) : part_(part), has_escaped_slash_(part.text.contains("\\/")) { Start(); }

YamlEvents::~YamlEvents() {
  yaml_event_delete(&event_);
  yaml_parser_delete(&parser_);
}

void YamlEvents::Start() {
  CHECK(yaml_parser_initialize(&parser_) == 1) << "out of memory";
  yaml_parser_set_input(&parser_, &Read, this);
  unread_ = part_.text;
  lacks_line_end_ = part_.ends_last_line && !unread_.ends_with('\n');
}

int YamlEvents::Read(void* self, unsigned char* buffer, size_t size, size_t* size_read) {
  YamlEvents& events = *static_cast<YamlEvents*>(self);
  if (events.unread_.empty() && std::exchange(events.lacks_line_end_, false) &&
      events.parser_.encoding <= YAML_UTF8_ENCODING)
    events.unread_ = "\n";
  *size_read = events.unread_.copy(reinterpret_cast<char*>(buffer), size);
  events.unread_.remove_prefix(*size_read);
  return 1;
}

Status YamlEvents::Next() {
  for (size_t wanted = 1; wanted > 0;) {
    yaml_event_delete(&event_);
    if (yaml_parser_parse(&parser_, &event_) == 1 && !IsTagBeforeComma()) {
      --wanted;
    } else if (Rewrite()) {
      yaml_parser_delete(&parser_);
      Start();
      wanted = delivered_events_ + 1;
    } else {
      return SyntaxError();
    }
  }
  ++delivered_events_;
  switch (event_.type) {
    case YAML_SCALAR_EVENT: return TakeScalar();
    case YAML_DOCUMENT_START_EVENT:
      if (const auto* version = event_.data.document_start.version_directive; version != nullptr && version->minor != 1)
        return part_.ErrorAt(MarkOf(event_.start_mark), "found incompatible YAML document");
      break;
    case YAML_SEQUENCE_START_EVENT:
      if (event_.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE) ++flow_depth_;
      break;
    case YAML_MAPPING_START_EVENT:
      if (event_.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE) ++flow_depth_;
      break;
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT:
      if (flow_depth_ > 0) --flow_depth_;
      break;
    default: break;
  }
  return Status::Ok();
}

bool YamlEvents::IsTagBeforeComma() {
  const auto& scalar = event_.data.scalar;
  return event_.type == YAML_SCALAR_EVENT && scalar.tag != nullptr && scalar.anchor == nullptr && scalar.length == 0 &&
         scalar.style == YAML_PLAIN_SCALAR_STYLE && parser_.encoding == YAML_UTF8_ENCODING &&
         part_.text.substr(OffsetOf(event_.end_mark)).starts_with(',');
}

// Returns true if libyaml has stopped at text that go-yaml reads on, and the text has been changed to suit libyaml.
// text of: libyaml
bool YamlEvents::Rewrite() {
  const bool has_event = parser_.error == YAML_NO_ERROR;
  reparsed_bytes_ += part_.text.size();
  if ((!has_event && parser_.error != YAML_SCANNER_ERROR) || parser_.encoding != YAML_UTF8_ENCODING ||
      reparsed_bytes_ > kMaxReparsedBytes)
    return false;
  const size_t at = OffsetOf(has_event ? event_.end_mark : parser_.problem_mark);
  const std::string_view problem = has_event ? "" : parser_.problem;
  const std::string_view rest = part_.text.substr(at);
  const auto replace = [&](const std::string& character) {
    if (rewritten_.empty()) rewritten_ = part_.text;
    part_.text = rewritten_.replace(at, 1, character);
    return true;
  };
  if (problem == "found unknown escape character" && rest.starts_with("\\'")) return replace("");
  if (problem == "found unexpected ':'" && rest.starts_with(':')) return replace(":" + std::string(kFiller));
  const bool is_in_tag = has_event || problem == "did not find expected whitespace or line break";
  return is_in_tag && rest.find_first_of(",[]") == 0 && replace(PercentEncode(rest.substr(0, 1)));
}

Status YamlEvents::TakeScalar() {
  const auto& scalar = event_.data.scalar;
  scalar_ = {reinterpret_cast<const char*>(scalar.value), scalar.length};
  if (scalar.style == YAML_PLAIN_SCALAR_STYLE && flow_depth_ > 0) {
    if (!rewritten_.empty() && scalar_.ends_with(kFiller)) scalar_.remove_suffix(kFiller.size());
    if (scalar_.contains('?'))
      return part_.ErrorAt(MarkOf(event_.start_mark), "in brackets or braces, a value that contains '?' needs quotes");
  }
  if (scalar.style == YAML_DOUBLE_QUOTED_SCALAR_STYLE && has_escaped_slash_) {
    const size_t begin = OffsetOf(event_.start_mark);
    if (HasEscapedSlash(part_.text.substr(begin, OffsetOf(event_.end_mark) - begin)))
      return part_.ErrorAt(MarkOf(event_.start_mark), "found unknown escape character; write / in place of \\/");
  }
  return Status::Ok();
}

// libyaml counts characters, but not the byte order mark.
size_t YamlEvents::OffsetOf(const yaml_mark_t& mark) {
  constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
  const std::string_view text = part_.text;
  if (known_index_ == 0 || mark.index < known_index_) {
    known_index_ = 0;
    known_offset_ = text.starts_with(kByteOrderMark) ? kByteOrderMark.size() : 0;
  }
  while (known_index_ < mark.index && known_offset_ < text.size()) {
    ++known_offset_;
    if (known_offset_ == text.size() || (text[known_offset_] & 0xc0) != 0x80) ++known_index_;
  }
  return known_offset_;
}

Status YamlEvents::SyntaxError() const {
  CHECK(parser_.error != YAML_MEMORY_ERROR) << "out of memory";
  if (parser_.error == YAML_NO_ERROR) return part_.ErrorAt(MarkOf(event_.end_mark), "a space must follow a tag");
  if (parser_.error == YAML_READER_ERROR) {
    const std::string_view before = part_.text.substr(0, parser_.problem_offset);
    return part_.ErrorAt({.line = static_cast<size_t>(std::ranges::count(before, '\n')),
                          .column = before.size() - (before.rfind('\n') + 1)},
                         parser_.problem);
  }
  if (const std::optional<Status> blank = BlankError(part_, parser_.problem_mark.line)) return *blank;
  std::string what = parser_.problem;
  const std::string_view line = LineAt(part_.text, parser_.problem_mark.line);
  if (parser_.problem_mark.column == 0 && line.starts_with("```")) what += "; remove the code fence of Markdown";
  if (parser_.context != nullptr && parser_.context_mark.line != parser_.problem_mark.line) {
    what += " " + std::string(parser_.context) + " that begins in line " +
            std::to_string(part_.lines_before + parser_.context_mark.line + 1);
  }
  // libyaml puts the end of the text on a further line, which an editor does not show.
  const size_t number = parser_.problem_mark.line;
  if (line.empty() && number > 0 && std::cmp_greater_equal(number, std::ranges::count(part_.text, '\n')))
    return part_.ErrorAt({.line = number - 1, .column = LineAt(part_.text, number - 1).size()}, what);
  return part_.ErrorAt(MarkOf(parser_.problem_mark), what);
}

std::optional<YamlEvent> YamlEvents::event() const {
  using enum YamlEvent::Type;
  const YamlMark mark = MarkOf(event_.start_mark);
  const auto& data = event_.data;
  switch (event_.type) {
    case YAML_SCALAR_EVENT:
      return YamlEvent{kScalar,
                       mark,
                       TextOf(data.scalar.anchor),
                       {scalar_, TextOf(data.scalar.tag), data.scalar.style == YAML_PLAIN_SCALAR_STYLE}};
    case YAML_ALIAS_EVENT: return YamlEvent{kAlias, mark, TextOf(data.alias.anchor)};
    case YAML_SEQUENCE_START_EVENT: return YamlEvent{kList, mark, TextOf(data.sequence_start.anchor)};
    case YAML_MAPPING_START_EVENT: return YamlEvent{kMapping, mark, TextOf(data.mapping_start.anchor)};
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT: return YamlEvent{kEnd, mark};
    case YAML_DOCUMENT_END_EVENT: return YamlEvent{kDocumentEnd, mark};
    default: return std::nullopt;
  }
}

}  // namespace

Status YamlPart::ErrorAt(YamlMark mark, std::string_view what) const {
  return {Code::kInvalidArgument, "line " + std::to_string(lines_before + mark.line + 1) + ", column " +
                                      std::to_string(mark.column + 1) + ": " + std::string(what)};
}

Status ReadYamlEvents(const YamlPart& part, YamlExtent extent,
                      const std::function<Status(const YamlEvent&)>& on_event) {
  for (YamlEvents events(part); !events.is_at_end();) {
    if (Status next = events.Next(); !next.ok()) return next;
    const std::optional<YamlEvent> event = events.event();
    if (!event) continue;
    if (Status handled = on_event(*event); !handled.ok()) return handled;
    if (event->type == YamlEvent::Type::kDocumentEnd && extent == YamlExtent::kFirstDocument) break;
  }
  return Status::Ok();
}

}  // namespace kp::api
