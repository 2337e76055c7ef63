#include "reference/client/object_key.h"

#include "reference/base/strings.h"

namespace kp::client {

std::string MakeKey(std::string_view ns, std::string_view name) {
  if (ns.empty()) return std::string(name);
  std::string key(ns);
  key += '/';
  key += name;
  return key;
}

std::string KeyOf(const api::Value& object) {
  const api::Value& meta = object["metadata"];
  return MakeKey(meta["namespace"].AsString(), meta["name"].AsString());
}

std::pair<std::string, std::string> SplitKey(std::string_view key) {
  size_t slash = key.find('/');
  if (slash == std::string_view::npos) return {"", std::string(key)};
  return {std::string(key.substr(0, slash)), std::string(key.substr(slash + 1))};
}

int64_t VersionOf(const api::Value& object) {
  return ParseInt(object.At({"metadata", "resourceVersion"}).AsString()).value_or(0);
}

api::Value AfterWrite(const api::Value& sent, const api::Value& response) {
  const api::Value& version = response["metadata"]["resourceVersion"];
  const api::Value whole = response.Has("kind") ? response : sent.With({"metadata", "resourceVersion"}, version);
  return whole.Without({"metadata", "managedFields"});
}

}  // namespace kp::client
