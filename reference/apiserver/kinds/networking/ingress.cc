// Ingresses and their classes. Source: kubernetes pkg/apis/networking/validation, ValidateIngressSpec,
// ValidateIngressClass; plugin/pkg/admission/network/defaultingressclass.
#include "reference/api/ip_address.h"
#include "reference/api/policy/default_ingress_class.h"
#include "reference/apiserver/kinds/domain_path.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/networking/network_checks.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kClassAnnotation = "kubernetes.io/ingress.class";
constexpr size_t kMaxControllerBytes = 250;

void CheckHost(const Checked& host) {
  const bool wildcard = host.text().find('*') != std::string_view::npos;
  host.Invalid(wildcard ? api::CheckWildcardDns1123Subdomain(host.text()) : api::CheckDns1123Subdomain(host.text()));
}

void CheckNoAddress(const Checked& host) {
  if (api::IpAddress::Parse(host.text())) host.Invalid("must be a DNS name, not an IP address");
}

// An object of the same namespace.
void CheckReference(const Checked& reference) {
  const Checked group = reference["apiGroup"];
  if (group.is_set()) group.Invalid(api::CheckDns1123Subdomain(group.text()));
  for (const char* field : {"kind", "name"}) {
    const Checked part = reference[field];
    if (part.empty()) {
      part.Required(std::string(field) + " is required");
    } else {
      part.Invalid(api::CheckPathSegment(part.text()));
    }
  }
}

void CheckServicePort(const Checked& backend) {
  const Checked port = backend["service"]["port"];
  const Value none("");
  if (!port["name"].empty() && port["number"].number() != 0) {
    backend.Holding(none).Invalid("cannot set both port name & port number");
  } else if (!port["name"].empty()) {
    port["name"].Invalid(api::CheckPortName(port["name"].text()));
  } else if (port["number"].number() != 0) {
    CheckPortNumber(port["number"]);
  } else {
    backend.Required("port name or number is required");
  }
}

void CheckBackend(const Checked& backend) {
  const Value none("");
  const Checked resource = backend["resource"];
  const Checked service = backend["service"];
  if (resource.is_set() && service.is_set()) {
    backend.Holding(none).Invalid("cannot set both resource and service backends");
  } else if (resource.is_set()) {
    CheckReference(resource);
  } else if (service.is_set()) {
    if (!service["name"].empty()) service["name"].Invalid(api::CheckDns1035Label(service["name"].text()));
    CheckServicePort(backend);
  } else {
    backend.Holding(none).Invalid("resource or service backend is required");
  }
}

void CheckPath(const Checked& rule) {
  const Checked type = rule["pathType"];
  const Checked path = rule["path"];
  if (!type.is_set()) return type.Required("pathType must be specified");
  const bool exact = type.text() == "Exact" || type.text() == "Prefix";
  if (!exact && type.text() != "ImplementationSpecific") {
    type.NotSupported({"Exact", "ImplementationSpecific", "Prefix"});
  } else if (!path.text().starts_with('/') && (exact || !path.empty())) {
    path.Invalid("must be an absolute path");
  }
  if (exact && !path.empty()) {
    for (const char* part : {"//", "/./", "/../", "%2f", "%2F"}) {
      if (path.text().find(part) != std::string_view::npos)
        path.Invalid("must not contain '" + std::string(part) + "'");
    }
    for (const char* end : {"/..", "/."}) {
      if (path.text().ends_with(end)) path.Invalid("cannot end with '" + std::string(end) + "'");
    }
  }
  CheckBackend(rule["backend"]);
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked fallback = spec["defaultBackend"];
  if (spec["rules"].empty() && !fallback.is_set()) {
    spec.Holding(spec["rules"].value()).Invalid("either `defaultBackend` or `rules` must be specified");
  }
  if (fallback.is_set()) CheckBackend(fallback);
  for (const Checked& rule : spec["rules"]) {
    if (!rule["host"].empty()) {
      CheckNoAddress(rule["host"]);
      CheckHost(rule["host"]);
    }
    for (const Checked& path : rule["http"]["paths"]) CheckPath(path);
  }
  for (const Checked& tls : spec["tls"]) {
    for (const Checked& host : tls["hosts"]) CheckHost(host);
    if (!tls["secretName"].empty()) tls["secretName"].Invalid(api::CheckDns1123Subdomain(tls["secretName"].text()));
  }
  const Checked name = spec["ingressClassName"];
  if (name.is_set()) name.Invalid(api::CheckDns1123Subdomain(name.text()));
  return causes;
}

