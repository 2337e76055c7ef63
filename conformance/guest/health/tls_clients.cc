#include "conformance/guest/health/tls_clients.h"

#include <algorithm>
#include <array>

#include "conformance/guest/health/cluster_records.h"
#include "conformance/guest/health/node_pods.h"
#include "fixtures/servers/tls_from_pod.h"
#include "reference/base/strings.h"

namespace kp::conformance::health {
namespace {

using api::Value;
using fixtures::TlsExchange;

constexpr Duration kExchangeBudget = 10s;

// text of: OpenSSL's X509_verify_cert_error_string
bool HasUnknownIssuer(const TlsExchange& exchange) {
  const auto says = [&](const char* words) { return exchange.status.message().find(words) != std::string::npos; };
  return exchange.status.code() == Code::kUnauthenticated &&
         std::ranges::any_of(std::array{"issuer certificate", "self-signed", "the first certificate"}, says);
}

class TlsClients {
 public:
  TlsClients(Examination& exam, const Visit& visit) : exam_(exam), visit_(visit) {}

  // The address, the CA and the token are those that the kubelet has given to the container.
  void CheckApi() {
    const std::string directory = kAccountDirectory;
    const std::optional<std::string> place = Output({"env", "KUBERNETES_SERVICE_HOST", "KUBERNETES_SERVICE_PORT"});
    const std::optional<std::string> token = Output({"cat", directory + "/token"});
    const std::optional<std::string> ca = Output({"cat", directory + "/ca.crt"});
    if (!place || !token || !ca) return LeaveOut("a command could not be run");
    const std::vector<std::string_view> words = Split(*place, '\n');
    if (words.size() != 2) return Fail("in-cluster-api", "api", "containers lack KUBERNETES_SERVICE_HOST on", "");
    if (token->empty() || ca->empty()) {
      const auto is_mounted = [&](const Value& mount) { return mount["mountPath"] == Value(directory); };
      if (std::ranges::none_of(visit_.client["spec"]["containers"][0]["volumeMounts"].items(), is_mounted)) {
        return LeaveOut("admission has removed the pod's token");
      }
      return Fail("in-cluster-api", "api", "containers lack the token or the CA of their ServiceAccount on", "");
    }
    const std::string host(words[0]);
    const std::string request =
        "GET /api HTTP/1.1\r\nHost: kubernetes.default.svc\r\nAuthorization: Bearer " + *token + "\r\n\r\n";
    // Authorization may deny discovery to ServiceAccounts.
    const auto is_accepted = [](int status) { return status == 200 || status == 403; };
    const TlsExchange last = Repeat({Pipe(host, std::string(words[1])), host, *ca, request}, is_accepted);
    if (last.expiry) WarnOfExpiry(exam_, "the API server's certificate", *last.expiry);
    if (last.status.code() == Code::kAborted) return LeaveOut(last.status.message());
    if (last.status.code() == Code::kUnauthenticated) {
      return Fail("in-cluster-api", "api", "pods cannot verify the API server's certificate for " + host + " on",
                  last.status.message());
    }
    if (!last.status.ok())
      return Fail("in-cluster-api", "api", "TLS to the API server's Service fails from", last.status.message());
    if (is_accepted(last.http_status)) return;
    Fail("in-cluster-api", "api",
         last.http_status == 401 ? "the API server rejects the ServiceAccount tokens of pods on"
                                 : "the API server fails the requests of pods on",
         "the status is " + std::to_string(last.http_status));
  }

  // A firewall may keep pods away from the kubelet, so only its certificate matters.
  void ReadKubeletCertificate() {
    const std::string port =
        std::to_string(visit_.node["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"].AsInt());
    const std::string host = visit_.client["status"]["hostIP"].str();
    const TlsExchange exchange = fixtures::ExchangeFromPod(exam_.cluster(), {Pipe(host, port), host, "", ""}, 2s);
    if (exchange.expiry)
      WarnOfExpiry(exam_, "the serving certificate of the kubelet on " + visit_.name(), *exchange.expiry);
  }

