// Requests from outside, through an Ingress or a Gateway, to pods whose page is their name.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"
#include "fixtures/clients/ingress_client.h"

namespace kp::conformance {

// Where requests are sent.
class Entrance {
 public:
  Entrance(Value ingress) : ingress_(std::move(ingress)) {}  // NOLINT: implicit
  static Entrance At(std::string address);

  Result<transport::HttpResponse> Ask(Context& t, const fixtures::IngressRequest& request) const;

 private:
  Value ingress_;
  std::string address_;
};

// A pod and a Service for each name.
void CreateApps(Context& t, const std::vector<std::string>& names);

// The page, or else the status code, or else why there is no response.
std::string Visit(Context& t, const Entrance& entrance, const fixtures::IngressRequest& request);

struct Routed {
  fixtures::IngressRequest request;
  std::string answer;
};

// All of them in one pass, so that no 404 comes from a time before the rules took effect.
void ExpectRoutes(Context& t, const Entrance& entrance, const std::vector<Routed>& routes);

// The head of the request, as the pod has received it, in lower case.
std::string ReceivedHead(Context& t, const Entrance& entrance, fixtures::IngressRequest request);
void ExpectLine(Context& t, const std::string& head, const std::string& line);

fixtures::SiteCertificate CertificateOf(Context& t, const std::string& host);
Value TlsSecret(std::string_view name, const fixtures::SiteCertificate& site);

}  // namespace kp::conformance
