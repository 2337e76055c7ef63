// Which form of an answer a client wants: its Accept header against what is served.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/transport/http.h"

namespace kp::apiserver {

enum class Syntax : unsigned char { kJson, kYaml, kProtobuf, kEventStream };
enum class Shape : unsigned char { kObject, kTable, kMetadata };

struct MediaForm {
  Syntax syntax = Syntax::kJson;
  Shape shape = Shape::kObject;
  std::string table_version = "v1";  // of meta.k8s.io, tables and metadata: "v1" or "v1beta1"
  bool of_list = false;              // metadata: those of a list, which has a name of its own
  std::string include = "Metadata";  // includeObject: "None", "Metadata", "Object"
  bool pretty = false;               // JSON in lines, for people
  bool messages = false;             // of a WebSocket, which hold the events of a watch by themselves
  bool compact = false;              // see api/codecs/compact.h

  std::string ContentType() const;
  std::string WatchContentType() const;
  // Distinguishes forms that encode differently.
  std::string Key() const;
};

struct MediaRange {
  std::string type;  // "application/json"
  double quality = 1;
  std::vector<std::pair<std::string, std::string>> parameters;
  std::string_view Parameter(std::string_view name) const;
};

// The entries of an Accept header, the preferred ones first.
std::vector<MediaRange> ParseAccept(std::string_view accept);

// kReview: an object of a kind that is never listed and so has no table.
enum class Answer : unsigned char { kObject, kWatch, kStatus, kReview };

// The first entry that can be served; JSON for "" and "*/*"; nothing when there is none (406).
// Watches come as text/event-stream as well; errors have one shape only.
std::optional<MediaForm> Negotiate(std::string_view accept, Answer answer);
// The same for a request, which asks for pretty JSON by its query, or by coming from curl or a browser.
std::optional<MediaForm> Negotiate(const transport::HttpRequest& request, Answer answer);
// What the 406 to such an Accept header lists.
std::vector<std::string> AcceptableTypes(std::string_view accept, Answer answer);

// "application/json" of "Application/JSON; charset=utf-8".
std::string MediaTypeOf(std::string_view content_type);

}  // namespace kp::apiserver
