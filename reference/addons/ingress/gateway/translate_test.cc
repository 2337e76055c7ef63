#include "reference/addons/ingress/gateway/translate.h"

#include <gmock/gmock.h>

#include "reference/api/codecs/yaml.h"
#include "reference/api/views/conditions.h"

namespace kp::ingress::gateway {
namespace {

using api::Value;
using testing::HasSubstr;
using testing::StartsWith;

class GatewayTest : public testing::Test {
 protected:
  GatewayTest() {
    classes_.emplace("own", *api::ParseYaml("{metadata: {name: own}, spec: {controllerName: kubeproof.dev/gateway}}"));
    Put(services_, "web", "ports: [{port: 80}, {port: 81, appProtocol: kubernetes.io/h2c}]");
    PutGateway("edge");
  }

  // Its status stays.
  static void Put(Objects& objects, const std::string& name, const std::string& spec) {
    Value& place = objects["shop/" + name];
    const std::string metadata = "{namespace: shop, name: " + name + ", uid: " + name + "}";
    place = api::ParseYaml("{metadata: " + metadata + ", spec: {" + spec + "}}")->With("status", place["status"]);
  }
  void PutGateway(const std::string& name, const std::string& more = "") {
    Put(gateways_, name, "gatewayClassName: own, listeners: [{name: http, protocol: HTTP, port: 80}], " + more);
  }
  // With the backend "web", unless it has others.
  void PutRule(const std::string& rule) {
    const std::string backend =
        rule.find("backendRefs") == std::string::npos ? "backendRefs: [{name: web, port: 80}], " : "";
    Put(routes_, "route", "parentRefs: [{name: edge}], rules: [{" + backend + rule + "}]");
  }

  // Writes the statuses, as the controller does. Returns their number.
  size_t Sync() {
    now_ += 1s;
    last_ = Translate({classes_, gateways_, routes_, none_, none_, services_, none_, secrets_,
                       *ParseIpv4Range("10.0.0.0/30"), last_.assigned, unavailable_, now_});
    const auto write = [](Objects& objects, const std::vector<StatusChange>& changes) {
      for (const auto& [object, status] : changes) objects[client::KeyOf(object)] = object.With("status", status);
      return changes.size();
    };
    return write(classes_, last_.classes) + write(gateways_, last_.gateways) + write(routes_, last_.routes);
  }

  // "False Invalid: why".
  static std::string Said(const Value& part, std::string_view type) {
    const Value condition = api::ConditionOf(api::Obj({{"status", part}}), type);
    return condition["status"].str() + " " + condition["reason"].str() + ": " + condition["message"].str();
  }
  Value StatusOf(const std::string& gateway) {
    Sync();
    return gateways_.at("shop/" + gateway)["status"];
  }
  std::string AddressOf(const std::string& gateway) { return StatusOf(gateway)["addresses"][0]["value"].str(); }
  std::string RouteSays(std::string_view type) {
    Sync();
    return Said(routes_.at("shop/route")["status"]["parents"][0], type);
  }
  Decision Ask(const std::string& target, const wire::Headers& headers = {}) {
    Sync();
    Request request{"GET", target, "shop.x", headers};
    const Destination destination = *Resolve(request);
    return Decide(last_.table.ports.at("10.0.0.1:80"), request, destination, {"192.0.2.1"}, random_);
  }

