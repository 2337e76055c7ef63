#include "reference/apiserver/admission/described.h"

#include <initializer_list>
#include <utility>
#include <vector>

#include "reference/api/codecs/typed_json.h"
#include "reference/apiserver/auth/authz.h"
#include "reference/apiserver/rest/call.h"
#include "reference/cel/library/access.h"

namespace kp::apiserver {

using api::Obj;
using api::Value;

namespace {

// As Go writes it. Webhooks tell "no subresource" by the absence of the field.
Value WithoutEmpty(Value object, std::initializer_list<const char*> names) {
  for (const char* name : names) {
    if (object[name].empty()) object = object.Without(name);
  }
  return object;
}

Value UserInfo(const User& user) {
  std::vector<api::Member> extra;
  for (const auto& [name, values] : user.extra) {
    extra.push_back({api::Key(name), Value::Array({values.begin(), values.end()})});
  }
  const Value info = Obj({{"username", user.name},
                          {"uid", user.uid},
                          {"groups", Value::Array({user.groups.begin(), user.groups.end()})},
                          {"extra", Value::Object(std::move(extra))}});
  return WithoutEmpty(info, {"username", "uid", "groups", "extra"});
}

// A patch is described as the creation or the update that it is.
Value OptionsOf(const AdmissionRequest& request) {
  if (request.operation == "CONNECT") return {};
  const std::string kind = request.operation == "CREATE"   ? "CreateOptions"
                           : request.operation == "DELETE" ? "DeleteOptions"
                                                           : "UpdateOptions";
  Value options = request.options.is_null() ? Value::EmptyObject() : request.options;
  options = options.With("kind", kind).With("apiVersion", "meta.k8s.io/v1");
  if (request.context.call == nullptr || request.operation == "DELETE") return options;
  const transport::HttpRequest& http = request.context.call->request;
  if (request.context.dry_run) options = options.With("dryRun", api::Arr({"All"}));
  for (const char* name : {"fieldManager", "fieldValidation"}) {
    if (!http.Query(name).empty()) options = options.With(name, http.Query(name));
  }
  return options;
}

cel::Value Typed(const api::Kind& kind, const api::GroupVersionKind& form, const Value& object) {
  if (object.is_null()) return {};
  return form == kind.gvk ? ForExpressions(kind, object) : cel::Value::FromJson(object);
}

// Of the user of the request, or of a service account.
Attributes AttributesOf(const User& user, const cel::AccessQuestion& question) {
  Attributes asked{.user = user, .verb = question.verb, .is_resource = question.path.empty()};
  if (!question.account.empty()) {
    const std::string accounts = "system:serviceaccounts";
    asked.user = {.name = "system:serviceaccount:" + question.account_namespace + ":" + question.account,
                  .uid = "",
                  .groups = {accounts, accounts + ":" + question.account_namespace, std::string(kAuthenticatedGroup)},
                  .extra = {}};
  }
  asked.group = question.group;
  asked.version = "*";
  asked.resource = question.resource;
  asked.subresource = question.subresource;
  asked.ns = question.ns;
  asked.name = question.name;
  asked.path = question.path;
  asked.field_selector = question.fields;
  return asked;
}

void AddAuthorizer(const AdmissionRequest& request, cel::Variables& variables) {
  const Authorizer* authorizer = request.context.authorizer;
  if (authorizer == nullptr) return;
  const cel::AskAccess ask = [authorizer, user = *request.context.user](const cel::AccessQuestion& question) {
    const Verdict verdict = authorizer->Authorize(AttributesOf(user, question));
    return cel::AccessAnswer{.allowed = verdict.allowed, .reason = verdict.reason};
  };
  cel::AccessQuestion own;
  own.group = request.kind.gvk.group;
  own.resource = request.kind.plural;
  own.subresource = request.subresource;
  own.ns = request.NamespaceName();
  own.name = request.Name();
  variables["authorizer"] = cel::MakeAuthorizer(ask);
  variables["authorizer.requestResource"] = cel::MakeResourceCheck(ask, own);
}

}  // namespace

Value Described(const AdmissionRequest& request, const api::Kind& as) {
  const auto kind_of = [&request](const api::Kind& kind) {
    const api::GroupVersionKind& gvk = request.form.kind.empty() ? kind.gvk : request.form;
    return Obj({{"group", gvk.group}, {"version", gvk.version}, {"kind", gvk.kind}});
  };
  const auto resource_of = [](const api::Kind& kind) {
    return Obj({{"group", kind.gvk.group}, {"version", kind.gvk.version}, {"resource", kind.plural}});
  };
  const Value whole = Obj({{"kind", kind_of(as)},
                           {"resource", resource_of(as)},
                           {"subResource", request.subresource},
                           {"requestKind", kind_of(request.kind)},
                           {"requestResource", resource_of(request.kind)},
                           {"requestSubResource", request.subresource},
                           {"name", request.Name()},
                           {"namespace", request.NamespaceName()},
                           {"operation", request.operation},
                           {"userInfo", UserInfo(*request.context.user)},
                           {"dryRun", request.context.dry_run},
                           {"options", OptionsOf(request)}});
  return WithoutEmpty(whole, {"subResource", "requestSubResource", "name", "namespace"});
}

cel::Value ForExpressions(const api::Kind& kind, const Value& object) {
  return cel::Value::FromJson(
      api::AsTyped(kind, object.With("apiVersion", kind.api_version()).With("kind", kind.gvk.kind)));
}

cel::Variables VariablesOf(const AdmissionRequest& request) {
  static const api::Kind& namespaces = api::BuiltinKind("", "v1", "Namespace");
  cel::Variables variables = {{"object", Typed(request.kind, request.object_kind(), request.object)},
                              {"oldObject", Typed(request.kind, request.object_kind(), request.old)},
                              {"request", cel::Value::FromJson(Described(request, request.kind))},
                              {"namespaceObject", Typed(namespaces, namespaces.gvk, request.Namespace())}};
  AddAuthorizer(request, variables);
  return variables;
}

cel::Variables VariablesOf(const AdmissionRequest& request, const api::Kind& as) {
  cel::Variables variables = VariablesOf(request);
  if (&as == &request.kind) return variables;
  variables["request"] = cel::Value::FromJson(Described(request, as));
  if (request.object_kind() != request.kind.gvk) return variables;
  variables["object"] = Typed(as, as.gvk, request.object);
  variables["oldObject"] = Typed(as, as.gvk, request.old);
  return variables;
}

}  // namespace kp::apiserver
