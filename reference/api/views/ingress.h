// The fields of an Ingress and of an IngressClass.
#pragma once

#include <string_view>

#include "reference/api/views/metadata.h"
#include "reference/api/views/part.h"

namespace kp::api {

// Names the class of an Ingress as spec.ingressClassName does, and is older.
inline constexpr std::string_view kIngressClassAnnotation = "kubernetes.io/ingress.class";
inline constexpr std::string_view kDefaultIngressClassAnnotation = "ingressclass.kubernetes.io/is-default-class";

class IngressBackendView : public PartView {
 public:
  using PartView::PartView;

  std::string_view ServiceName() const { return Field("service")["name"].AsString(); }  // "" of a resource
  // One of the two is set.
  std::string_view PortName() const { return Field("service")["port"]["name"].AsString(); }
  int64_t PortNumber() const { return Field("service")["port"]["number"].AsInt(); }
};

class IngressPathView : public PartView {
 public:
  using PartView::PartView;

  std::string_view Path() const { return Text("path"); }
  bool IsExact() const { return Text("pathType") == "Exact"; }
  IngressBackendView Backend() const { return Field("backend"); }
};

class IngressRuleView : public PartView {
 public:
  using PartView::PartView;

  std::string_view Host() const { return Text("host"); }                // "": all
  View<Value> Paths() const { return Field("http")["paths"].items(); }  // see IngressPathView
};

class IngressTlsView : public PartView {
 public:
  using PartView::PartView;

  View<Value> Hosts() const { return Field("hosts").items(); }
  std::string_view SecretName() const { return Text("secretName"); }
};

class IngressView : public MetadataView {
 public:
  using MetadataView::MetadataView;

  // By the field, or else by the annotation; "" without both.
  std::string_view ClassName() const {
    return object()["spec"]["ingressClassName"].AsString(Annotation(kIngressClassAnnotation));
  }
  IngressBackendView DefaultBackend() const { return object()["spec"]["defaultBackend"]; }
  View<Value> Rules() const { return object()["spec"]["rules"].items(); }  // see IngressRuleView
  View<Value> Tls() const { return object()["spec"]["tls"].items(); }      // see IngressTlsView
  const Value& Addresses() const { return object()["status"]["loadBalancer"]["ingress"]; }
};

class IngressClassView : public MetadataView {
 public:
  using MetadataView::MetadataView;

  std::string_view Controller() const { return object()["spec"]["controller"].AsString(); }
};

}  // namespace kp::api