  Objects classes_, gateways_, routes_, services_, none_;
  ByName<Result<wire::Credential>> secrets_;
  ByName<Status> unavailable_;
  Translation last_;
  WallTime now_;
  Random random_{1};
};

TEST_F(GatewayTest, WritesEachStatusOnce) {
  PutRule("");
  EXPECT_EQ(Sync(), 3);
  EXPECT_EQ(Sync(), 0);
}

TEST_F(GatewayTest, KeepsTheConditionsOfOthersAndTheTimesOfTransitions) {
  const Value before = StatusOf("edge")["conditions"].Append(api::Obj({{"type", "example.com/Checked"}}));
  gateways_["shop/edge"] = gateways_["shop/edge"].With({"status", "conditions"}, before);
  PutGateway("edge", "addresses: [{value: 10.0.0.9}]");
  const Value after = StatusOf("edge")["conditions"];
  EXPECT_EQ(after[0], before[0]);
  EXPECT_NE(after[1]["lastTransitionTime"], before[1]["lastTransitionTime"]);
  EXPECT_EQ(after[2], before[2]);
}

TEST_F(GatewayTest, GivesOutAnAddressAgainWhenItsGatewayHasGone) {
  PutGateway("second");
  PutGateway("third");
  EXPECT_EQ(Said(StatusOf("third"), "Programmed"), "False AddressNotAssigned: 10.0.0.0/30 has no free address");
  gateways_.erase("shop/edge");
  EXPECT_EQ(AddressOf("second"), "10.0.0.2");
  EXPECT_EQ(AddressOf("third"), "10.0.0.1");
}

TEST_F(GatewayTest, GivesAnAddressThatIsAskedForUnlessItIsTaken) {
  PutGateway("named", "addresses: [{value: 10.0.0.1}]");
  EXPECT_EQ(AddressOf("named"), "10.0.0.1");
  PutGateway("a-late", "addresses: [{value: 10.0.0.2}]");
  EXPECT_THAT(Said(StatusOf("a-late"), "Programmed"), StartsWith("False AddressNotUsable"));
  EXPECT_EQ(AddressOf("edge"), "10.0.0.2");
}

TEST_F(GatewayTest, TakesTheAddressFromAGatewayWithoutAClass) {
  Sync();
  classes_.clear();
  EXPECT_EQ(AddressOf("edge"), "");
  EXPECT_THAT(Said(StatusOf("edge"), "Programmed"), StartsWith("Unknown Pending"));
  EXPECT_TRUE(last_.table.ports.empty());
}

TEST_F(GatewayTest, ServesNoGatewayThatAsksForWhatItCannotDo) {
  for (const auto& [spec, reason] : {std::pair("tls: {frontend: {}}", "False Invalid:"),
                                     {"infrastructure: {parametersRef: {}}", "False InvalidParameters"},
                                     {"addresses: [{type: Hostname, value: a.x}]", "False UnsupportedAddress"}}) {
    PutGateway("edge", spec);
    EXPECT_THAT(Said(StatusOf("edge"), "Accepted"), StartsWith(reason));
    EXPECT_TRUE(last_.table.ports.empty());
  }
}

TEST_F(GatewayTest, ReportsAPortThatIsTakenAndTriesItAgain) {
  unavailable_["10.0.0.1:80"] = {Code::kUnavailable, "address already in use"};
  EXPECT_EQ(Said(StatusOf("edge")["listeners"][0], "Accepted"), "False PortUnavailable: address already in use");
  EXPECT_THAT(Said(StatusOf("edge"), "Programmed"), StartsWith("False"));
  EXPECT_TRUE(last_.table.ports.contains("10.0.0.1:80"));
}

TEST_F(GatewayTest, ReadsNoSecretWithoutAGrant) {
  Put(gateways_, "edge",
      "gatewayClassName: own, listeners: [{name: a, protocol: HTTPS, port: 443, "
      "tls: {certificateRefs: [{name: tls, namespace: bank}]}}]");
  Sync();
  EXPECT_TRUE(last_.secrets.empty());
}

TEST_F(GatewayTest, AcceptsNoRouteWithARuleThatItCannotFollow) {
  const std::string set = "filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [";
  const std::string rewrite = "filters: [{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch}}}]";
  for (const std::string& rule : std::vector<std::string>{
           "filters: [{type: ExternalAuth}]", "retry: {}", "timeouts: {request: soon}",
           "matches: [{path: {type: RegularExpression, value: '('}}]", "matches: [{path: {type: Fuzzy}}]",
           set + "{name: Content-Length, value: '0'}]}}]", set + R"({name: a, value: "b\r\nc: d"}]}}])",
           "filters: [{type: RequestRedirect, requestRedirect: {statusCode: 200}}]",
           "matches: [{path: {type: Exact}}], " + rewrite}) {
    PutRule(rule);
    EXPECT_THAT(RouteSays("Accepted"), StartsWith("False UnsupportedValue")) << rule;
    EXPECT_EQ(Ask("/").status, 404) << rule;
  }
}

TEST_F(GatewayTest, Answers500ForWhatItCannotResolve) {
  for (const auto& [rule, reason] :
       {std::pair("filters: [{type: ExtensionRef}]", "InvalidKind"),
        {"backendRefs: [{name: web, port: 80, filters: [{type: ExtensionRef}]}]", "InvalidKind"},
        {"backendRefs: [{name: web, port: 81}]", "UnsupportedProtocol"},
        {"backendRefs: [{name: web, port: 82}]", "BackendNotFound"},
        {"backendRefs: [{name: web, port: 80, weight: 0}]", "True"}}) {
    PutRule(rule);
    EXPECT_THAT(RouteSays("ResolvedRefs"), HasSubstr(reason)) << rule;
    EXPECT_EQ(Ask("/").status, 500) << rule;
  }
}

TEST_F(GatewayTest, MatchesAllOfATextWithARegularExpression) {
  PutRule(
      "matches: [{path: {type: RegularExpression, value: '/item/[0-9]+'}, "
      "queryParams: [{type: RegularExpression, name: q, value: 'a*'}]}]");
  EXPECT_EQ(Ask("/item/12?q").backend, "shop/web:80");
  EXPECT_EQ(Ask("/item/12/x?q").status, 404);
  EXPECT_EQ(Ask("/item/12").status, 404);
}

TEST_F(GatewayTest, SetsAHeaderThatTheClientDeclaresHopByHop) {
  PutRule("filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: Tier, value: low}]}}]");
  EXPECT_THAT(Ask("/", {{"connection", "tier"}}).head, HasSubstr("\r\ntier: low\r\n"));
}

TEST_F(GatewayTest, TakesTheShorterTimeoutThatIsNotZero) {
  for (const auto& [timeouts, shorter] : {std::pair("request: 2s, backendRequest: 1s", 1s),
                                          {"request: 0s, backendRequest: 3s", 3s},
                                          {"request: 2s, backendRequest: 0s", 2s},
                                          {"request: 0s", 0s}}) {
    PutRule(std::string("timeouts: {") + timeouts + "}");
    EXPECT_EQ(Ask("/").timeout, shorter) << timeouts;
  }
}

TEST_F(GatewayTest, DropsOnlyTheMirrorThatIsInvalid) {
  PutRule(
      "filters: [{type: RequestMirror, requestMirror: {backendRef: {name: absent, port: 80}}}, "
      "{type: RequestMirror, requestMirror: {backendRef: {name: web, port: 80}}}, "
      "{type: RequestMirror, requestMirror: {backendRef: {name: web, port: 80}, fraction: {numerator: 0}}}]");
  EXPECT_THAT(Ask("/").mirrors, testing::ElementsAre("shop/web:80"));
  EXPECT_THAT(RouteSays("ResolvedRefs"), StartsWith("False BackendNotFound"));
}

}  // namespace
}  // namespace kp::ingress::gateway
