#include "chaos/experiments/runner/plan/traffic_spec.h"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "reference/api/names.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"

namespace kp::chaos {

using api::Value;

namespace {

// Each new connection holds a port of the pod and an entry of the node's connection tracking for a minute or two.
constexpr int kMostNewConnections = 500;
constexpr int kMostRequests = 5000;
constexpr int kMostCommands = 50;
constexpr int kMostRunningCommands = 120;

Status BadSetting(const std::string& name, const std::string& why) {
  return {Code::kInvalidArgument, name + ": " + why};
}

bool IsHttpToken(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
  });
}

bool IsRequestTarget(std::string_view text) {
  return text.starts_with('/') && std::ranges::all_of(text, [](char c) { return c > ' ' && c < 127; });
}

std::map<std::string, std::string> ByLowerName(const Value& object) {
  std::map<std::string, std::string> found;
  for (const api::Member& member : object.members()) found[Lower(member.key.text())] = member.value.str();
  return found;
}

std::string_view WithoutOperator(std::string_view text, std::string_view sign) {
  text = Trim(text);
  if (ConsumePrefix(text, sign)) ConsumePrefix(text, "=");
  return Trim(text);
}

Status CheckPace(const TrafficSpec& spec, const std::string& timeout_name) {
  const bool is_command = spec.protocol == Protocol::kCommand;
  const bool only_connects = spec.protocol == Protocol::kTcp || spec.connections == "new";
  const int least = is_command ? 1 : 5;
  const int most = is_command ? kMostCommands : only_connects ? kMostNewConnections : kMostRequests;
  if (spec.rate < least || spec.rate > most) {
    return BadSetting("rate", "expected " + std::to_string(least) + " to " + std::to_string(most) + " " + spec.unit() +
                                  " per second");
  }
  const Duration longest = is_command ? 60s : 10s;
  if (spec.timeout < 100ms || spec.timeout > longest)
    return BadSetting(timeout_name, "expected a duration from 100ms to " + FormatDuration(longest));
  if (is_command && spec.rate * Seconds(spec.timeout) > kMostRunningCommands) {
    return BadSetting("rate", "with this timeout, more than " + std::to_string(kMostRunningCommands) +
                                  " commands could run at the same time");
  }
  return Status::Ok();
}

Status CheckRequest(const TrafficSpec& spec) {
  if (!spec.path.empty() && !IsRequestTarget(spec.path)) return BadSetting("path", "expected a path such as /cart");
  if (spec.protocol != Protocol::kGrpc) {
    const bool is_word = std::ranges::all_of(spec.method, [](char c) { return c >= 'A' && c <= 'Z'; });
    if (!is_word || spec.method == "CONNECT") return BadSetting("method", "expected a method such as POST");
    if (spec.method == "HEAD" && !spec.expected.empty()) return BadSetting("expect", "a response to HEAD has no body");
    if (spec.method.empty() || spec.method == "GET" || spec.method == "HEAD" || !spec.path.empty()) return Status::Ok();
    return BadSetting("method", spec.method + " may change data, so it needs a path");
  }
  if (spec.method.empty()) return spec.body.empty() ? Status::Ok() : BadSetting("method", "a message needs one");
  if (!spec.health_service.empty()) return BadSetting("method", "it cannot be combined with a health check's service");
  if (IsRequestTarget(spec.method) && Split(spec.method, '/').size() == 3) return Status::Ok();
  return BadSetting("method", "expected a gRPC method such as /shop.Cart/Get");
}

}  // namespace

Status CheckLiteralHeader(const std::string& name, const std::string& value) {
  if (!IsHttpToken(name) || value.find_first_of(std::string_view("\r\n\0", 3)) != std::string::npos)
    return BadSetting("header", Quote(name) + " has an invalid name or value");
  const std::string lower = Lower(name);
  if (lower == "content-length" || lower == "transfer-encoding" || lower == "connection")
    return BadSetting("header", name + " is set by the client");
  for (const std::string_view end : {"authorization", "cookie", "api-key", "apikey", "token", "password", "secret"}) {
    if (value.empty() || !lower.ends_with(end)) continue;
    return BadSetting("header", name + " would appear in reports; take it from a Secret or an environment variable");
  }
  return Status::Ok();
}

