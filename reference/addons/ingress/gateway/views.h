// The fields of the kinds of the Gateway API. What is absent reads as the default that the published definitions have.
// Source: sigs.k8s.io/gateway-api v1.6.3 apis/v1.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/views/metadata.h"
#include "reference/api/views/part.h"
#include "reference/client/object_key.h"

namespace kp::ingress::gateway {

inline constexpr char kGroup[] = "gateway.networking.k8s.io";

using Items = api::View<api::Value>;

// To a parent, a backend or a certificate; an entry of a ReferenceGrant; a kind of routes.
class ReferenceView : public api::PartView {
 public:
  using PartView::PartView;

  // Each of the two is also the default.
  bool Is(std::string_view group, std::string_view kind) const {
    return Field("group").AsString(group) == group && Field("kind").AsString(kind) == kind;
  }
  std::string Name() const { return Field("name").str(); }
  std::string Namespace(std::string_view own) const { return std::string(Field("namespace").AsString(own)); }
  std::string Key(std::string_view own_namespace) const { return client::MakeKey(Namespace(own_namespace), Name()); }
  int64_t Port() const { return Field("port").AsInt(); }  // 0: none
  // Of a parent.
  std::string_view SectionName() const { return Text("sectionName"); }
  // Of a backend.
  int64_t Weight() const { return Field("weight").AsInt(1); }
  Items Filters() const { return Field("filters").items(); }  // see FilterView
};

class GrantView : public api::MetadataView {
 public:
  using MetadataView::MetadataView;

  // See ReferenceView.
  Items From() const { return object()["spec"]["from"].items(); }
  Items To() const { return object()["spec"]["to"].items(); }
};

class ClassView : public api::MetadataView {
 public:
  using MetadataView::MetadataView;

  std::string_view Controller() const { return object()["spec"]["controllerName"].AsString(); }
  bool HasParameters() const { return object()["spec"].Has("parametersRef"); }
};

class ListenerView : public api::PartView {
 public:
  using PartView::PartView;

  std::string_view Name() const { return Text("name"); }
  std::string_view Hostname() const { return Text("hostname"); }  // "": all
  int Port() const { return static_cast<int>(Field("port").AsInt()); }
  std::string_view Protocol() const { return Text("protocol"); }
  bool IsHttps() const { return Protocol() == "HTTPS"; }
  bool TerminatesTls() const { return Field("tls")["mode"].AsString("Terminate") == "Terminate"; }
  Items Certificates() const { return Field("tls")["certificateRefs"].items(); }  // see ReferenceView
  Items RouteKinds() const { return Field("allowedRoutes")["kinds"].items(); }    // the same
  std::string_view RoutesFrom() const { return Field("allowedRoutes")["namespaces"]["from"].AsString("Same"); }
  const api::Value& NamespaceSelector() const { return Field("allowedRoutes")["namespaces"]["selector"]; }
};

class AddressView : public api::PartView {
 public:
  using PartView::PartView;

  bool IsIp() const { return Field("type").AsString("IPAddress") == "IPAddress"; }
  std::string Address() const { return Field("value").str(); }  // "": any
};

class GatewayView : public api::MetadataView {
 public:
  using MetadataView::MetadataView;

  std::string_view ClassName() const { return object()["spec"]["gatewayClassName"].AsString(); }
  Items Listeners() const { return object()["spec"]["listeners"].items(); }           // see ListenerView
  Items RequestedAddresses() const { return object()["spec"]["addresses"].items(); }  // see AddressView
  Items Addresses() const { return object()["status"]["addresses"].items(); }         // the same
  bool HasParameters() const { return object()["spec"]["infrastructure"].Has("parametersRef"); }
  bool ValidatesClients() const { return object()["spec"]["tls"].Has("frontend"); }
};

// Of a path, a header or a query parameter; a header of a filter.
class PatternView : public api::PartView {
 public:
  using PartView::PartView;

