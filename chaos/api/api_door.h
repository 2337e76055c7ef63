// The API server as one client sees it: a proxy that passes everything on, but for what is broken at the moment.
//
// Connections that are no longer HTTP, such as those of `kubectl exec`, pass only if an Interception takes them.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "chaos/api/broken_api.h"
#include "reference/client/kube.h"
#include "reference/transport/http.h"

namespace kp::chaos {

// Faults for a single request, in addition to those of the BrokenApi.
struct Interception {
  std::map<FaultKind, BrokenApi::Entry> faults;
  // Is given the status of the API server's response. If it returns false, the client gets no response.
  std::function<bool(int status)> on_response;
  // Is given the whole body of a response with the status 422.
  std::function<void(std::string_view body)> on_invalid = nullptr;
  // Is given the whole response, uncompressed and in JSON if the client accepts that, before the client gets any of it.
  // If it returns false, the client gets no response.
  std::function<bool(int status, std::string_view body)> on_whole = nullptr;
  // Takes the request. It either responds itself, or calls `proceed` at some time.
  std::function<void(const std::shared_ptr<transport::HttpResponder>& responder, runtime::Task proceed)> take = nullptr;
};

struct ApiDoorOptions {
  std::string name;  // of the client, see ApiCaller
  // Others can reach it as well: it speaks TLS, and its client shows a token. Not in the simulator.
  bool guarded = false;
  bool streams_lists = true;  // otherwise its client has to list before it watches
  std::function<Interception(const transport::HttpRequest&)> intercept = nullptr;
};

class ApiDoor final : private BrokenApi::Observer {
 public:
  // `api` acts with the rights that the client gets.
  static Result<std::unique_ptr<ApiDoor>> Open(runtime::Env& env, BrokenApi& broken, client::KubeClient& api,
                                               const ApiDoorOptions& options);
  ~ApiDoor() override;
  ApiDoor(const ApiDoor&) = delete;
  ApiDoor& operator=(const ApiDoor&) = delete;

  // How the client gets in.
  client::KubeClientOptions Way() const;
  // "https://127.0.0.1:40001"
  std::string Url() const;

 private:
  class Relay;
  struct Call {
    transport::HttpRequest request;
    std::shared_ptr<transport::HttpResponder> responder;
    std::string user_agent;
    std::string user;
    std::string resource;
    bool watches = false;
    bool streams_list = false;  // a watch that begins with all there is
    bool lists_since = false;   // a list that names a resourceVersion, as those of informers do
    bool lists_cached = false;  // a list that any cache may answer
    Interception own = {};
  };

  ApiDoor(runtime::Env& env, BrokenApi& broken, client::KubeClient& api, const ApiDoorOptions& options);
  Status Listen();
  Call CallOf(transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder) const;
  // Null unless it hits this request, which is counted.
  const BrokenApi::Entry* Hit(FaultKind kind, const Call& call);
  BrokenApi::Entry* Find(FaultKind kind, const Call& call);
  bool Draws(const Fault& what);
  void Handle(Call call);
  bool Refuses(const Call& call);
  // Counts it as an effect if the text changes.
  static std::string Tamper(BrokenApi::Entry* fault, std::string json);
  void Forward(Call call);
  std::string TargetOf(const Call& call);

  void OnBegin(const Fault& what) override;
  void OnEnd(const Fault& what) override;
  void CutWatches(const Fault& what, bool expired);
  void Release();

  runtime::Env& env_;
  BrokenApi& broken_;
  client::KubeClient& api_;
  const ApiDoorOptions options_;
  std::string token_;   // of a guarded one
  std::string ca_pem_;  // the same
  Random random_;
  std::map<uint64_t, std::unique_ptr<Relay>> relays_;
  uint64_t last_relay_ = 0;
  std::multiset<std::string> expired_;  // watches that cannot be resumed, by client and path
  std::deque<Call> held_;               // until events are to be had again
  std::unique_ptr<transport::HttpServer> server_;
  Alive alive_;
};

}  // namespace kp::chaos
