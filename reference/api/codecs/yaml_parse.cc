// The division of a file into documents. Source: YAMLOrJSONDecoder and YAMLReader of k8s.io/apimachinery/pkg/util/yaml.
#include <algorithm>
#include <optional>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/json_parser.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_builder.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

size_t LinesIn(std::string_view text) { return static_cast<size_t>(std::ranges::count(text, '\n')); }

// JSON values that follow each other, as `jq '.items[]'` prints them.
class JsonStream : JsonParser {
 public:
  JsonStream(std::string_view text, const YamlOptions& options)
      : JsonParser(text, options.max_depth, nullptr), options_(options) {}

  // Returns nothing at the end of the text, and at text that is not JSON.
  std::optional<Value> Next() {
    Value value;
    if (!ParseValue(value, 0, "")) return std::nullopt;
    if (has_duplicates()) {
      // Only the YAML parser counts lines.
      if (options_.repeated_keys != nullptr) return std::nullopt;
      value = *ParseJson(text_.substr(end_, at_ - end_), {options_.duplicate_keys, options_.max_depth});
    }
    end_ = at_;
    return value;
  }

  // The text after the last value.
  std::string_view rest() const { return text_.substr(end_); }

  Status Error() const {
    const Status error = ParseJson(rest(), {.max_depth = max_depth_}).status();
    const std::string cause = error.ok() ? ": a key occurs twice" : error.message();
    return {Code::kInvalidArgument,
            "line " + std::to_string(LinesIn(text_.substr(0, at_)) + 1) + cause.substr(cause.find(':'))};
  }

 private:
  const YamlOptions& options_;
  size_t end_ = 0;
};

// Each line that begins with "---" ends a part. kubectl reads one document of each part, and silently drops the text
// after it, such as all lines that are indented less than the first. Here, that text is an error.
Status ReadParts(YamlPart rest, YamlBuilder& builder, std::vector<Value>& documents) {
  constexpr std::string_view kSeparator = "---";
  for (bool is_first = true; !rest.text.empty(); is_first = false) {
    if (rest.text.starts_with(kSeparator)) {
      const std::string_view line = rest.text.substr(0, rest.text.find('\n'));
      if (const std::string_view after = Trim(line.substr(kSeparator.size())); !after.empty() && after[0] != '#')
        return rest.ErrorAt({}, "invalid document separator: only a comment may follow --- in its line");
      if (!is_first) {
        rest.text.remove_prefix(std::min(line.size() + 1, rest.text.size()));
        ++rest.lines_before;
        if (rest.text.starts_with(kSeparator)) continue;
      }
    }
    YamlPart part = rest;
    part.text = rest.text.substr(0, std::min(rest.text.find("\n---"), rest.text.size()) + 1);
    if (Status read = builder.Read(part, YamlExtent::kAllDocuments, documents); !read.ok()) return read;
    rest.text.remove_prefix(part.text.size());
    if (!rest.text.empty()) rest.lines_before += LinesIn(part.text);
  }
  return Status::Ok();
}

}  // namespace

Result<Value> ParseYaml(std::string_view text, const YamlOptions& options) {
  // Most bodies that are sent as YAML are JSON, whose own parser is much faster and knows surrogate pairs.
  if (Trim(text).starts_with('{')) {
    JsonStream stream(text, options);
    if (const std::optional<Value> value = stream.Next(); value && Trim(stream.rest()).empty()) return *value;
  }
  std::vector<Value> documents;
  const Status read = YamlBuilder(options).Read({text}, YamlExtent::kFirstDocument, documents);
  if (!read.ok()) return read;
  return documents.empty() ? Value() : documents.front();
}

Result<std::vector<Value>> ParseYamlDocuments(std::string_view text, const YamlOptions& options) {
  std::vector<Value> documents;
  YamlPart rest{.text = text, .ends_last_line = true};
  std::string as_json;
  if (Trim(text).starts_with('{')) {
    JsonStream stream(text, options);
    size_t count = 0;
    for (; std::optional<Value> value = stream.Next(); ++count) {
      if (!value->is_null()) documents.push_back(*std::move(value));
    }
    if (Trim(stream.rest()).empty()) return documents;
    // YAML may follow one JSON value, but not several.
    if (count > 1) return stream.Error();
    if (count == 0) as_json = " (as JSON: " + stream.Error().message() + ")";
    rest.text = stream.rest();
    rest.text.remove_prefix(rest.text.find_first_not_of(" \t\r"));
    ConsumePrefix(rest.text, "\n");
    rest.lines_before = LinesIn(text.substr(0, text.size() - rest.text.size()));
  }
  YamlBuilder builder(options);
  if (Status read = ReadParts(rest, builder, documents); !read.ok())
    return Status(read.code(), read.message() + as_json);
  return documents;
}

Result<Value> ParseYamlFile(std::string_view text) {
  std::vector<std::string> duplicates;
  const Result<std::vector<Value>> documents = ParseYamlDocuments(text, {.duplicate_keys = &duplicates});
  if (!documents.ok()) return documents.status();
  if (!duplicates.empty()) return Status(Code::kInvalidArgument, duplicates.front() + " occurs twice");
  if (documents->size() > 1)
    return Status(Code::kInvalidArgument, "expected one document, but found " + std::to_string(documents->size()));
  return documents->empty() ? Value() : documents->front();
}

Result<std::vector<YamlItem>> ParseYamlList(std::string_view text) {
  std::vector<YamlKey> repeated;
  YamlBuilder builder({.repeated_keys = &repeated}, YamlBuilder::Scalars::kText);
  std::vector<Value> lists;
  if (Status read = ReadParts({.text = text, .ends_last_line = true}, builder, lists); !read.ok()) return read;
  if (!repeated.empty()) {
    return Status(Code::kInvalidArgument,
                  "line " + std::to_string(repeated.front().line) + ": " + repeated.front().name + " occurs twice");
  }
  if (lists.empty()) return Status(Code::kInvalidArgument, "is empty; write [] for a list without entries");
  std::vector<YamlItem> items;
  for (const Value& list : lists) {
    if (!list.is_array()) return Status(Code::kInvalidArgument, "must be a list, whose entries begin with a dash");
    for (const Value& item : list.items()) items.push_back({item, builder.item_lines()[items.size()]});
  }
  return items;
}

}  // namespace kp::api
