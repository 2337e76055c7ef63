// Fetches one document of an image registry, following redirects and answering its requests for credentials.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "reference/base/completion.h"
#include "reference/containers/registry/answer.h"
#include "reference/containers/registry/challenge.h"
#include "reference/containers/registry/login.h"
#include "reference/containers/registry/url.h"
#include "reference/transport/http.h"
#include "reference/transport/upload.h"

namespace kp::containers {

// On the way to "https://host:port"; "" for none.
using ProxyOf = std::function<std::string(std::string_view server)>;

// Is called for each response of a server whose certificate was not verified, or that has none.
using OnUnverified = std::function<void(const std::string& host)>;

struct FetchOptions {
  std::string ca_pem;                           // whose certificates are believed
  std::optional<Login> login;                   // told to the registry, and to who gives tokens for it
  std::string login_from = "imagePullSecrets";  // where a user gives one
  std::string scope;                            // what tokens are to be good for, beside what the registry says
  bool unverified = false;                      // certificates are not looked at
  std::string certificate_pem;                  // shown to who asks for one; "": none
  std::string key_pem;
  transport::Headers headers;   // for the registry, and for who gives tokens for it
  Duration dial_timeout = 15s;  // a name may have to be looked up
  ProxyOf proxy = {};
  bool tries_port_443 = false;  // if a cleartext URL has no port, and port 80 cannot be reached
  // Set if the user named `ca_pem`. A cleartext address that turns out to speak TLS is then verified, too.
  OnUnverified on_unverified = {};
};

// What a registry is asked but for a document: "POST" begins an upload, "PUT" ends it.
struct RegistryRequest {
  std::string method;
  Url url;
  transport::Headers headers;
  std::string body;
  bool elsewhere = false;  // where the registry has sent us: who we are is its own business
  // Of content that a digest names: it may come from anywhere, and one part after the other.
  std::optional<int64_t> size = {};
  bool once = false;  // not again where that may help: another will be asked, or in another way
  std::optional<transport::UploadBody> upload = {};  // in place of `body`
};

// One request at a time.
class Fetcher {
 public:
  using Sink = std::function<Status(std::string_view bytes)>;

  Fetcher(runtime::Env& env, FetchOptions options);
  ~Fetcher();

  // The body goes to `sink` as it comes. kNotFound, kPermissionDenied, kUnavailable.
  void Get(const Url& url, const std::string& accept, Sink sink, Completion<Status> done);
  void Fetch(RegistryRequest request, Sink sink, Completion<Status> done);
  // Any status from 200 to 299 is a success here.
  void Send(RegistryRequest request, Completion<Status> done);
  // Where the last answer says to go on, by its `location`.
  Result<Url> Next() const;
  // The digest of what was asked for, as the last answer has it; "" where it has none.
  const std::string& digest() const { return digest_; }
  bool was_answered() const { return was_answered_; }  // the last request, whatever the answer was
  int status() const { return status_; }               // of the last response; 0 without one
  const Url& url() const { return request_.url; }      // of the last request, after its redirects

 private:
  void Begin();
  void Ask();
  void AwaitMore();
  Status Take(std::string_view bytes);
  void OnAnswer(const Status& ended);
  void OnLoss(const Status& ended);
  bool WantsTls() const;
  void OnPart(const Status& ended);
  void OnRefusal(int status);
  void Follow();
  void Authorize();
  void AnswerBearer(const Challenge& challenge);
  void GetToken(Url realm, const Challenge& challenge);
  void PostRefreshToken(const Url& realm, const Challenge& challenge);
  void RequestToken(RegistryRequest request, Completion<Status> done);
  void OnToken(const Status& ended);
  void Finish(const Status& status);
  Result<std::unique_ptr<transport::HttpCall>> Call(transport::HttpClientRequest request);
  transport::HttpClientOptions ClientOptionsFor(const Url& url) const;
  Result<runtime::Env*> EnvTo(const std::string& server);

  runtime::Env& env_;
  FetchOptions options_;
  std::map<std::string, std::unique_ptr<runtime::Env>> proxied_;           // by the proxy's URL
  std::map<std::string, std::unique_ptr<transport::HttpClient>> clients_;  // by "https://host:port"
  std::string authorization_;                                              // the registry's, once it has asked
  std::unique_ptr<Fetcher> tokens_;                                        // asks who gives them
  std::string token_;                                                      // as it comes, in its document
  bool for_tokens_ = false;                                                // who it is was said at once
  RegistryRequest request_;
  Url start_;               // of the request, before any redirect
  bool local_tls_ = false;  // an address in cleartext has turned out to speak TLS
  std::string next_;        // as the answer has it
  std::string digest_;      // as well
  bool was_answered_ = false;
  int status_ = 0;
  std::string port_80_failure_;  // why this request went on to port 443
  bool compressed_ = false;      // parts of such answers cannot be asked for
  Sink sink_;
  Completion<Status> done_;
  int64_t received_ = 0;     // bytes that the sink has
  bool sink_full_ = false;   // it wants no more
  bool on_registry_ = true;  // not where it has sent us
  bool authorized_ = false;  // for this request
  int redirects_ = 0;
  int tries_ = 0;
  int breaks_ = 0;  // of connections
  runtime::Timer silence_;
  runtime::Timer pause_;  // before the next try
  std::unique_ptr<Answer> answer_;
  Alive alive_;
};

}  // namespace kp::containers