Result<std::map<std::string, std::string>> HeadersFromVariables(const std::map<std::string, std::string>& variables,
                                                                const ReadVariable& read) {
  std::map<std::string, std::string> headers;
  for (const auto& [name, variable] : variables) {
    const std::string value = read ? read(variable) : "";
    if (value.empty() || value.find_first_of("\r\n") != std::string::npos) {
      // A user may have written the header's value in place of the variable's name.
      const bool is_name = variable.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == std::string::npos;
      return Status(Code::kFailedPrecondition, "the header " + name + " needs one line in the environment variable " +
                                                   (is_name ? variable : "that it names"));
    }
    headers[name] = value;
  }
  return headers;
}

Result<std::map<std::string, std::string>> HeadersOfSecret(std::map<std::string, std::string> entries) {
  // The Secret of a ServiceAccount's token also has these two.
  if (entries.contains("token")) {
    for (const char* key : {"ca.crt", "namespace"}) entries.erase(key);
  }
  std::map<std::string, std::string> headers;
  for (const auto& [key, text] : entries) {
    const std::string value(Trim(text));
    if (value.find_first_of("\r\n") != std::string::npos)
      return Status(Code::kFailedPrecondition, "the key " + key + " has several lines, so it cannot be a header");
    headers[key == "token" ? "authorization" : Lower(key)] = key == "token" ? "Bearer " + value : value;
  }
  return headers;
}

Result<TrafficSpec> TrafficSpec::Parse(const Value& text, const std::string& default_namespace) {
  const std::string service = text["service"].str();
  const size_t slash = service.find('/');
  const Value& call = text.Has("grpc") ? text["grpc"] : text["http"];
  TrafficSpec spec{.name = text["name"].str(),
                   .ns = slash == std::string::npos ? default_namespace : service.substr(0, slash),
                   .service = service.substr(slash + 1),
                   .port = text["port"].is_int() ? std::to_string(text["port"].AsInt()) : text["port"].str(),
                   .ingress = text["ingress"].str(),
                   .image = text["image"].str(),
                   .tls_secret = text["tls"]["secret"].str(),
                   .server_name = text["tls"]["serverName"].str(),
                   .version = call["version"].str(),
                   .method = call["method"].str(),
                   .path = call["path"].str(),
                   .body = call["body"].str(),
                   .status = call["status"].AsInt(),
                   .expected = call["expect"].str(),
                   .health_service = call["healthService"].str(),
                   .headers = ByLowerName(call["headers"]),
                   .header_secret = call["headersFrom"]["secret"].str(),
                   .header_variables = ByLowerName(call["headersFrom"]["env"]),
                   .command_image = text["command"]["image"].str(),
                   .command_secret = text["command"]["envFrom"]["secret"].str(),
                   .connections = std::string(text["connections"].AsString("both"))};
  using enum Protocol;
  for (const auto& [key, protocol] :
       {std::pair("http", kHttp), {"grpc", kGrpc}, {"tcp", kTcp}, {"command", kCommand}}) {
    if (text.Has(key)) spec.protocol = protocol;
  }
  for (const api::Member& label : text["labels"].members())
    spec.labels[std::string(label.key.text())] = label.value.str();
  if (text.Has("tls")) spec.tls = text["tls"]["enabled"].AsBool(true);
  for (const Value& word : text["command"]["run"].items()) spec.command.push_back(word.str());
  spec.rate = static_cast<int>(text["rate"].AsInt(spec.protocol == kCommand ? kDefaultCommandRate : spec.rate));
  const Result<Duration> timeout = ParseDuration(text["timeout"].AsString("3s"));
  if (!timeout.ok()) return BadSetting("timeout", timeout.status().message());
  spec.timeout = *timeout;
  if (call.Has("message")) {
    const auto message = Base64Decode(call["message"].AsString());
    if (!message) return BadSetting("message", "expected a protobuf message in base64");
    spec.body = *message;
  }
  if (spec.service.empty() && spec.command_image.empty())
    return BadSetting("service", "it is required, except for a command with an image");
  if (Status valid = spec.Check(); !valid.ok()) return valid;
  return spec;
}

