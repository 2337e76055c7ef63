// The kind that is compared, as one of the servers has it, and what a sequence of requests has learned from this
// server.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "properties/requests/request.h"
#include "properties/requests/servers.h"

namespace kp::requests {

struct Subject {
  std::string group;  // "": the core group
  std::string version = "v1";
  std::string plural = "configmaps";
  std::string kind = "ConfigMap";
  std::string ns = "default";

  std::string ApiVersion() const { return group.empty() ? version : group + "/" + version; }
  std::string Collection() const;
  bool SameKind(const Subject& other) const { return group == other.group && plural == other.plural; }
};

// Resolves the references of requests (request.h) by the answers of one server.
class Memory {
 public:
  explicit Memory(const Subject& subject) : subject_(subject) {}

  Call Resolve(const Request& request) const;
  // Takes in what the server answered.
  void Learn(const Request& request, const api::Value& body);

 private:
  struct Object {
    std::string version;
    std::string old_version;
    std::string uid;
  };
  void LearnObject(const api::Value& object);
  // `unknown` is the version of an object that the server has not shown.
  std::string Lookup(std::string_view reference, std::string_view unknown) const;
  std::string Replace(std::string_view text, std::string_view unknown = "0") const;

  const Subject subject_;
  std::map<std::string, Object, std::less<>> objects_;
  std::string list_version_ = "0";
  std::string continue_;
  std::string generated_ = "none";
};

}  // namespace kp::requests