Value WithDefaultIngressClass(const HookContext& context, const Value& object) {
  const WatchCache& cache = context.storage->Cache(api::BuiltinKind("networking.k8s.io", "v1", "IngressClass"));
  std::vector<Value> classes;
  for (const auto& [key, entry] : cache.objects()) classes.push_back(entry.object);
  const std::string name = api::DefaultIngressClassOf(classes);
  return name.empty() ? object : object.With({"spec", "ingressClassName"}, name);
}

// The annotation is older than the field.
ApiResult<Value> AdmitCreate(const HookContext& context, const Value& object) {
  const Value& annotation = object["metadata"]["annotations"][kClassAnnotation];
  const Value& name = object["spec"]["ingressClassName"];
  if (annotation.is_null() && name.is_null()) return WithDefaultIngressClass(context, object);
  if (annotation.is_null() || name.is_null() || annotation == name) return object;
  return ApiStatus::Invalid("networking.k8s.io", "Ingress", object["metadata"]["name"].AsString(),
                            {api::InvalidCause("annotations." + std::string(kClassAnnotation), annotation,
                                               "must match `ingressClassName` when both are specified")});
}

// Source: pkg/registry/networking/ingress/strategy.go.
std::vector<std::string> WarnOfClassAnnotation(const Value& object, const Value& old) {
  const bool is_annotated = object["metadata"]["annotations"].Has(kClassAnnotation);
  if (!old.is_null() || !is_annotated || object["spec"].Has("ingressClassName")) return {};
  return {"annotation \"" + std::string(kClassAnnotation) +
          "\" is deprecated, please use 'spec.ingressClassName' instead"};
}

FieldCauses ValidateStatus(const Value& object, const Value& /*old*/) {
  FieldCauses causes;
  const Checked status(object["status"], "status", causes);
  for (const Checked& address : status["loadBalancer"]["ingress"]) {
    if (!address["ip"].empty()) address["ip"].Invalid(api::CheckIp(address["ip"].text()));
    const Checked host = address["hostname"];
    if (host.empty()) continue;
    host.Invalid(api::CheckDns1123Subdomain(host.text()));
    CheckNoAddress(host);
  }
  return causes;
}

FieldCauses ValidateClass(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  if (spec["controller"].text().size() > kMaxControllerBytes) spec["controller"].TooLong(kMaxControllerBytes);
  CheckDomainPath(spec["controller"]);
  const Checked parameters = spec["parameters"];
  if (!parameters.is_set()) return causes;
  CheckReference(parameters);
  const std::string_view scope = parameters["scope"].text();
  const Checked ns = parameters["namespace"];
  if (scope == "Namespace") {
    if (ns.is_set()) {
      ns.Invalid(api::CheckDns1123Label(ns.text()));
    } else {
      ns.Required("`parameters.scope` is set to 'Namespace'");
    }
  } else if (scope != "Cluster") {
    parameters["scope"].NotSupported({"Cluster", "Namespace"});
  } else if (ns.is_set()) {
    ns.Forbidden("`parameters.scope` is set to 'Cluster'");
  }
  return causes;
}

}  // namespace

KindHooks IngressHooks() {
  return {.admit_create = AdmitCreate,
          .validate = Validate,
          .validate_status = ValidateStatus,
          .warn = WarnOfClassAnnotation};
}

KindHooks IngressClassHooks() { return {.validate = ValidateClass}; }

}  // namespace kp::apiserver
