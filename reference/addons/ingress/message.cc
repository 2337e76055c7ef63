#include "reference/addons/ingress/message.h"

#include <algorithm>
#include <cctype>
#include <vector>

#include "reference/base/strings.h"

namespace kp::ingress {
namespace {

constexpr size_t kNowhere = std::string_view::npos;

bool IsSetByProxy(std::string_view name) {
  return name == "host" || name == "content-length" || name == "expect" || name == "forwarded" || name == "x-real-ip" ||
         name == "x-forwarded-for" || name == "x-forwarded-host" || name == "x-forwarded-port" ||
         name == "x-forwarded-proto";
}

// The further headers that Connection declares to be hop-by-hop.
std::vector<std::string> ConnectionOptions(const wire::Headers& headers) {
  std::vector<std::string> options;
  for (const auto& [name, value] : headers.fields()) {
    if (name != std::string_view("connection") || value == std::string_view("keep-alive")) continue;
    for (const std::string_view option : Split(value, ',')) options.push_back(Lower(Trim(option)));
  }
  return options;
}

// Where the port begins, with its colon.
size_t PortAt(std::string_view authority) {
  const size_t last = authority.find_last_of(":]");
  return last != kNowhere && authority[last] == ':' ? last : authority.size();
}

bool IsAuthority(std::string_view text) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view(".-:_[]").find(static_cast<char>(c)) != kNowhere;
  };
  return std::ranges::all_of(text, is_plain) && text.find_first_not_of(":0123456789", PortAt(text)) == kNowhere;
}

// RFC 3986 section 5.2.4, after decoding: a backend must not find another path in the target than the one that it
// was chosen for. Nothing if the path has a bad escape, or leaves the root.
std::optional<std::string> NormalizePath(std::string_view path) {
  if (path.find('%') == kNowhere && path.find("//") == kNowhere && path.find("/.") == kNowhere)
    return std::string(path);
  const std::optional<std::string> decoded = PercentDecode(path, false);
  if (!decoded) return std::nullopt;
  std::string normal;
  bool is_folder = false;
  for (const std::string_view element : Split(*decoded, '/')) {
    is_folder = element.empty() || element == "." || element == "..";
    if (!is_folder) normal.append("/").append(element);
    if (element != "..") continue;
    if (normal.empty()) return std::nullopt;
    normal.resize(normal.rfind('/'));
  }
  return is_folder ? normal + "/" : normal;
}

// RFC 9112 section 3.2.2.
void TakeAbsoluteForm(Request& request) {
  std::string_view rest = request.target;
  if (!ConsumePrefix(rest, "http://") && !ConsumePrefix(rest, "https://")) return;
  request.authority = rest.substr(0, rest.find_first_of("/?"));
  rest.remove_prefix(request.authority.size());
  request.target = (rest.starts_with('/') ? "" : "/") + std::string(rest);
}

template <typename Add>
void ForEachHeaderForBackend(const Request& request, const Client& client, const Add& add) {
  add("host", request.authority);
  const std::vector<std::string> options = ConnectionOptions(request.headers);
  std::string cookies;  // HTTP/2 splits them (RFC 9113 section 8.2.3)
  for (const auto& [name, value] : request.headers.fields()) {
    if (IsHopByHop(name) || IsSetByProxy(name) || std::ranges::find(options, name) != options.end()) continue;
    if (name == std::string_view("cookie")) {
      cookies.append(cookies.empty() ? "" : "; ").append(value);
    } else {
      add(name, value);
    }
  }
  if (!cookies.empty()) add("cookie", cookies);
  if (request.length) add("content-length", std::to_string(*request.length));
  if (request.chunked) add("transfer-encoding", "chunked");
  if (request.upgrade) {
    add("connection", "Upgrade");
    add("upgrade", request.headers.Get("upgrade"));
  }
  const std::string_view port = std::string_view(request.authority).substr(PortAt(request.authority));
  add("x-forwarded-for", client.ip);
  add("x-forwarded-host", request.authority);
  add("x-forwarded-port", port.size() > 1 ? port.substr(1) : client.tls ? "443" : "80");
  add("x-forwarded-proto", client.tls ? "https" : "http");
  add("x-real-ip", client.ip);
}

}  // namespace

