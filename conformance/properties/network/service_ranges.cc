// The edges of the ranges from which Services get cluster IPs and node ports, including those of added ServiceCIDRs.
// The node ports are those of a cluster with the default configuration.
#include <algorithm>
#include <map>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/ipv4.h"

namespace kp::conformance {
namespace {

constexpr Rule kRangeOfAddresses{
    "A Service can have exactly the unused addresses of each range, except for its first and its last one.",
    "concepts/services-networking/cluster-ip-allocation/#allocation-examples", "20824c3c8f 86d0211b38"};
constexpr Rule kRangeOfPorts{"A Service can have exactly the unused node ports from 30000 to 32767.",
                             "concepts/services-networking/service/#type-nodeport", "3f77fd0ba4"};
constexpr Rule kAddressObject{"Each cluster IP has an IPAddress, which refers to its Service.",
                              "reference/networking/virtual-ips/#ip-address-objects", "db3f0659ce"};

constexpr const char* kAddedRanges[] = {"10.201.80.8/29", "10.201.82.0/23"};

// The first and the last number that a Service can have.
struct UsableRange {
  int64_t first = 0;
  int64_t last = 0;
  bool has_ports = false;
};

Value DrawRangeSteps(Draw& draw) {
  const Value frequent = draw.Between("frequent", 0, 3);
  return draw.List("steps", 2, 14, [&](Draw& inner) {
    return Obj({{"do", inner.Pick("do", {"create", "create", "create", "create", "delete", "ExternalName"})},
                {"range", inner.Flag("elsewhere", 4) ? Value(inner.Between("range", 0, 3)) : frequent},
                {"edge", inner.Pick("edge", {"first", "last"})},
                {"inwards", inner.Pick("inwards", {0, 0, 0, 1, -1, -2})}});
  });
}

class RangeTrial {
 public:
  RangeTrial(Trial& t, const std::vector<UsableRange>& ranges, const std::set<std::string>& foreign)
      : t_(t), ranges_(ranges), foreign_(foreign) {}

  void Play(const Value& step) {
    const UsableRange& range = ranges_[static_cast<size_t>(step["range"].AsInt()) % ranges_.size()];
    const int64_t inwards = step["inwards"].AsInt();
    const int64_t number = step["edge"] == Value("first") ? range.first + inwards : range.last - inwards;
    const Value value = range.has_ports ? Value(number) : Value(FormatIpv4(static_cast<uint32_t>(number)));
    const std::string key = api::ToJson(value);
    if (foreign_.contains(key)) return;
    if (step["do"] != Value("create") && holders_.contains(key)) Release(holders_[key], step["do"].str());
    Request(value, inwards >= 0 && !holders_.contains(key));
  }

 private:
  void Release(std::string name, const std::string& way) {
    std::erase_if(holders_, [&](const auto& entry) { return entry.second == name; });
    if (way == "delete") {
      t_.MustDelete(client::kServices, name);
      t_.EventuallyGone(client::kServices, name);
    } else {
      t_.MustPatch(client::kServices, name, client::PatchType::kMerge,
                   Yaml("{spec: {type: ExternalName, externalName: none.invalid}}"));
    }
    t_.Saw("released");
  }

  void Request(const Value& value, bool is_available) {
    const Value port = Obj({{"port", 80}});
    const Value spec = value.is_int() ? Obj({{"type", "NodePort"}, {"ports", Arr({port.With("nodePort", value)})}})
                                      : Obj({{"clusterIP", value}, {"ports", Arr({port})}});
    const std::string name = t_.Name("s" + std::to_string(count_++));
    const Rule& rule = value.is_int() ? kRangeOfPorts : kRangeOfAddresses;
    const std::string what = "the Service " + api::ToJson(spec);
    Value made;
    const auto send = [&]() -> Value {
      const Context::ApiResult result = t_.Create(client::kServices, Named(name).With("spec", spec));
      if (result.ok()) made = *result;
      return result.ok() ? "accepted" : "rejected";
    };
    // A fault can keep a value allocated until a repair, and so can a brief use of an address on Kubernetes.
    const auto is_left_to_repair = [&] {
      return t_.UnderFaults() ||
             (value.is_string() && HasStockApiserver(t_) && t_.Get(client::kIPAddresses, value.str()).ok());
    };
    const Value answer = send();
    if (!is_available) {
      t_.Equal(rule, what, answer, "rejected");
      return t_.Saw("rejected");
    }
    // The API server may learn of a range late.
    if (made.is_null() && !is_left_to_repair())
      t_.Becomes(
          rule, what, [&] { return is_left_to_repair() ? "accepted" : send(); }, "accepted");
    if (made.is_null()) return;
    const Value& address = made["spec"]["clusterIP"];
    t_.Equal(rule, "the value of " + what, value.is_int() ? made["spec"]["ports"][0]["nodePort"] : address, value);
    holders_[api::ToJson(value)] = holders_[api::ToJson(address)] = name;
    t_.Saw("accepted");
    const auto parent = [&] {
      const Context::ApiResult found = t_.Get(client::kIPAddresses, address.str());
      return found.ok() ? (*found)["spec"]["parentRef"]["name"] : Value();
    };
    if (!t_.UnderFaults()) t_.Becomes(kAddressObject, "the parent of the IPAddress " + address.str(), parent, name);
  }

  Trial& t_;
  const std::vector<UsableRange>& ranges_;
  const std::set<std::string>& foreign_;
  std::map<std::string, std::string> holders_;  // the names of Services, by the JSON of their values
  int count_ = 0;
};

}  // namespace

BEHAVIOUR("properties/network/service-ranges") {
  Value cidrs = t.MustGet(client::kServiceCIDRs, "kubernetes")["spec"]["cidrs"];
  for (const char* cidr : kAddedRanges) {
    const std::string name = t.UniqueName("range");
    t.MustCreate(client::kServiceCIDRs, Named(name).With({"spec", "cidrs"}, Arr({cidr})));
    t.EventuallyObject(client::kServiceCIDRs, name, "it is ready",
                       [](const Value& now) { return HasCondition(now, "Ready", "True"); });
    cidrs = cidrs.Append(cidr);
  }
  std::vector<UsableRange> ranges = {{30000, 32767, true}};
  for (const Value& cidr : cidrs.items()) {
    const std::optional<Ipv4Range> range = ParseIpv4Range(cidr.AsString());
    if (range) ranges.push_back({range->first + 1, range->last() - 1, false});
  }
  std::set<std::string> foreign;
  const Value all = t.Must(t.ListAt({client::kServices, "", "", ""}, {}), "list all Services");
  for (const Value& service : all["items"].items()) {
    for (const Value& address : service["spec"]["clusterIPs"].items()) foreign.insert(api::ToJson(address));
    for (const Value& port : service["spec"]["ports"].items()) foreign.insert(api::ToJson(port["nodePort"]));
    foreign.insert(api::ToJson(service["spec"]["healthCheckNodePort"]));
  }
  const auto check = [&](Trial& trial, const Value& input) {
    RangeTrial services(trial, ranges, foreign);
    for (const Value& step : input.items()) services.Play(step);
  };
  CheckModel(t, {.generate = DrawRangeSteps,
                 .check = check,
                 .outcomes = {"accepted", "rejected", "released"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 80 : 12,
                 .at_once = 1});
}

}  // namespace kp::conformance
