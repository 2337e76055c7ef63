// The hunt's own requests. They are sent concurrently, and `Finish` waits for all of them.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "fixtures/backends/cluster/cluster.h"
#include "properties/requests/servers.h"

namespace kp::hunt {

struct Request {
  std::string method;
  std::string target;
  api::Value body = {};  // a string is sent as it is, and all else as JSON
  std::string content_type = "application/json";
  std::string accept = "application/json";
  api::Value user = {};  // as in a Step
};

inline constexpr char kMergePatch[] = "application/merge-patch+json";

struct Response {
  int status = 0;  // 0 if there was none
  api::Value body = {};
  std::string warning = {};  // the first one
  requests::Answer raw = {};

  bool ok() const { return status >= 200 && status < 300; }
};

class Calls {
 public:
  explicit Calls(fixtures::Cluster& cluster) : cluster_(cluster) {}

  // `done` may send further requests.
  void Send(Request request, std::function<void(const Response&)> done = nullptr);
  void Finish();
  Response Ask(Request request);
  // Closes the connections of other users than the admin. No request may be in flight.
  void ForgetUsers() { users_.clear(); }
  bool idle() const { return in_flight_ == 0; }

  // Reads the discovery documents of the built-in groups.
  Status Discover();
  // The path of the collection to which the object belongs, or nothing if the server lacks its kind. A kind of a group
  // under .test is a custom one, which is namespaced and whose plural ends in "s".
  std::optional<std::string> CollectionOf(const api::Value& object, const std::string& ns) const;
  // The resources and subresources of the discovery documents, such as "deployments/scale".
  const std::set<std::string>& offered() const { return offered_; }
  bool Serves(const client::Resource& resource) const;
  bool IsNamespaced(const api::Value& object) const { return CollectionOf(object, "x") != CollectionOf(object, "y"); }
  // All values of apiVersion in which the object's kind is served.
  std::vector<std::string> VersionsOf(const api::Value& object) const;
  // The OpenAPI v3 document of a group version, or null.
  const api::Value& Document(const std::string& api_version);

 private:
  void SendWaiting();
  client::KubeClient& ClientOf(const api::Value& user);

  struct Waiting {
    Request request;
    std::function<void(const Response&)> done;
  };

  fixtures::Cluster& cluster_;
  std::vector<Waiting> waiting_;
  size_t next_ = 0;  // in waiting_
  size_t in_flight_ = 0;
  std::map<std::pair<std::string, std::string>, client::Resource> resources_;  // by apiVersion and kind
  std::map<std::string, api::Value> documents_;
  std::map<std::string, std::unique_ptr<client::KubeClient>> users_;  // by their JSON
  std::set<std::string> offered_;
  Alive alive_;
};

}  // namespace kp::hunt
