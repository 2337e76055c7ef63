// serviceaccounts/token: signs a token for a service account.
// Claims: https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/
#include <memory>

#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/api/views/metadata.h"
#include "reference/api/views/pod.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/auth/node_restriction.h"
#include "reference/apiserver/endpoints/endpoint.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/part_admission.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::MetadataView;
using api::Value;

namespace {

constexpr int64_t kMinSeconds = 600;
constexpr int64_t kMaxSeconds = int64_t{1} << 32;
constexpr int kNodeBindingRelease = 31;

const api::Kind& RequestKind() { return api::BuiltinKind("authentication.k8s.io", "v1", "TokenRequest"); }

int64_t UnixSeconds(WallTime time) {
  return std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count();
}

api::FieldCauses CheckRequest(const Value& spec) {
  api::FieldCauses causes;
  const Value& seconds = spec["expirationSeconds"];
  if (seconds.AsInt() < kMinSeconds) {
    causes.push_back(
        api::InvalidCause("spec.expirationSeconds", seconds, "may not specify a duration less than 10 minutes"));
  }
  if (seconds.AsInt() > kMaxSeconds) {
    causes.push_back(
        api::InvalidCause("spec.expirationSeconds", seconds, "may not specify a duration larger than 2^32 seconds"));
  }
  return causes;
}

Value Named(const Value& object) {
  return api::Obj({{"name", object["metadata"]["name"]}, {"uid", object["metadata"]["uid"]}});
}

// Whether a token of `account` may live as long as `object`, which `ref` names.
ApiStatus CheckBound(const Value& account, const Value& ref, const Value& object) {
  const Value& name = account["metadata"]["name"];
  if (ref["kind"] == Value("Pod") && object["spec"]["serviceAccountName"] != name) {
    return ApiStatus::BadRequest("cannot bind token for serviceaccount " + Quote(name.AsString()) +
                                 " to pod running with different serviceaccount name.");
  }
  if (ref["uid"].empty() || ref["uid"] == object["metadata"]["uid"]) return {};
  return ApiStatus::Conflict(
      "", ref["kind"].AsString(), ref["name"].AsString(),
      "the UID in the bound object reference (" + ref["uid"].str() +
          ") does not match the UID in record. The object might have been deleted and then recreated");
}

// One request, once it is read. The steps follow each other in this order.
class TokenRequest : public std::enable_shared_from_this<TokenRequest> {
 public:
  TokenRequest(Backend& backend, SharedCall call, Value request)
      : backend_(backend), call_(std::move(call)), request_(std::move(request)) {}

  void FindAccount() {
    backend_.storage.Get(KeyOf(*call_),
                         backend_.alive.Wrap([self = shared_from_this()](const ApiResult<Value>& account) {
                           if (!account.ok()) return self->call_->Answer(account.error());
                           self->account_ = *account;
                           self->FindBoundObject();
                         }));
  }

 private:
  void FindBoundObject() {
    const Value& ref = request_["spec"]["boundObjectRef"];
    if (!ref.is_object()) return Sign();
    const std::string kind = ref["kind"].str();
    if (kind == "Node" && backend_.registry.release() < kNodeBindingRelease) {
      return call_->Answer(ApiStatus::BadRequest(
          "cannot bind token to a Node object as the \"ServiceAccountTokenNodeBinding\" feature-gate is disabled"));
    }
    if (kind != "Pod" && kind != "Secret" && kind != "Node") {
      return call_->Answer(ApiStatus::BadRequest("cannot bind token to object of type " + kind));
    }
    const ObjectKey key{&api::BuiltinKind("", "v1", kind), kind == "Node" ? "" : call_->info.ns, ref["name"].str()};
    backend_.storage.Get(key, backend_.alive.Wrap([self = shared_from_this(), ref](const ApiResult<Value>& object) {
      if (!object.ok()) return self->call_->Answer(object.error());
      const ApiStatus status = CheckBound(self->account_, ref, *object);
      if (!status.ok()) return self->call_->Answer(status);
      self->bound_ = *object;
      self->FindNodeOfPod();
    }));
  }

