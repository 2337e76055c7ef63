#include "reference/containers/runtime/http_action.h"

#include <memory>
#include <utility>

#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"
#include "reference/containers/network/dial_words.h"
#include "reference/containers/registry/url.h"

namespace kp::containers {
namespace {

using api::Value;
using transport::HttpResponse;

constexpr int kMostRequests = 10;

std::string HostWithoutPort(const Url& url) {
  return url.HasPort() ? url.host.substr(0, url.host.rfind(':')) : url.host;
}

bool IsRedirect(int status) {
  return status == 301 || status == 302 || status == 303 || status == 307 || status == 308;
}

Url FirstPage(const HttpAction& action) {
  const Value& get = action.get;
  const std::string path = get["path"].str();
  std::string host = get["host"].empty() ? action.pod_address : get["host"].str();
  if (host.find(':') != std::string::npos) host = "[" + host + "]";
  return {.secure = get["scheme"].AsString() == "HTTPS",
          .host = host + ":" + std::to_string(get["port"].AsInt()),
          .target = path.starts_with("/") ? path : "/" + path};
}

// Keeps itself until its answer is there.
class Visitor : public std::enable_shared_from_this<Visitor> {
 public:
  Visitor(runtime::Env& env, InNetwork inside, const HttpAction& action, Completion<Result<HttpResponse>> done)
      : env_(env),
        inside_(std::move(inside)),
        page_(FirstPage(action)),
        deadline_(env.Now() + action.limit),
        done_(std::move(done)) {
    for (const Value& header : action.get["httpHeaders"].items()) {
      headers_.Add(Lower(header["name"].AsString()), header["value"].str());
    }
    if (!headers_.Has("user-agent")) {
      headers_.Add("user-agent",
                   "kube-" + std::string(action.purpose) + "/" + kKubernetesMajor + "." + kKubernetesMinor);
    }
    if (!headers_.Has("accept")) headers_.Add("accept", "*/*");
    if (headers_.Get("accept").empty()) headers_.Remove("accept");
  }

  void Ask() {
    ++requests_;
    const Duration left = deadline_ - env_.Now();
    if (left <= Duration(0)) return Fail(Status(Code::kDeadlineExceeded, "no answer in time"));
    transport::HttpClientOptions options;
    options.endpoints = {page_.Address()};
    options.http2 = false;
    options.dial_timeout = left;
    if (page_.secure) {
      options.tls.mode = transport::TlsOptions::Mode::kTls;
      options.tls.insecure = true;
    }
    auto created = transport::HttpClient::Create(env_, options);
    if (!created.ok()) {
      return env_.Post([self = shared_from_this(), status = created.status()] { self->Fail(status); });
    }
    client_ = std::move(*created);
    transport::HttpClientRequest request;
    request.target = page_.target;
    request.headers = headers_;
    request.timeout = left;
    inside_([&] {
      client_->Send(std::move(request),
                    [self = shared_from_this()](const Result<HttpResponse>& answer) { self->OnAnswer(answer); });
    });
  }

 private:
  // As Go's client does.
  void Fail(const Status& why) {
    const bool late = why.code() == Code::kDeadlineExceeded;
    const std::string url = (page_.secure ? "https://" : "http://") + page_.Address() + page_.target;
    done_(Status(why.code(), "Get " + Quote(url) + ": " +
                                 (late ? "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
                                       : DialWords(why))));
  }

  void OnAnswer(const Result<HttpResponse>& answer) {
    // Its code is on the stack.
    env_.Post([client = std::shared_ptr(std::move(client_))] {});
    if (!answer.ok()) return Fail(answer.status());
    const std::string location(IsRedirect(answer->status) ? answer->headers.Get("location") : "");
    if (location.empty()) return done_(answer);
    Result<Url> next = page_.Resolve(location);
    if (!next.ok() || HostWithoutPort(*next) != HostWithoutPort(page_)) return done_(answer);
    if (requests_ == kMostRequests) {
      return done_(Status(Code::kUnavailable, "Get " + Quote(location) + ": stopped after 10 redirects"));
    }
    // The host that a header names is of the first address alone.
    if (location.find("://") != std::string::npos) headers_.Remove("host");
    page_ = std::move(*next);
    env_.Post([self = shared_from_this()] { self->Ask(); });
  }

  runtime::Env& env_;
  const InNetwork inside_;
  Url page_;
  const Time deadline_;
  const Completion<Result<HttpResponse>> done_;
  transport::Headers headers_;
  int requests_ = 0;
  std::unique_ptr<transport::HttpClient> client_;
};

}  // namespace

void Perform(runtime::Env& env, const InNetwork& inside, const HttpAction& action,
             Completion<Result<HttpResponse>> done) {
  std::make_shared<Visitor>(env, inside, action, std::move(done))->Ask();
}

}  // namespace kp::containers
