// Source: kubernetes pkg/registry/core/serviceaccount/strategy.go.
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kEnforced = "kubernetes.io/enforce-mountable-secrets";

// Nothing of a reference to a Secret counts but its name.
Value WithNamesAlone(const Value& object) {
  std::vector<Value> secrets;
  for (const Value& secret : object["secrets"].items()) {
    secrets.push_back(secret.Has("name") ? api::Obj({{"name", secret["name"]}}) : Value::EmptyObject());
  }
  return secrets.empty() ? object : object.With("secrets", Value::Array(std::move(secrets)));
}

Value PrepareCreate(const HookContext&, const Value& object) { return WithNamesAlone(object); }

Value PrepareUpdate(const HookContext&, const Value& object, const Value&) { return WithNamesAlone(object); }

std::vector<std::string> Warn(const Value& object, const Value& old) {
  const auto enforces = [](const Value& account) { return account["metadata"]["annotations"].Has(kEnforced); };
  if (!enforces(object) || enforces(old)) return {};
  return {api::KeyPath("metadata.annotations", kEnforced) +
          ": deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets"};
}

}  // namespace

KindHooks ServiceAccountHooks() {
  return {.prepare_create = PrepareCreate, .prepare_update = PrepareUpdate, .warn = Warn, .returns_deleted = true};
}

}  // namespace kp::apiserver
