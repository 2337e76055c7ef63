// The EndpointSlices that mirror a hand-written Endpoints object. Its addresses are from documentation ranges.
#include <set>

#include "conformance/properties/present_objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kMirroringPage = "concepts/services-networking/endpoint-slices/#endpointslice-mirroring";
constexpr Rule kMirrored{
    "An Endpoints object is mirrored to EndpointSlices, unless it has the label skip-mirror or the annotation of a "
    "leader, or its Service is missing or has a selector.",
    kMirroringPage, "d016f452af 7e757d5327 55c953c500 508ad2d6b6 4064825be3 a088c6d680 4d456fe8f4"};
constexpr Rule kMirrorLimit{"At most 1000 addresses of a subset are mirrored.", kMirroringPage, "49c3088399"};

Value DrawMirroredSubsets(Draw& draw) {
  int subset = 0;
  return draw.List("subsets", 1, 3, [&](Draw& inner) {
    int count = 0;
    const auto port = [&](Draw& one) {
      Value drawn = Obj({{"name", "p" + std::to_string(count++)}, {"port", one.Pick("port", {80, 80, 81})}});
      one.Set(drawn, "protocol", {nullptr, nullptr, "UDP"});
      one.Set(drawn, "appProtocol", {nullptr, nullptr, "http"});
      return drawn;
    };
    Value drawn = Obj({{"ports", inner.List("ports", 1, 2, port)}});
    const Value addresses = inner.List("addresses", 1, 3, [&](Draw& one) {
      const std::string number = std::to_string(10 * subset + ++count);
      Value address = Obj({{"ip", (one.Flag("IPv6", 4) ? "2001:db8::" : "192.0.2.") + number}});
      one.Set(address, "hostname", {nullptr, "a"});
      one.Set(address, "nodeName", {nullptr, "none"});
      return Obj({{"address", address}, {"in", one.Pick("in", {"addresses", "addresses", "notReadyAddresses"})}});
    });
    for (const Value& each : addresses.items()) {
      drawn = drawn.With(each["in"].AsString(), drawn[each["in"].AsString()].Append(each["address"]));
    }
    ++subset;
    return drawn;
  });
}

Value DrawMirroring(Draw& draw) {
  const auto step = [](Draw& inner) {
    const Value drawn = Obj({{"do", inner.Pick("do", {"subsets", "swap", "skip", "leader", "replace", "damage"})}});
    if (drawn["do"] == Value("skip")) return drawn.With("value", inner.Pick("skip", {"true", "true", "false"}));
    return drawn["do"] == Value("subsets") ? drawn.With("value", DrawMirroredSubsets(inner)) : drawn;
  };
  return Obj(
      {{"subsets", DrawMirroredSubsets(draw)},
       {"service-first", draw.Flag("service-first")},
       {"headless", draw.Flag("headless")},
       {"steps", draw.List("steps", 0, 6, step)},
       {"end", draw.Pick("end", {"endpoints", "service", "selector", "endpoints", "service", "selector", "limit"})}});
}

std::string MirroredFact(const std::string& family, const Value& ip, bool is_ready, const Value& about,
                         const Value& port) {
  return api::ToJson(Arr({family, ip, is_ready ? "ready" : "not ready", about["hostname"], about["nodeName"],
                          port["name"], port["port"], port["protocol"].AsString("TCP"), port["appProtocol"]}));
}

class MirrorTrial {
 public:
  explicit MirrorTrial(Trial& t)
      : t_(t),
        name_(t.Name("s")),
        watch_(t.Watch(client::kEndpointSlices,
                       {"kubernetes.io/service-name=" + name_ +
                        ",endpointslice.kubernetes.io/managed-by!=endpointslice-controller.k8s.io"})) {}

  void Run(const Value& input) {
    subsets_ = input["subsets"];
    if (!input["service-first"].AsBool()) {
      t_.MustCreate(client::kEndpoints, Named(name_).With("subsets", subsets_));
      if (t_.cluster().backend() == fixtures::Backend::kSim) t_.Sleep(100ms);
      Expect(Value());
    }
    const Value spec = Yaml("{ipFamilyPolicy: SingleStack, ports: [{name: p0, port: 80}]}");
    t_.MustCreate(client::kServices,
                  Named(name_).With("spec", input["headless"].AsBool() ? spec.With("clusterIP", "None") : spec));
    if (input["service-first"].AsBool()) t_.MustCreate(client::kEndpoints, Named(name_).With("subsets", subsets_));
    Expect(subsets_);
    for (const Value& step : input["steps"].items()) {
      Take(step["do"].str(), step["value"]);
      Expect(subsets_);
    }
    const std::string end = input["end"].str();
    if (end == "limit") return ExceedLimit();
    if (end == "selector") {
      const Value patch = Value().With({"spec", "selector", "trial"}, t_.prefix());
      t_.MustPatch(client::kServices, name_, client::PatchType::kMerge, patch);
    } else {
      t_.MustDelete(end == "service" ? client::kServices : client::kEndpoints, name_);
    }
    Expect(Value());
  }

