#include "properties/requests/subject.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/protobuf_codec.h"
#include "reference/api/object_rules.h"
#include "reference/base/strings.h"

namespace kp::requests {

using api::Value;

std::string Subject::Collection() const {
  return (group.empty() ? "/api/" + version : "/apis/" + group + "/" + version) + "/namespaces/" + ns + "/" + plural;
}

std::string Memory::Lookup(std::string_view reference, std::string_view unknown) const {
  if (reference == "apiVersion") return subject_.ApiVersion();
  if (reference == "kind") return subject_.kind;
  if (reference == "namespace") return subject_.ns;
  if (reference == "list-version") return list_version_;
  if (reference == "continue") return continue_;
  if (reference == "generated") return generated_;
  const size_t colon = reference.find(':');
  const std::string_view what = reference.substr(0, colon);
  const auto object = objects_.find(colon == std::string_view::npos ? "" : reference.substr(colon + 1));
  const bool known = object != objects_.end();
  if (what == "uid") return known ? object->second.uid : "00000000-0000-4000-8000-000000000000";
  if (what == "version") return known ? object->second.version : std::string(unknown);
  if (what == "old-version") return known ? object->second.old_version : std::string(unknown);
  return "";
}

std::string Memory::Replace(std::string_view text, std::string_view unknown) const {
  std::string out;
  for (;;) {
    const size_t start = text.find("${");
    const size_t end = start == std::string_view::npos ? start : text.find('}', start);
    if (end == std::string_view::npos) return out.append(text);
    out.append(text.substr(0, start)).append(Lookup(text.substr(start + 2, end - start - 2), unknown));
    text.remove_prefix(end + 1);
  }
}

namespace {

// JSON as protobuf; as it is where protobuf cannot say it.
std::string InProtobuf(std::string json) {
  const Result<Value> object = api::ParseJson(json);
  if (!object.ok()) return json;
  const api::Kind* kind = api::BuiltinRegistry().FindKind(api::GroupVersionKind::Of(*object));
  if (kind == nullptr) return json;
  api::DecodeReport report;
  const Value canonical = api::Canonicalize(*kind, *object, report);
  return report.type_errors.empty() ? api::EncodeProtobuf(*kind, canonical) : json;
}

}  // namespace

Call Memory::Resolve(const Request& request) const {
  Call call{.method = request.method,
            .target = subject_.Collection(),
            .content_type = request.content_type,
            .accept = request.accept.empty() ? "application/json" : request.accept,
            .body = {}};
  const std::string path = Replace(request.path);
  for (std::string_view part : Split(path, '/')) {
    if (!part.empty()) call.target += "/" + PercentEncode(part);
  }
  char separator = '?';
  for (const auto& [name, value] : request.query) {
    call.target += separator + PercentEncode(name) + "=" + PercentEncode(Replace(value));
    separator = '&';
  }
  // In a body, "0" would mean any version, which custom kinds refuse.
  if (!request.body.is_null()) {
    call.body = Replace(request.body.is_string() ? request.body.str() : api::ToJson(request.body), "1");
    if (request.content_type == api::kProtobufMediaType) call.body = InProtobuf(std::move(call.body));
  }
  return call;
}

void Memory::LearnObject(const Value& object) {
  const Value& metadata = object["metadata"];
  const std::string version = metadata["resourceVersion"].str();
  if (version.empty() || metadata["name"].empty()) return;
  Object& known = objects_[metadata["name"].str()];
  if (known.version != version) known.old_version = known.version.empty() ? version : known.version;
  known.version = version;
  known.uid = metadata["uid"].str();
  if (metadata.Has("generateName")) generated_ = metadata["name"].str();
}

void Memory::Learn(const Request& request, const Value& body) {
  if (request.IsDryRun() || !body["body"].is_object()) return;
  const Value& answer = body["body"];
  if (!answer["items"].is_array()) return LearnObject(answer);
  // A collection that was deleted answers with what it had.
  if (request.method != "GET") return;
  list_version_ = answer["metadata"]["resourceVersion"].str();
  continue_ = answer["metadata"]["continue"].str();
  for (const Value& item : answer["items"].items()) LearnObject(item);
}

}  // namespace kp::requests
