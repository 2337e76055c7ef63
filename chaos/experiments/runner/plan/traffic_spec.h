// The traffic that an experiment or an audit sends from a pod, and the objectives by which it is judged.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::chaos {

enum class Protocol : unsigned char { kUnknown, kHttp, kGrpc, kTcp, kCommand };

inline constexpr int kDefaultCommandRate = 5;

// What is left open here is derived from the Service and its pods, or found out by trying.
// In the path and the body of HTTP requests, this stands for a number that no other request has.
inline constexpr std::string_view kRequestNumber = "{n}";

struct TrafficSpec {
  std::string name;
  std::string ns;
  std::string service;                        // only a command can do without one
  std::string port;                           // a name or a number; "": the first TCP port
  std::string ingress;                        // "": requests go directly to the Service
  std::string image;                          // of kubeproof; "": that of the agents
  std::map<std::string, std::string> labels;  // of the pod, for admission policies and NetworkPolicies
  Protocol protocol = Protocol::kUnknown;
  std::optional<bool> tls;
  std::string tls_secret;  // with any of ca.crt, tls.crt and tls.key
  std::string server_name;
  std::string version;  // of HTTP: "1.1", "2" or ""
  std::string method;   // "POST", or "/shop.Cart/Get" for gRPC
  std::string path;
  std::string body;      // for gRPC, the encoded message
  int64_t status = 0;    // 0: any below 400
  std::string expected;  // a text in the body of each HTTP response
  std::string health_service;
  std::map<std::string, std::string> headers;
  std::string header_secret;
  std::map<std::string, std::string> header_variables;  // the names of this process's environment variables, by header
  std::vector<std::string> command;
  std::string command_image;  // "": that of the Service's pods
  std::string command_secret;
  std::string connections = "both";  // or "new" or "persistent"
  int rate = 50;                     // per second
  Duration timeout = 3s;

  // Parses an entry of spec.traffic, which the schema has checked.
  static Result<TrafficSpec> Parse(const api::Value& text, const std::string& default_namespace);
  // An error begins with the name of the setting, such as "rate: " or "--rate: ".
  enum class Names : unsigned char { kKeys, kFlags };
  Status Check(Names names = Names::kKeys) const;

  bool IsNumbered() const {
    return protocol == Protocol::kHttp && (path + body).find(kRequestNumber) != std::string::npos;
  }
  // The plural noun for what is sent.
  std::string unit() const;
  std::string PodName(const std::string& run) const { return "kubeproof-traffic-" + run + "-" + name; }

 private:
  Status CheckSettings(const std::string& timeout_name) const;
};

// Refuses what cannot be a header, and credentials, because experiments are copied into journals and reports.
Status CheckLiteralHeader(const std::string& name, const std::string& value);

// Reads an environment variable. Returns "" if it is not set.
using ReadVariable = std::function<std::string(const std::string&)>;

// Returns the values of headers, given the names of their variables. kFailedPrecondition if one is not set.
Result<std::map<std::string, std::string>> HeadersFromVariables(const std::map<std::string, std::string>& variables,
                                                                const ReadVariable& read);

// Each key of a Secret is the name of a header, except that `token` is a bearer token.
Result<std::map<std::string, std::string>> HeadersOfSecret(std::map<std::string, std::string> entries);

struct Objective {
  std::string name;
  std::string traffic;
  std::optional<double> success_rate;   // in percent
  std::map<int, Duration> percentiles;  // {99: 300ms}

  static Result<Objective> Parse(const api::Value& text);
  // Parse ">= 99.5%" and "< 300ms". The operators are optional.
  Status SetSuccessRate(std::string_view text);
  Status SetPercentile(int percent, std::string_view text);
  bool empty() const { return !success_rate && percentiles.empty(); }
};

}  // namespace kp::chaos