 private:
  void Edit(const Value& patch) { t_.MustPatch(client::kEndpoints, name_, client::PatchType::kMerge, patch); }

  void Take(const std::string& action, const Value& value) {
    if (action == "skip" || action == "leader") {
      const auto mark = [&](const Value& text) {
        return action == "skip"
                   ? Value().With({"metadata", "labels", "endpointslice.kubernetes.io/skip-mirror"}, text)
                   : Value().With({"metadata", "annotations", "control-plane.alpha.kubernetes.io/leader"}, text);
      };
      Edit(mark(action == "skip" ? value : Value("{}")));
      Expect(value == Value("false") ? subsets_ : Value());
      return Edit(mark(Value()));
    }
    if (action == "replace") {
      t_.MustDelete(client::kEndpoints, name_);
      Expect(Value());
      t_.MustCreate(client::kEndpoints, Named(name_).With("subsets", subsets_));
      return;
    }
    if (action == "damage") {
      const std::map<std::string, Value> slices = PresentObjects(t_, *watch_);
      (void)t_.Delete(client::kEndpointSlices, slices.begin()->first);
      return t_.Eventually("the watch shows the deletion",
                           [&] { return !PresentObjects(t_, *watch_).contains(slices.begin()->first); });
    }
    const Value first = subsets_[0];
    const Value swapped =
        first.With("addresses", first["notReadyAddresses"]).With("notReadyAddresses", first["addresses"]);
    subsets_ = action == "swap" ? subsets_.WithItem(0, swapped) : value;
    action == "swap" ? Edit(Obj({{"subsets", subsets_}})) : ReplaceSubsets(subsets_);
  }

  // The contradiction mirroring-stalls-with-both-families would cost a timeout, so only a strict run meets it.
  void ReplaceSubsets(const Value& subsets) {
    std::set<bool> families;
    for (const Value& subset : subsets.items()) {
      for (const std::string_view list : {"addresses", "notReadyAddresses"}) {
        for (const Value& address : subset[list].items()) families.insert(address["ip"].str().starts_with("192"));
      }
    }
    if (families.size() > 1 && t_.generation().tolerates_contradictions) {
      Edit(Yaml("{subsets: []}"));
      Expect(Value());
    }
    Edit(Obj({{"subsets", subsets}}));
  }

  void Expect(const Value& subsets) {
    std::set<std::string> due;
    for (const Value& subset : subsets.items()) {
      for (const std::string_view list : {"addresses", "notReadyAddresses"}) {
        for (const Value& address : subset[list].items()) {
          const std::string family = address["ip"].str().starts_with("192") ? "IPv4" : "IPv6";
          for (const Value& port : subset["ports"].items()) {
            due.insert(MirroredFact(family, address["ip"], list == "addresses", address, port));
          }
        }
      }
    }
    const auto read = [&] {
      std::set<std::string> facts;
      for (const auto& [name, slice] : PresentObjects(t_, *watch_)) {
        for (const Value& endpoint : slice["endpoints"].items()) {
          for (const Value& port : slice["ports"].items()) {
            facts.insert(MirroredFact(slice["addressType"].str(), endpoint["addresses"][0],
                                      endpoint["conditions"]["ready"].AsBool(true), endpoint, port));
          }
        }
      }
      return Value(Join({facts.begin(), facts.end()}, " "));
    };
    t_.Becomes(kMirrored, "the list of mirrored endpoints", read, Join({due.begin(), due.end()}, " "));
    t_.Saw(due.empty() ? "not mirrored" : "mirrored");
  }

  void ExceedLimit() {
    std::vector<Value> addresses;
    for (int i = 1; i <= 1000; ++i) addresses.push_back(Obj({{"ip", "2001:db8::" + std::to_string(i)}}));
    const Value large = Yaml("{ports: [{port: 80}], notReadyAddresses: [{ip: '2001:db8::a'}]}");
    const Value small = Yaml("{ports: [{port: 81}], addresses: [{ip: 192.0.2.1}]}");
    ReplaceSubsets(Arr({large.With("addresses", Value::Array(std::move(addresses))), small}));
    const auto read = [&] {
      size_t count = 0;
      for (const auto& [name, slice] : PresentObjects(t_, *watch_)) count += slice["endpoints"].size();
      return Value(count);
    };
    t_.Becomes(kMirrorLimit, "the number of endpoints for subsets of 1001 addresses and of one", read, 1001);
  }

  Trial& t_;
  std::string name_;
  std::unique_ptr<Watcher> watch_;
  Value subsets_;
};

}  // namespace

BEHAVIOUR("properties/network/mirroring") {
  CheckModel(t, {.generate = DrawMirroring,
                 .check = [](Trial& trial, const Value& input) { MirrorTrial(trial).Run(input); },
                 .outcomes = {"mirrored", "not mirrored"},
                 .covers = {{client::kEndpoints, "subsets"}},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 30 : 6});
}

}  // namespace kp::conformance