  // The user's applications may trust a CA that this machine does not. No client accepts a wrong name or date.
  void CheckUrl(const ReachTarget& target) {
    const std::string request =
        "GET " + target.path + " HTTP/1.1\r\nHost: " + target.host + "\r\nConnection: close\r\n\r\n";
    const auto is_accepted = [](int status) { return status < 500; };
    fixtures::TlsFromPod call{Pipe(target.host, std::to_string(target.port)), target.host, target.ca_pem, request};
    if (call.ca_pem.empty() || HasUnknownIssuer(fixtures::ExchangeFromPod(exam_.cluster(), call, kExchangeBudget))) {
      exam_.Warn({"certificates", "the certificate of " + target.text +
                                      " was not verified, because its CA is unknown; SSL_CERT_FILE can name it"});
      call.ca_pem.clear();
    }
    const TlsExchange last = Repeat(call, is_accepted);
    if (last.status.code() == Code::kAborted)
      return exam_.LeaveOut(Weight::kEssential, target.text, last.status.message());
    if (last.expiry) WarnOfExpiry(exam_, "the certificate of " + target.text, *last.expiry);
    if (last.status.ok() && is_accepted(last.http_status)) return;
    Fail("egress", "reach", "requests to " + target.text + " fail from",
         last.status.ok() ? "the status is " + std::to_string(last.http_status) : last.status.message());
  }

 private:
  // Nothing if the command could not be run.
  std::optional<std::string> Output(const std::vector<std::string>& args) {
    const Response ran = RunIn(exam_, visit_.client, ImageCommand(exam_, args));
    return ran.ok() ? std::optional(std::string(Trim((*ran)["output"].AsString()))) : std::nullopt;
  }

  client::ExecRequest Pipe(const std::string& host, const std::string& port) const {
    if (visit_.tools == Tools::kPlain) return CommandIn(visit_.client, {"nc", host, port});
    return CommandIn(visit_.client, {"testpod", "pipe", host, port});
  }

  // Several servers may share the address, so one success is not enough, and a failure must recur.
  TlsExchange Repeat(const fixtures::TlsFromPod& call, const std::function<bool(int)>& is_accepted) {
    constexpr int kSuccesses = 3;
    constexpr int kFailures = 3;
    TlsExchange failed;
    for (int successes = 0, failures = 0; failures < kFailures && !exam_.options().interrupted();) {
      TlsExchange exchange = fixtures::ExchangeFromPod(exam_.cluster(), call, kExchangeBudget);
      if (exchange.status.ok() && is_accepted(exchange.http_status)) {
        if (++successes >= kSuccesses + 4 * failures) return exchange;
        continue;
      }
      failed = std::move(exchange);
      if (++failures < kFailures) exam_.Sleep(2s);
    }
    return failed;
  }

  void LeaveOut(const std::string& why) { exam_.LeaveOut(Weight::kFurther, "the use of tokens", why); }

  void Fail(const std::string& component, const std::string& column, const std::string& problem,
            const std::string& cause) {
    exam_.Mark(visit_.name(), column, CheckOutcome::kFailed);
    exam_.Fail({component, problem, visit_.name(), cause, {}, Outage::Blocks::kSome, visit_.name()});
  }

  Examination& exam_;
  const Visit& visit_;
};

}  // namespace

void CheckTlsClients(Examination& exam, const Visit& visit, const std::vector<NetworkPath>& paths) {
  if (visit.tools == Tools::kNone || visit.client.is_null()) return;
  const auto reaches = [&](const std::string& component, const std::string& host) {
    return std::ranges::any_of(paths, [&](const NetworkPath& path) {
      return path.from == visit.name() && path.route.component == component && path.has_worked && !path.is_lossy() &&
             (host.empty() || path.request.host == host);
    });
  };
  TlsClients clients(exam, visit);
  if (visit.has_volumes && reaches("in-cluster-api", "")) clients.CheckApi();
  clients.ReadKubeletCertificate();
  for (const ReachTarget& target : exam.options().reach) {
    if (target.protocol == ReachTarget::Protocol::kHttps && reaches("egress", target.host)) clients.CheckUrl(target);
  }
}

}  // namespace kp::conformance::health
