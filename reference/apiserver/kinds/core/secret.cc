#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/core/config_data.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"
#include "reference/wire/key_pair.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

// stringData is written only: its entries go over those of data.
Value Defaults(const Value& object) {
  Value out = object;
  for (const api::Member& entry : object["stringData"].members()) {
    out = out.With({"data", entry.key.text()}, Base64Encode(entry.value.AsString()));
  }
  return out.Without("stringData");
}

void RequireKey(const Value& object, std::string_view key, FieldCauses& causes) {
  if (!object["data"].Has(key)) causes.push_back(api::RequiredCause(api::KeyPath("data", key)));
}

void RequireJson(const Value& object, std::string_view key, FieldCauses& causes) {
  RequireKey(object, key, causes);
  if (!object["data"].Has(key)) return;
  const Result<Value> parsed = api::ParseJson(Base64Decode(object["data"][key].AsString()).value_or(""));
  if (!parsed.ok() || !(parsed->is_object() || parsed->is_null())) {
    causes.push_back(
        api::InvalidCause(api::KeyPath("data", key), "<secret contents redacted>", "is not a JSON object"));
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  CheckConfigKeys(object["data"], "data", causes);
  if (DecodedBytes(object["data"]) > kMaxConfigBytes) causes.push_back(api::TooLongCause("data", kMaxConfigBytes));
  const std::string_view type = object["type"].AsString();
  const Value& data = object["data"];
  if (type == "kubernetes.io/dockerconfigjson") RequireJson(object, ".dockerconfigjson", causes);
  if (type == "kubernetes.io/dockercfg") RequireJson(object, ".dockercfg", causes);
  if (type == "kubernetes.io/ssh-auth" && data["ssh-privatekey"].empty()) {
    causes.push_back(api::RequiredCause("data[ssh-privatekey]"));
  }
  if (type == "kubernetes.io/tls") {
    RequireKey(object, "tls.crt", causes);
    RequireKey(object, "tls.key", causes);
  }
  if (type == "kubernetes.io/basic-auth" && !data.Has("username") && !data.Has("password")) {
    causes.push_back(api::RequiredCause("data[username]"));
    causes.push_back(api::RequiredCause("data[password]"));
  }
  if (type == "kubernetes.io/service-account-token" &&
      object["metadata"]["annotations"]["kubernetes.io/service-account.name"].empty()) {
    causes.push_back(api::RequiredCause("metadata.annotations[kubernetes.io/service-account.name]"));
  }
  return causes;
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) { return CheckImmutable(object, old, {"data"}); }

std::vector<std::string> Warn(const Value& object, const Value&) {
  if (object["type"].AsString() != "kubernetes.io/tls") return {};
  const auto entry = [&](std::string_view key) { return Base64Decode(object["data"][key].AsString()).value_or(""); };
  std::string fault = wire::FaultOfKeyPair(entry("tls.crt"), entry("tls.key"));
  return fault.empty() ? std::vector<std::string>() : std::vector<std::string>{std::move(fault)};
}

}  // namespace

KindHooks SecretHooks() {
  return {.defaults = Defaults, .validate = Validate, .validate_update = ValidateUpdate, .warn = Warn};
}

}  // namespace kp::apiserver