Result<Destination> Resolve(Request& request) {
  const auto bad = [](const char* why) { return Status(Code::kInvalidArgument, why); };
  const auto is_host = [](const auto& field) { return field.first == std::string_view("host"); };
  if (std::ranges::count_if(request.headers.fields(), is_host) > 1) return bad("more than one Host header");
  if (request.authority.empty()) request.authority = request.headers.Get("host");
  TakeAbsoluteForm(request);
  if (!IsAuthority(request.authority)) return bad("malformed host");
  const std::string_view target = request.target;
  const bool is_plain = std::ranges::none_of(target, [](unsigned char c) { return c <= ' ' || c == '#'; });
  if (!target.starts_with('/') || !is_plain) return bad("malformed request target");
  std::optional<std::string> path = NormalizePath(target.substr(0, target.find('?')));
  if (!path) return bad("malformed path");
  // After an upgrade to h2c the client's further requests would reach this backend without being routed.
  if (request.upgrade) {
    const auto is_h2c = [](std::string_view offer) { return Lower(offer).find("h2") != kNowhere; };
    const bool has_body = request.chunked || request.length.value_or(0) > 0;
    request.upgrade = !has_body && std::ranges::none_of(request.headers.All("upgrade"), is_h2c);
  }
  std::string host = Lower(std::string_view(request.authority).substr(0, PortAt(request.authority)));
  if (host.ends_with('.')) host.pop_back();
  return Destination{std::move(host), std::move(*path)};
}

// Both parsers reject line breaks in names and values.
std::string HeadForBackend(const Request& request, const Client& client) {
  std::string head;
  head.reserve(512);
  head.append(request.method).append(" ").append(request.target).append(" HTTP/1.1\r\n");
  ForEachHeaderForBackend(request, client, [&head](std::string_view name, std::string_view value) {
    head.append(name).append(": ").append(value).append("\r\n");
  });
  head.append("\r\n");
  return head;
}

wire::Headers HeadersForBackend(const Request& request, const Client& client) {
  wire::Headers headers;
  ForEachHeaderForBackend(request, client, [&headers](std::string_view name, std::string_view value) {
    headers.Add(std::string(name), std::string(value));
  });
  return headers;
}

bool IsHopByHop(std::string_view name) {
  return name == "connection" || name == "keep-alive" || name == "proxy-connection" || name == "te" ||
         name == "trailer" || name == "transfer-encoding" || name == "upgrade";
}

void PrepareResponse(wire::Headers& headers, std::string_view date) {
  const std::vector<std::string> options = ConnectionOptions(headers);
  headers.RemoveIf([&options](const auto& field) {
    return IsHopByHop(field.first) || std::ranges::find(options, field.first) != options.end();
  });
  if (!headers.Has("date")) headers.Add("date", date);
  if (!headers.Has("server")) headers.Add("server", "kubeproof");
}

bool IsIdempotent(std::string_view method) {
  return method == "GET" || method == "HEAD" || method == "PUT" || method == "DELETE" || method == "OPTIONS" ||
         method == "TRACE";
}

std::string HttpDate(WallTime time) {
  constexpr const char* kDays[] = {"Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"};  // from 1970-01-01 on
  constexpr const char* kMonths[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                     "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
  const std::string text = FormatRfc3339(time);
  return std::string(kDays[time.time_since_epoch() / 24h % 7]) + ", " + text.substr(8, 2) + " " +
         kMonths[ParseInt(text.substr(5, 2)).value_or(1) - 1] + " " + text.substr(0, 4) + " " + text.substr(11, 8) +
         " GMT";
}

}  // namespace kp::ingress