  // A pod may name a node that does not exist. Its token then has only that name.
  void FindNodeOfPod() {
    const api::PodView pod(bound_);
    if (pod.Kind() != "Pod" || pod.NodeName().empty()) return Sign();
    const ObjectKey key{&api::BuiltinKind("", "v1", "Node"), "", std::string(pod.NodeName())};
    if (const WatchCache::Entry* cached = backend_.storage.Cache(*key.kind).Find(key.CacheKey())) {
      node_ = Named(cached->object);
      return Sign();
    }
    backend_.storage.Get(key, backend_.alive.Wrap([self = shared_from_this(), key](const ApiResult<Value>& node) {
      if (!node.ok() && !node.error().IsNotFound()) return self->call_->Answer(node.error());
      self->node_ = node.ok() ? Named(*node) : api::Obj({{"name", key.name}});
      self->Sign();
    }));
  }

  void Sign() {
    const MetadataView account(account_);
    const Value& spec = request_["spec"];
    const ApiStatus denied = RestrictNodeToken(call_->user, std::string(account.Name()), spec, bound_,
                                               StorageDriversOf(backend_.storage, bound_));
    if (!denied.ok()) return call_->Answer(denied);
    const WallTime now = backend_.env.Wall();
    const WallTime end = now + std::chrono::seconds(spec["expirationSeconds"].AsInt());
    const std::vector<std::string>& usual = backend_.tokens.audiences;
    const Value audiences =
        spec["audiences"].empty() ? Value::Array(std::vector<Value>(usual.begin(), usual.end())) : spec["audiences"];
    const std::string subject =
        "system:serviceaccount:" + std::string(account.Namespace()) + ":" + std::string(account.Name());
    const std::string id = backend_.random.Uuid();
    // Source: k8s.io/apiserver v0.37.3 pkg/authentication/serviceaccount/util.go.
    if (call_->audit != nullptr) {
      call_->audit->Annotate("authentication.kubernetes.io/issued-credential-id", "JTI=" + id);
    }
    const Value claims = api::Obj({{"iss", backend_.tokens.issuer},
                                   {"sub", subject},
                                   {"aud", audiences},
                                   {"exp", UnixSeconds(end)},
                                   {"iat", UnixSeconds(now)},
                                   {"nbf", UnixSeconds(now)},
                                   {"jti", id},
                                   {"kubernetes.io", Identity()}});
    const std::string token = backend_.tokens.signer->Sign(api::ToJson(claims));
    const Value status = api::Obj({{"token", token}, {"expirationTimestamp", FormatRfc3339(end)}});
    const Value answer = request_.With("status", status)
                             .With({"spec", "audiences"}, audiences)
                             .With({"metadata", "name"}, account.Name())
                             .With({"metadata", "namespace"}, account.Namespace())
                             .With({"metadata", "creationTimestamp"}, FormatRfc3339(now));
    call_->AnswerObject(201, RequestKind(), answer, now);
  }

  Value Identity() const {
    const Value identity =
        api::Obj({{"namespace", MetadataView(account_).Namespace()}, {"serviceaccount", Named(account_)}});
    if (bound_.is_null()) return identity;
    const api::PodView pod(bound_);
    if (pod.Kind() != "Pod") return identity.With(pod.Kind() == "Node" ? "node" : "secret", Named(bound_));
    const Value with_pod = identity.With("pod", Named(bound_));
    return node_.is_null() ? with_pod : with_pod.With("node", node_);
  }

  Backend& backend_;
  const SharedCall call_;
  const Value request_;
  Value account_;
  Value bound_;  // the object with which the token ends; null for none
  Value node_;   // the claim about the node of a bound pod; null for none
};

}  // namespace

void CreateToken(Backend& backend, const SharedCall& call) {
  const api::Kind& kind = RequestKind();
  if (!backend.tokens.signer) {
    return call->Answer(ApiStatus::InternalError("no service account signing key is configured"));
  }
  const ApiResult<Value> body = ReadObject(*call, backend.registry, kind);
  if (!body.ok()) return call->Answer(body.error());
  const Value request = api::ApplyDefaults(kind, *body);
  if (api::FieldCauses causes = CheckRequest(request["spec"]); !causes.empty()) {
    return call->Answer(ApiStatus::Invalid(kind.gvk.group, kind.gvk.kind, call->info.name, std::move(causes)));
  }
  const auto sign = [&backend, call](const Value& admitted) {
    std::make_shared<TokenRequest>(backend, call, admitted)->FindAccount();
  };
  AdmitPart(backend, call, {"CREATE", kind.gvk, request}, sign);
}

}  // namespace kp::apiserver
