#include "reference/apiserver/rest/media.h"

#include <algorithm>
#include <charconv>

#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/protobuf_codec.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

std::string MediaForm::ContentType() const {
  switch (syntax) {
    case Syntax::kJson: return "application/json";
    case Syntax::kYaml: return "application/yaml";
    case Syntax::kProtobuf: return std::string(api::kProtobufMediaType);
    case Syntax::kEventStream: return "text/event-stream";
  }
  return "";
}

std::string MediaForm::WatchContentType() const {
  return syntax == Syntax::kProtobuf ? ContentType() + ";stream=watch" : ContentType();
}

std::string MediaForm::Key() const {
  std::string key(1, "jyps"[static_cast<size_t>(syntax)]);
  if (messages) key += "w";
  if (compact) key += "d";
  if (shape == Shape::kTable) return key + "t" + table_version + include;
  return shape == Shape::kMetadata ? key + "m" + table_version : key;
}

std::string_view MediaRange::Parameter(std::string_view name) const {
  for (const auto& [key, value] : parameters) {
    if (key == name) return value;
  }
  return {};
}

std::string MediaTypeOf(std::string_view content_type) {
  return Lower(Trim(content_type.substr(0, content_type.find(';'))));
}

namespace {

// Upstream's order, github.com/munnerz/goautoneg: a wildcard comes behind all that is no wildcard, whatever the
// qualities say.
bool Before(const MediaRange& a, const MediaRange& b) {
  if (a.quality > b.quality) return true;
  const auto is_any = [](const MediaRange& range) { return range.type.starts_with("*/"); };
  const auto is_wildcard = [](const MediaRange& range) { return range.type.ends_with("/*"); };
  return (!is_any(a) && is_any(b)) || (!is_wildcard(a) && is_wildcard(b));
}

double Quality(std::string_view text) {
  double quality = 0;
  std::from_chars(text.data(), text.data() + text.size(), quality);
  return quality;
}

// "application/json" for "application/*".
bool Covers(const MediaRange& range, std::string_view type) {
  if (range.type == type || range.type == "*/*") return true;
  return range.type.ends_with("/*") && type.starts_with(std::string_view(range.type).substr(0, range.type.size() - 1));
}

struct Encoding {
  Syntax syntax;
  std::string_view type;
  bool streams;
};
constexpr Encoding kEncodings[] = {{Syntax::kJson, "application/json", true},
                                   {Syntax::kYaml, "application/yaml", false},
                                   {Syntax::kProtobuf, api::kProtobufMediaType, true}};

// The form in one encoding that `range` asks for by its parameters; nothing when that does not exist.
std::optional<MediaForm> FormOf(const MediaRange& range, const Encoding& encoding, Answer answer) {
  MediaForm form{.syntax = encoding.syntax};
  const std::string_view stream = range.Parameter("stream");
  if (!stream.empty() && (stream != "watch" || !encoding.streams)) return std::nullopt;
  const std::string_view server_version = range.Parameter("sv");
  if (!server_version.empty() && (answer == Answer::kStatus || server_version != "v1")) return std::nullopt;
  const std::string_view as = range.Parameter("as");
  const std::string_view group = range.Parameter("g");
  const std::string_view version = range.Parameter("v");
  if (as.empty() && group.empty() && version.empty()) return form;
  if (answer == Answer::kStatus || group != "meta.k8s.io" || (version != "v1" && version != "v1beta1")) {
    return std::nullopt;
  }
  form.table_version = version;
  if (as == "Table" && encoding.syntax != Syntax::kProtobuf && answer != Answer::kReview) {
    form.shape = Shape::kTable;
  } else if (as == "PartialObjectMetadata" || as == "PartialObjectMetadataList") {
    form.shape = Shape::kMetadata;
    form.of_list = as == "PartialObjectMetadataList";
  } else {
    return std::nullopt;
  }
  return form;
}

}  // namespace

std::vector<MediaRange> ParseAccept(std::string_view accept) {
  std::vector<MediaRange> ranges;
  for (std::string_view entry : Split(accept, ',')) {
    const std::vector<std::string_view> parts = Split(entry, ';');
    MediaRange range{.type = std::string(Trim(parts[0]))};
    if (range.type == "*") range.type = "*/*";
    if (std::count(range.type.begin(), range.type.end(), '/') != 1) continue;
    for (size_t i = 1; i < parts.size(); ++i) {
      const size_t equals = parts[i].find('=');
      if (equals == std::string_view::npos) continue;
      const std::string_view name = Trim(parts[i].substr(0, equals));
      const std::string_view value = Trim(parts[i].substr(equals + 1));
      if (name == "q") range.quality = Quality(value);
      range.parameters.emplace_back(name, value);
    }
    // By insertion, since Before() is no strict order.
    auto at = ranges.end();
    while (at != ranges.begin() && Before(range, *std::prev(at))) --at;
    ranges.insert(at, std::move(range));
  }
  return ranges;
}

std::vector<std::string> AcceptableTypes(std::string_view accept, Answer answer) {
  // A watch whose encoding has no stream hears which have one.
  const bool as_streams = answer == Answer::kWatch && Negotiate(accept, Answer::kObject);
  std::vector<std::string> types;
  for (const Encoding& encoding : kEncodings) {
    if (!as_streams) {
      types.emplace_back(encoding.type);
    } else if (encoding.streams) {
      types.push_back(std::string(encoding.type) + ";stream=watch");
    }
  }
  return types;
}

std::optional<MediaForm> Negotiate(std::string_view accept, Answer answer) {
  if (accept.empty() || accept == "application/json") return MediaForm{};
  for (const MediaRange& range : ParseAccept(accept)) {
    if (answer == Answer::kWatch && range.type == "text/event-stream") return MediaForm{.syntax = Syntax::kEventStream};
    for (const Encoding& encoding : kEncodings) {
      const std::optional<MediaForm> form =
          Covers(range, encoding.type) ? FormOf(range, encoding, answer) : std::nullopt;
      // As upstream, which then looks no further.
      if (form && answer == Answer::kWatch && !encoding.streams) return std::nullopt;
      if (form) return form;
    }
  }
  return std::nullopt;
}

std::optional<MediaForm> Negotiate(const transport::HttpRequest& request, Answer answer) {
  std::optional<MediaForm> form = Negotiate(request.headers.Get("accept"), answer);
  if (!form) return form;
  const std::string_view asked = request.Query("pretty");
  const std::string_view agent = request.headers.Get("user-agent");
  const bool is_person = agent.starts_with("curl") || agent.starts_with("Wget") || agent.starts_with("Mozilla/5.0");
  form->pretty = asked.empty() ? is_person : asked == "true" || asked == "1";
  form->compact =
      form->syntax == Syntax::kJson && form->shape == Shape::kObject && request.headers.Has(api::kCompactHeader);
  return form;
}

}  // namespace kp::apiserver
