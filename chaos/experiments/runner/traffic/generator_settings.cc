#include "chaos/experiments/runner/traffic/generator_settings.h"

#include "reference/base/strings.h"

namespace kp::chaos {

using api::Obj;
using api::Value;

namespace {

const std::map<Protocol, std::string> kProtocolNames = {
    {Protocol::kHttp, "http"}, {Protocol::kGrpc, "grpc"}, {Protocol::kTcp, "tcp"}, {Protocol::kCommand, "command"}};

}  // namespace

TrafficRequest TrafficRequest::FromValue(const Value& value) {
  TrafficRequest request{.tls = value["tls"].AsBool(),
                         .version = value["version"].str(),
                         .method = std::string(value["method"].AsString("GET")),
                         .path = std::string(value["path"].AsString("/")),
                         .body = Base64Decode(value["body"].AsString()).value_or(""),
                         .status = value["status"].AsInt(),
                         .expected = Base64Decode(value["expect"].AsString()).value_or(""),
                         .may_be_redirected = value["mayBeRedirected"].AsBool(),
                         .is_health_check = value["isHealthCheck"].AsBool(),
                         .is_query = value["isQuery"].AsBool()};
  for (const auto& [protocol, name] : kProtocolNames) {
    if (value["protocol"].AsString() == name) request.protocol = protocol;
  }
  return request;
}

Value TrafficRequest::ToValue() const {
  return Obj({{"protocol", kProtocolNames.at(protocol)},
              {"tls", tls},
              {"version", version},
              {"method", method},
              {"path", path},
              {"body", Base64Encode(body)},
              {"status", status},
              {"expect", Base64Encode(expected)},
              {"mayBeRedirected", may_be_redirected},
              {"isHealthCheck", is_health_check},
              {"isQuery", is_query}});
}

std::string TrafficRequest::ToString() const {
  if (protocol == Protocol::kTcp) return "a TCP handshake";
  if (protocol == Protocol::kCommand) return "the command " + path;
  const std::string over = tls ? " over TLS" : "";
  if (is_query) return "the query" + over;
  if (protocol == Protocol::kGrpc) return (path == kGrpcHealthCheck ? "the gRPC health check" : "gRPC " + path) + over;
  return method + " " + path + (version == "2" ? " with HTTP/2" : "") + over;
}

std::string TrafficRequest::Url(const std::string& host) const {
  if (protocol == Protocol::kCommand) return "command:" + path;
  return kProtocolNames.at(protocol) + (tls ? "s://" : "://") + host + (protocol == Protocol::kTcp ? "" : path);
}

Value GeneratorSettings::Extras() const {
  Value listed = Value::EmptyArray();
  for (const TrafficRequest& request : requests) listed = listed.Append(request.ToValue());
  Value named = Value::EmptyObject();
  for (const auto& [name, value] : headers) named = named.With(name, value);
  return Obj({{"requests", listed},
              {"headers", named},
              {"connections", connections},
              {"clients", clients},
              {"serverName", server_name},
              {"command", Value::Array({command.begin(), command.end()})},
              {"triesOffline", tries_offline},
              {"directory", directory}});
}

void GeneratorSettings::SetExtras(const Value& extras) {
  if (!extras["requests"].empty()) requests.clear();
  for (const Value& request : extras["requests"].items()) requests.push_back(TrafficRequest::FromValue(request));
  for (const api::Member& header : extras["headers"].members())
    headers[std::string(header.key.text())] = header.value.str();
  connections = extras["connections"].AsString("new");
  clients = std::max<int64_t>(extras["clients"].AsInt(clients), 1);
  server_name = extras["serverName"].str();
  for (const Value& word : extras["command"].items()) command.push_back(word.str());
  tries_offline = extras["triesOffline"].AsBool();
  directory = extras["directory"].str();
}

}  // namespace kp::chaos