Status TrafficSpec::Check(Names names) const {
  for (const std::string& object : {ns, service, ingress, tls_secret, header_secret, command_secret}) {
    if (!object.empty() && !api::CheckDns1123Subdomain(object).empty())
      return BadSetting("name", Quote(object) + " is not the name of an object");
  }
  const Status valid = CheckSettings(names == Names::kFlags ? "request-timeout" : "timeout");
  return valid.ok() || names == Names::kKeys ? valid : Status(valid.code(), "--" + valid.message());
}

Status TrafficSpec::CheckSettings(const std::string& timeout_name) const {
  constexpr size_t kLargestBody = 32 * 1024;  // it travels in an environment variable
  if (Status valid = CheckPace(*this, timeout_name); !valid.ok()) return valid;
  if (Status valid = CheckRequest(*this); !valid.ok()) return valid;
  if (body.size() > kLargestBody) return BadSetting("body", "it is larger than 32 KiB");
  for (const auto& [header, value] : headers) {
    if (Status valid = CheckLiteralHeader(header, value); !valid.ok()) return valid;
  }
  for (const auto& [header, variable] : header_variables) {
    if (Status valid = CheckLiteralHeader(header, ""); !valid.ok()) return valid;
  }
  const bool has_tls_settings = !tls_secret.empty() || !server_name.empty();
  const bool sends_requests = protocol != Protocol::kTcp && protocol != Protocol::kCommand;
  if (has_tls_settings && (tls == false || !sends_requests)) return BadSetting("tls", "this traffic does not use it");
  if (!ingress.empty() && !sends_requests) return BadSetting("ingress", "it carries only HTTP and gRPC");
  return Status::Ok();
}

std::string TrafficSpec::unit() const {
  return protocol == Protocol::kTcp ? "handshakes" : protocol == Protocol::kCommand ? "commands" : "requests";
}

Result<Objective> Objective::Parse(const Value& text) {
  Objective objective{.name = reports::Printable(text["name"].str()), .traffic = text["traffic"].str()};
  if (text.Has("successRate")) {
    if (Status valid = objective.SetSuccessRate(text["successRate"].AsString()); !valid.ok())
      return BadSetting("successRate", valid.message());
  }
  for (const int percent : {50, 90, 95, 99}) {
    const std::string key = "p" + std::to_string(percent);
    if (!text.Has(key)) continue;
    if (Status valid = objective.SetPercentile(percent, text[key].AsString()); !valid.ok())
      return BadSetting(key, valid.message());
  }
  if (objective.empty()) return BadSetting("traffic", "add successRate, or a percentile such as p99");
  return objective;
}

Status Objective::SetSuccessRate(std::string_view text) {
  text = WithoutOperator(text, ">");
  double percent = 0;
  const char* end = std::from_chars(text.data(), text.data() + text.size(), percent).ptr;
  if (text.substr(static_cast<size_t>(end - text.data())) != "%" || !(percent > 0 && percent <= 100))
    return {Code::kInvalidArgument, "expected a percentage such as \">= 99.5%\""};
  success_rate = percent;
  return Status::Ok();
}

Status Objective::SetPercentile(int percent, std::string_view text) {
  const Result<Duration> limit = ParseDuration(WithoutOperator(text, "<"));
  if (!limit.ok() || *limit <= 0s) return {Code::kInvalidArgument, "expected a duration such as \"< 300ms\""};
  percentiles[percent] = *limit;
  return Status::Ok();
}

}  // namespace kp::chaos