  std::string_view Type(std::string_view otherwise) const { return Field("type").AsString(otherwise); }
  std::string Name() const { return Field("name").str(); }
  std::string Content(std::string_view otherwise = "") const { return std::string(Field("value").AsString(otherwise)); }
};

class MatchView : public api::PartView {
 public:
  using PartView::PartView;

  PatternView Path() const { return Field("path"); }
  std::string_view Method() const { return Text("method"); }
  Items Headers() const { return Field("headers").items(); }              // see PatternView
  Items QueryParameters() const { return Field("queryParams").items(); }  // the same
};

class HeaderFilterView : public api::PartView {
 public:
  using PartView::PartView;

  Items Set() const { return Field("set").items(); }  // see PatternView
  Items Add() const { return Field("add").items(); }  // the same
  Items Remove() const { return Field("remove").items(); }
};

// Of a redirect or of a rewrite.
class UrlFilterView : public api::PartView {
 public:
  using PartView::PartView;

  std::string Scheme() const { return Field("scheme").str(); }
  std::string Hostname() const { return Field("hostname").str(); }
  int Port() const { return static_cast<int>(Field("port").AsInt()); }
  int StatusCode() const { return static_cast<int>(Field("statusCode").AsInt(302)); }
  std::string_view PathType() const { return Field("path")["type"].AsString(); }  // "": the path stays
  std::string FullPath() const { return Field("path")["replaceFullPath"].str(); }
  std::string Prefix() const { return Field("path")["replacePrefixMatch"].str(); }
};

class MirrorFilterView : public api::PartView {
 public:
  using PartView::PartView;

  ReferenceView Backend() const { return Field("backendRef"); }
  double Share() const {
    const api::Value& fraction = Field("fraction");
    if (fraction.is_null()) return Field("percent").AsDouble(100) / 100;
    return fraction["numerator"].AsDouble() / fraction["denominator"].AsDouble(100);
  }
};

class CorsFilterView : public api::PartView {
 public:
  using PartView::PartView;

  Items Origins() const { return Field("allowOrigins").items(); }
  Items Methods() const { return Field("allowMethods").items(); }
  Items Headers() const { return Field("allowHeaders").items(); }
  Items Exposed() const { return Field("exposeHeaders").items(); }
  bool AllowsCredentials() const { return Field("allowCredentials").AsBool(); }
  int64_t MaxAgeSeconds() const { return Field("maxAge").AsInt(5); }
};

class FilterView : public api::PartView {
 public:
  using PartView::PartView;

  std::string_view Type() const { return Text("type"); }
  HeaderFilterView RequestHeaders() const { return Field("requestHeaderModifier"); }
  HeaderFilterView ResponseHeaders() const { return Field("responseHeaderModifier"); }
  UrlFilterView Redirect() const { return Field("requestRedirect"); }
  UrlFilterView Rewrite() const { return Field("urlRewrite"); }
  MirrorFilterView Mirror() const { return Field("requestMirror"); }
  CorsFilterView Cors() const { return Field("cors"); }
};

class RuleView : public api::PartView {
 public:
  using PartView::PartView;

  Items Matches() const { return Field("matches").items(); }       // see MatchView
  Items Filters() const { return Field("filters").items(); }       // see FilterView
  Items Backends() const { return Field("backendRefs").items(); }  // see ReferenceView
  std::string_view RequestTimeout() const { return Field("timeouts")["request"].AsString(); }
  std::string_view BackendTimeout() const { return Field("timeouts")["backendRequest"].AsString(); }
  bool HasRetries() const { return value().Has("retry"); }
  bool HasSessions() const { return value().Has("sessionPersistence"); }
};

class RouteView : public api::MetadataView {
 public:
  using MetadataView::MetadataView;

  Items Parents() const { return object()["spec"]["parentRefs"].items(); }  // see ReferenceView
  Items Hostnames() const { return object()["spec"]["hostnames"].items(); }
  Items Rules() const { return object()["spec"]["rules"].items(); }  // see RuleView
};

}  // namespace kp::ingress::gateway
