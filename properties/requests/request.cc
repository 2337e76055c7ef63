#include "properties/requests/request.h"

#include <algorithm>
#include <array>

#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_files.h"

namespace kp::requests {
using api::Member;
using api::Value;

Result<Request> RequestOf(const Value& value) {
  constexpr std::array kFields = {"method", "path", "query", "type", "accept", "body"};
  if (!value.is_object()) return Status(Code::kInvalidArgument, "a request must be a mapping");
  for (const Member& member : value.members()) {
    const std::string_view name = member.key.text();
    if (std::find(kFields.begin(), kFields.end(), name) == kFields.end()) {
      return Status(Code::kInvalidArgument, "unknown field \"" + std::string(name) + "\" of a request");
    }
  }
  Request request{.method = value["method"].str(),
                  .path = value["path"].str(),
                  .query = {},
                  .content_type = value["type"].str(),
                  .accept = value["accept"].str(),
                  .body = value["body"]};
  if (request.method.empty()) return Status(Code::kInvalidArgument, "a request needs a method");
  for (const Member& member : value["query"].members()) {
    request.query.emplace_back(member.key.text(), member.value.AsString());
  }
  return request;
}

std::string Request::Query(std::string_view name) const {
  for (const auto& [key, value] : query) {
    if (key == name) return value;
  }
  return "";
}

bool Request::IsWatch() const {
  const std::string watch = Query("watch");
  return method == "GET" && (watch == "true" || watch == "1");
}

std::string Describe(const Request& request) {
  std::string text = request.method + " " + (request.path.empty() ? "/" : request.path);
  for (size_t i = 0; i < request.query.size(); ++i) {
    text += (i == 0 ? "?" : "&") + request.query[i].first + "=" + request.query[i].second;
  }
  if (!request.content_type.empty() && request.content_type != "application/json") text += " " + request.content_type;
  if (!request.accept.empty()) text += " accept: " + request.accept;
  return text;
}

Value ToValue(const Request& request) {
  Value value = api::Obj({{"method", request.method}, {"path", request.path}});
  for (const auto& [name, text] : request.query) value = value.With({"query", name}, text);
  if (!request.content_type.empty()) value = value.With("type", request.content_type);
  if (!request.accept.empty()) value = value.With("accept", request.accept);
  if (!request.body.is_null()) value = value.With("body", request.body);
  return value;
}

std::string FormatSequence(const Sequence& sequence) {
  Value list = Value::EmptyArray();
  for (const Request& request : sequence) list = list.Append(ToValue(request));
  return api::ToYaml(list);
}

Result<Sequence> ParseSequence(std::string_view yaml) {
  Result<Value> list = api::ParseYamlFile(yaml);
  if (!list.ok()) return list.status();
  if (!list->is_array()) return Status(Code::kInvalidArgument, "a file of requests must be a list");
  Sequence sequence;
  for (const Value& item : list->items()) {
    Result<Request> request = RequestOf(item);
    if (!request.ok()) return request.status();
    sequence.push_back(*std::move(request));
  }
  return sequence;
}

}  // namespace kp::requests
