#include "reference/apiserver/rest/request_info.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "reference/base/strings.h"

namespace kp::apiserver {

namespace {

std::string ResourceVerb(const std::string& method, bool named, bool watch) {
  if (method == "POST") return "create";
  if (method == "GET" || method == "HEAD") {
    if (named) return "get";
    return watch ? "watch" : "list";
  }
  if (method == "PUT") return "update";
  if (method == "PATCH") return "patch";
  if (method == "DELETE") return named ? "delete" : "deletecollection";
  return Lower(method);
}

// The x of "metadata.name=x" when that is one of the selector's terms.
std::string NameInFieldSelector(std::string_view selector) {
  for (std::string_view term : Split(selector, ',')) {
    term = Trim(term);
    if (!ConsumePrefix(term, "metadata.name=")) continue;
    ConsumePrefix(term, "=");
    if (!term.empty()) return std::string(term);
  }
  return "";
}

std::string At(const std::vector<std::string_view>& parts, size_t index) {
  return index < parts.size() ? std::string(parts[index]) : std::string();
}

// `parts` after "api/v1" or "apis/group/version".
void ReadResource(RequestInfo& info, const std::vector<std::string_view>& parts) {
  size_t at = 0;
  if (parts[0] == "namespaces") {
    // A namespace's own subresources are no namespaced resources.
    const bool namespace_itself =
        parts.size() < 3 || (parts.size() == 3 && (parts[2] == "status" || parts[2] == "finalize"));
    if (parts.size() > 1) info.ns = parts[1];
    if (!namespace_itself) at = 2;
  }
  info.resource = At(parts, at);
  info.name = At(parts, at + 1);
  info.subresource = At(parts, at + 2);
  for (size_t i = at + 3; i < parts.size(); ++i) info.rest += (i > at + 3 ? "/" : "") + std::string(parts[i]);
}

}  // namespace

bool IsStream(const RequestInfo& info) {
  constexpr std::string_view kSubresources[] = {"attach", "exec", "proxy", "log", "portforward"};
  return info.verb == "proxy" || std::ranges::find(kSubresources, info.subresource) != std::end(kSubresources);
}

bool QueryFlag(const transport::HttpRequest& request, std::string_view name) {
  const std::string value = Lower(request.Query(name));
  return request.HasQuery(name) && value != "false" && value != "0";
}

api::ApiResult<std::optional<int64_t>> QueryNumber(const transport::HttpRequest& request, std::string_view name) {
  const std::string_view text = request.Query(name);
  if (text.empty()) return std::optional<int64_t>();
  const std::optional<int64_t> number = ParseInt(text);
  if (!number) return api::ApiStatus::BadRequest("strconv.ParseInt: parsing " + Quote(text) + ": invalid syntax");
  return number;
}

RequestInfo ParseRequestInfo(const transport::HttpRequest& request) {
  RequestInfo info;
  info.path = request.path;
  while (info.path.size() > 1 && info.path.back() == '/') info.path.pop_back();
  info.verb = Lower(request.method);
  std::string_view path = info.path;
  ConsumePrefix(path, "/");
  std::vector<std::string_view> parts = Split(path, '/');
  const bool core = parts[0] == "api";
  if (!core && parts[0] != "apis") return info;
  const size_t prefix = core ? 2 : 3;
  if (parts.size() <= prefix) return info;
  info.is_resource = true;
  info.group = core ? "" : std::string(parts[1]);
  info.version = parts[prefix - 1];
  parts.erase(parts.begin(), parts.begin() + static_cast<ptrdiff_t>(prefix));
  // The old form "/api/v1/watch/pods", the only one for a single object.
  const bool watch = parts[0] == "watch" && parts.size() > 1;
  if (watch) parts.erase(parts.begin());
  ReadResource(info, parts);
  info.verb = watch && (request.method == "GET" || request.method == "HEAD")
                  ? "watch"
                  : ResourceVerb(request.method, !info.name.empty(), QueryFlag(request, "watch"));
  info.authorized_name = info.name;
  if (info.name.empty() && (info.verb == "list" || info.verb == "watch")) {
    info.authorized_name = NameInFieldSelector(request.Query("fieldSelector"));
  }
  return info;
}

}  // namespace kp::apiserver
