#include "chaos/hunt/kubernetes/calls.h"

#include "fixtures/backends/cluster/await.h"
#include "reference/api/codecs/json.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

using api::Value;

constexpr size_t kMostInFlight = 32;
// Each request has a shorter timeout of its own.
constexpr Duration kLongestWait = 10min;

std::string PrefixOf(const std::string& api_version) {
  return (api_version.find('/') == std::string::npos ? "/api/" : "/apis/") + api_version;
}

}  // namespace

void Calls::Send(Request request, std::function<void(const Response&)> done) {
  waiting_.push_back({std::move(request), std::move(done)});
  SendWaiting();
}

client::KubeClient& Calls::ClientOf(const Value& user) {
  if (user.is_null()) return cluster_.client();
  std::unique_ptr<client::KubeClient>& known = users_[api::ToJson(user)];
  if (known != nullptr) return *known;
  fixtures::Identity identity{
      .user = user["name"].str(), .bearer_token = user["token"].str(), .acts_as = user["as"].str()};
  for (const Value& group : user["groups"].items()) identity.groups.push_back(group.str());
  auto made = cluster_.ClientAs(identity);
  CHECK(made.ok()) << made.status().message();
  known = std::move(*made);
  return *known;
}

void Calls::SendWaiting() {
  for (; next_ < waiting_.size() && in_flight_ < kMostInFlight; ++in_flight_) {
    const Waiting call = std::move(waiting_[next_++]);
    const Request& request = call.request;
    const auto receive = [this, done = call.done](const api::ApiResult<transport::HttpResponse>& result) {
      Response response;
      if (result.ok()) {
        const Result<Value> body = api::ParseJson(result->body);
        response = {result->status,
                    body.ok() ? *body : Value(),
                    std::string(result->headers.Get("warning")),
                    {result->status, result->headers, result->body}};
      }
      --in_flight_;
      if (done) done(response);
      SendWaiting();
    };
    const bool has_body = !request.body.is_null();
    ClientOf(request.user)
        .Raw(request.method, request.target, has_body ? request.content_type : "", request.accept,
             has_body && !request.body.is_string() ? api::ToJson(request.body) : request.body.str(),
             alive_.Wrap(receive));
  }
  if (next_ < waiting_.size()) return;
  waiting_.clear();
  next_ = 0;
}

void Calls::Finish() {
  if (cluster_.Pump([this] { return idle(); }, kLongestWait)) return;
  alive_.Reset();  // the callbacks refer to variables of the caller
  waiting_.clear();
  next_ = in_flight_ = 0;
}

Response Calls::Ask(Request request) {
  const fixtures::Pending<Response> response;
  Send(std::move(request), response);
  Finish();
  return response.result().value_or(Response());
}

Status Calls::Discover() {
  const Response groups = Ask({"GET", "/apis"});
  if (!groups.ok()) return {Code::kUnavailable, "the API server does not list its groups"};
  std::vector<std::string> versions = {"v1"};
  for (const Value& group : groups.body["groups"].items()) {
    for (const Value& version : group["versions"].items()) versions.push_back(version["groupVersion"].str());
  }
  const auto unanswered = std::make_shared<std::string>();
  for (const std::string& version : versions) {
    Send({"GET", PrefixOf(version)}, [this, version, unanswered](const Response& list) {
      if (list.status == 0) *unanswered = version;
      const api::GroupVersion parsed = api::GroupVersion::Parse(version);
      for (const Value& resource : list.body["resources"].items()) {
        offered_.insert(resource["name"].str());
        if (resource["name"].AsString().find('/') != std::string_view::npos) continue;
        resources_[{version, resource["kind"].str()}] = {parsed.group, parsed.version, resource["name"].str(),
                                                         resource["namespaced"].AsBool()};
      }
    });
  }
  Finish();
  if (unanswered->empty()) return Status::Ok();
  return {Code::kUnavailable, "the API server does not list the resources of " + *unanswered};
}

std::optional<std::string> Calls::CollectionOf(const Value& object, const std::string& ns) const {
  const api::GroupVersionKind kind = api::GroupVersionKind::Of(object);
  if (kind.group.ends_with(".test")) return client::PathOf({{kind.group, kind.version, Lower(kind.kind) + "s"}, ns});
  const auto found = resources_.find({object["apiVersion"].str(), kind.kind});
  if (found == resources_.end()) return std::nullopt;
  return client::PathOf({found->second, found->second.namespaced ? ns : ""});
}

bool Calls::Serves(const client::Resource& resource) const {
  return std::ranges::any_of(resources_, [&resource](const auto& entry) { return entry.second == resource; });
}

std::vector<std::string> Calls::VersionsOf(const Value& object) const {
  const api::GroupVersionKind kind = api::GroupVersionKind::Of(object);
  std::vector<std::string> versions;
  for (const auto& [key, resource] : resources_) {
    if (resource.group == kind.group && key.second == kind.kind) versions.push_back(key.first);
  }
  if (versions.empty()) versions.push_back(object["apiVersion"].str());
  return versions;
}

const Value& Calls::Document(const std::string& api_version) {
  if (!documents_.contains(api_version)) {
    const Response response = Ask({"GET", "/openapi/v3" + PrefixOf(api_version)});
    documents_[api_version] = response.ok() ? response.body : Value();
  }
  return documents_[api_version];
}

}  // namespace kp::hunt
