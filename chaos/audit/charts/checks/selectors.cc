#include "chaos/audit/charts/checks/selectors.h"

#include <algorithm>

#include "chaos/audit/charts/checks/workloads.h"
#include "chaos/audit/charts/inputs/needs.h"
#include "chaos/audit/charts/inputs/providers.h"
#include "fixtures/suggestion.h"
#include "reference/api/codecs/json.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Selector;
using api::Value;

// A workload with the labels of its pods, or with those of its template while it has none.
struct Group {
  const Entry* workload;
  std::vector<Value> labels;
  bool has_pods = false;
  bool is_own = true;  // it is not of a neighbour
};
using Groups = std::vector<const Group*>;

// How a selector fails to match a group.
struct Miss {
  const Group* group = nullptr;
  std::vector<api::Requirement> unmet = {};
  size_t typos = 0;  // among those: the label has a similar value
};

std::vector<Value> PortsOf(const Entry& workload) {
  std::vector<Value> ports;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Value& container : workload.pod_template()["spec"][list].items()) {
      if (list == std::string_view("containers") || container.Has("restartPolicy"))
        ports.insert(ports.end(), container["ports"].items().begin(), container["ports"].items().end());
    }
  }
  return ports;
}

// `port` is one of a Service, as the server has stored it.
bool Declares(const Entry& workload, const Value& port) {
  // A webhook would add a container, with ports of its own.
  const std::string metadata = api::ToJson(workload.pod_template()["metadata"]);
  const auto has = [&](const char* text) { return metadata.find(text) != std::string::npos; };
  const bool is_injected = has("/inject\":\"true") || has("/inject\":\"enabled");
  const std::string name = port["targetPort"].str();
  // Istio's webhook replaces this container with a gateway, which listens on the ports of its Services.
  const bool is_gateway = workload.pod_template()["spec"]["containers"][0]["image"] == Value("auto");
  if (is_gateway && port["targetPort"].is_int()) return true;
  if (is_injected && (name.find("envoy") != std::string::npos || name.starts_with("linkerd"))) return true;
  return std::ranges::any_of(PortsOf(workload), [&](const Value& each) {
    return each[port["targetPort"].is_string() ? "name" : "containerPort"] == port["targetPort"] &&
           each["protocol"].AsString("TCP") == port["protocol"].AsString();
  });
}

std::string Shown(const Value& value) { return value.is_string() ? value.str() : api::ToJson(value); }

std::string DeclaredPorts(const Groups& groups) {
  std::set<std::string> ports;
  for (const Group* group : groups) {
    for (const Value& port : PortsOf(*group->workload)) {
      const std::string protocol = port["protocol"].AsString("TCP") == "TCP" ? "" : "/" + port["protocol"].str();
      ports.insert((port["name"].empty() ? "" : port["name"].str() + "=") + Shown(port["containerPort"]) + protocol);
    }
  }
  return ports.empty() ? "none" : Join({ports.begin(), ports.end()}, ", ");
}

class Selections {
 public:
  Selections(ReleaseCluster& cluster, const Manifest& manifest) : cluster_(cluster), manifest_(manifest) {
    for (const Entry* workload : manifest.WithPods()) {
      Group group{workload};
      for (const Value& pod : PodsOf(cluster, Owner::Of(*workload))) group.labels.push_back(pod["metadata"]["labels"]);
      group.has_pods = !group.labels.empty();
      const Value& labels = workload->pod_template()["metadata"]["labels"];
      if (!group.has_pods)
        group.labels = {workload->kind() == "Job" ? labels.With("job-name", workload->name()) : labels};
      groups_.push_back(group);
    }
    for (const Entry* workload : cluster.neighbours().objects.WithPods()) {
      if (manifest.Find(workload->kind(), workload->ns, workload->name()) == nullptr)
        groups_.push_back({workload, {workload->pod_template()["metadata"]["labels"]}, false, false});
    }
  }

  Findings Run() {
    for (const Entry& entry : manifest_.entries) {
      const std::string kind = entry.kind();
      const bool has_selector = kind == "Service" || kind == "PodDisruptionBudget" || kind == "NetworkPolicy";
      const Value live = (has_selector && !entry.is_custom()) || kind == "PodMonitor" ? cluster_.Live(entry) : Value();
      if (live.is_null()) continue;
      if (kind == "Service") CheckService(entry, live["spec"]);
      if (kind == "PodDisruptionBudget") CheckBudget(entry, live["spec"]["selector"]);
      if (kind == "NetworkPolicy") CheckPolicy(entry, live["spec"]);
      if (kind == "PodMonitor") CheckMonitor(entry, live["spec"]);
    }
    return found_;
  }

 private:
  // Returns the release's workloads that the selector matches. Reports it if no pod matches, and none is expected to.
  Groups Select(const Entry& entry, const Selector& selector, const std::string& field) {
    Groups selected;
    const Group* misplaced = nullptr;
    for (const Group& group : groups_) {
      if (std::ranges::none_of(group.labels, [&](const Value& labels) { return selector.Matches(labels); })) continue;
      group.workload->ns == entry.ns ? selected.push_back(&group) : void(misplaced = group.is_own ? &group : misplaced);
    }
    const auto is_selected = [&](const auto& each) {
      return each.first.starts_with(entry.ns + "/") && selector.Matches(each.second["metadata"]["labels"]);
    };
    if (!selected.empty() || std::ranges::any_of(cluster_.All("Pod"), is_selected)) return selected;
    // A release may protect namespaces in which others run the same program.
    if (misplaced != nullptr && entry.kind() != "NetworkPolicy" && !cluster_.neighbours().IsOpaque(entry.ns)) {
      found_.push_back(
          WithValues(entry.Found("selects-nothing",
                                 "it selects no pod, because it is in the namespace " + entry.ns + ", and " +
                                     misplaced->workload->ToString() + " is in " + misplaced->workload->ns,
                                 "metadata.namespace", "Use one namespace."),
                     misplaced->workload->ns, entry.ns));
      return {};
    }
    const Miss miss = ClosestMiss(entry.ns, selector);
    const auto& [closest, unmet, typos] = miss;
    std::vector<std::string> differences;
    for (const api::Requirement& each : unmet) {
      const Value& has = closest->labels.front()[each.key];
      differences.push_back("it wants " + each.ToString() + ", and the pods of " + closest->workload->ToString() +
                            " have " + (has.is_null() ? "no such label" : each.key + "=" + has.str()));
    }
    Finding finding = WithValues(
        entry.Found("selects-nothing", "it selects no pod" + (differences.empty() ? "" : ": " + differences[0]), field,
                    "Use the labels of the pods that it is meant for, or create it only together with them."),
        "", selector.ToString());
    const Standing standing = StandingOf(manifest_, cluster_.neighbours(), entry, selector);
    if (standing.is_broken()) {
      found_.push_back(finding);
      return {};
    }
    if (typos > 0 && typos == unmet.size())
      finding.evidence = {"The pods of " + closest->workload->ToString() + " have similar labels."};
    cluster_.Assume("pods that " + entry.ToString() + " selects", standing,
                    {KeyOf("Pod", entry.ns, selector.ToString()), finding});
    return {};
  }

  Miss ClosestMiss(const std::string& ns, const Selector& selector) const {
    Miss best;
    const auto distance = [](const Miss& miss) {
      return std::tuple(miss.unmet.size() - miss.typos, miss.typos, !miss.group->has_pods);
    };
    for (const Group& group : groups_) {
      Miss miss{&group, selector.requirements()};
      const Value& labels = group.labels.front();
      std::erase_if(miss.unmet, [&](const api::Requirement& each) { return each.Matches(labels); });
      for (const api::Requirement& each : miss.unmet)
        miss.typos +=
            labels.Has(each.key) && !fixtures::ClosestName(labels[each.key].AsString(), each.values).empty() ? 1 : 0;
      if (group.workload->ns == ns && (best.group == nullptr || distance(miss) < distance(best))) best = miss;
    }
    return best;
  }

  void CheckService(const Entry& service, const Value& spec) {
    if (spec["selector"].empty() || spec["type"].AsString() == "ExternalName") return;
    const Groups selected = Select(service, Selector::FromLabels(spec["selector"]), "spec.selector");
    for (size_t i = 0; i < spec["ports"].size() && !selected.empty(); ++i) {
      const Value& port = spec["ports"][i];
      const bool is_balanced = port["targetPort"].is_int() && spec["clusterIP"].AsString() != "None";
      if (Reaches(selected, port)) {
        if (is_balanced) CheckStrangers(service, selected, port);
        continue;
      }
      const std::string protocol = port["protocol"].AsString() == "TCP" ? "" : "/" + port["protocol"].str();
      const std::string target = Shown(port["targetPort"]) + protocol;
      const bool is_named = port["targetPort"].is_string();
      if (!is_named && (!is_balanced || DeclaredPorts(selected) == "none")) continue;
      found_.push_back(
          WithValues(service.Found("missing-port",
                                   is_named ? "its port " + Shown(port["port"]) +
                                                  " has no endpoints, because no pod has a port named " + target
                                            : "it sends traffic to the port " + target + ", which no pod declares",
                                   api::IndexPath("spec.ports", i) + ".targetPort",
                                   "Use a port of the pods, which declare " + DeclaredPorts(selected) + ".",
                                   IsMistaken(selected, spec["ports"], port) ? Severity::kFailure : Severity::kRisk),
                     DeclaredPorts(selected), target));
    }
  }

  static bool Reaches(const Groups& selected, const Value& port) {
    return std::ranges::any_of(selected, [&](const Group* group) { return Declares(*group->workload, port); });
  }

  // Many Services have a port for a feature that is turned off, and a program may listen on a port that it does not
  // declare. It is a mistake if the Service has no working port, or if the pods have a port that was meant instead.
  bool IsMistaken(const Groups& selected, const Value& ports, const Value& port) const {
    const auto works = [&](const Value& each) { return Reaches(selected, each); };
    bool is_dead = std::ranges::none_of(ports.items(), works);
    if (port["targetPort"].is_int()) {
      const bool has_other_protocol =
          Reaches(selected, port.With("protocol", port["protocol"] == Value("TCP") ? "UDP" : "TCP"));
      // A container's port is TCP unless it says otherwise, which its author may only have left out.
      if (has_other_protocol && port["protocol"] != Value("TCP")) return false;
      if (is_dead && has_other_protocol) return true;
      if (IsConfigured(selected, Shown(port["targetPort"]))) return false;
      // A proxy opens the ports of its routes without declaring them, and a typo does not hit several numbers.
      const auto is_other_number = [&](const Value& each) {
        return each["targetPort"].is_int() && each["targetPort"] != port["targetPort"];
      };
      is_dead &= !IsServedOtherwise(selected) && std::ranges::none_of(ports.items(), is_other_number);
    }
    return is_dead || std::ranges::any_of(selected, [&](const Group* group) {
             return std::ranges::any_of(PortsOf(*group->workload), [&](const Value& declared) {
               const bool is_similar = declared["containerPort"] == port["port"] ||
                                       declared["name"] == port["targetPort"] ||
                                       (!port["name"].empty() && declared["name"] == port["name"]);
               const auto leads_there = [&](const Value& each) {
                 return each["targetPort"] == declared["name"] || each["targetPort"] == declared["containerPort"];
               };
               return (is_similar && std::ranges::none_of(ports.items(), leads_there)) ||
                      declared["name"] == port["targetPort"];
             });
           });
  }

  // Whether another Service leads to a port of these pods.
  bool IsServedOtherwise(const Groups& selected) const {
    return std::ranges::any_of(manifest_.OfKind("Service"), [&](const Entry* service) {
      const Value spec = cluster_.Live(*service)["spec"];
      return spec["clusterIP"].AsString() != "None" &&
             Selector::FromLabels(spec["selector"]).Matches(selected.front()->labels.front()) &&
             std::ranges::any_of(spec["ports"].items(), [&](const Value& port) { return Reaches(selected, port); });
    });
  }

  // Whether the number occurs in the pods' specs, or in a ConfigMap or a Secret that they use.
  bool IsConfigured(const Groups& selected, const std::string& number) const {
    const auto has_it = [&](const Value& value) { return Mentions(api::ToJson(value), number); };
    const auto is_encoded = [&](const api::Member& each) {
      return Mentions(Base64Decode(each.value.AsString()).value_or(""), number);
    };
    for (const Group* group : selected) {
      for (const Value& container : group->workload->pod_template()["spec"]["containers"].items()) {
        if (has_it(container.Without("ports"))) return true;
      }
      for (const Need& need : NeedsOf(*group->workload)) {
        const Entry* own = manifest_.Find(need.kind, group->workload->ns, need.name);
        const Entry* used =
            own != nullptr ? own : cluster_.neighbours().objects.Find(need.kind, group->workload->ns, need.name);
        if (used != nullptr && (has_it(used->object["data"]) || has_it(used->object["stringData"]) ||
                                std::ranges::any_of(used->object["data"].members(), is_encoded)))
          return true;
      }
    }
    return false;
  }

  // A pod that lacks a named port gets no traffic, but one that lacks a numbered port does.
  void CheckStrangers(const Entry& service, const Groups& selected, const Value& port) {
    for (const Group* group : selected) {
      if (Declares(*group->workload, port)) continue;
      const bool is_task = group->workload->is_task();
      return found_.push_back(
          service.Found("selects-wrong-pods",
                        "it also sends traffic to the pods of " + group->workload->ToString() +
                            ", which do not declare the port " + Shown(port["targetPort"]),
                        "spec.selector", "Add a label to the selector that only the serving pods have.",
                        is_task && !group->workload->hook().empty() ? Severity::kRisk : Severity::kFailure));
    }
  }

  void CheckBudget(const Entry& budget, const Value& written) {
    const auto selector = Selector::FromLabelSelector(written);
    if (!selector.ok()) return;
    const Groups selected = Select(budget, *selector, "spec.selector");
    const auto image_of = [](const Group* group) {
      return group->workload->pod_template()["spec"]["containers"][0]["image"];
    };
    const auto is_server = [](const Group* group) { return !group->workload->is_task(); };
    const auto main = std::ranges::find_if(selected, is_server);
    for (const Group* group : main == selected.end() ? Groups() : selected) {
      if (group == *main || !group->workload->hook().empty()) continue;
      const bool is_same_program = is_server(group) && image_of(group) == image_of(*main);
      found_.push_back(budget.Found("selects-wrong-pods",
                                    "it counts the pods of " + (*main)->workload->ToString() + " and of " +
                                        group->workload->ToString() + " together",
                                    "spec.selector", "Add a label to the selector that only the protected pods have.",
                                    is_same_program ? Severity::kRisk : Severity::kFailure));
    }
  }

  void CheckPolicy(const Entry& policy, const Value& spec) {
    const auto selector = Selector::FromLabelSelector(spec["podSelector"]);
    if (!selector.ok() || spec["podSelector"].empty()) return;
    const Groups selected = Select(policy, *selector, "spec.podSelector");
    for (size_t i = 0; i < spec["ingress"].size() && !selected.empty(); ++i) {
      for (const Value& port : spec["ingress"][i]["ports"].items()) {
        const Value wanted = api::Obj({{"targetPort", port["port"]}, {"protocol", port["protocol"]}});
        const auto declares = [&](const Group* group) { return Declares(*group->workload, wanted); };
        if (!port["port"].is_string() || std::ranges::any_of(selected, declares)) continue;
        found_.push_back(policy.Found("missing-port", "it allows the port " + port["port"].str() + ", which no pod has",
                                      api::IndexPath("spec.ingress", i) + ".ports",
                                      "Use a port of the pods, which declare " + DeclaredPorts(selected) + ".",
                                      Severity::kRisk));
      }
    }
  }

  void CheckMonitor(const Entry& monitor, const Value& spec) {
    const auto selector = Selector::FromLabelSelector(spec["selector"]);
    const Value& names = spec["namespaceSelector"]["matchNames"];
    if (!selector.ok() || spec["namespaceSelector"]["any"].AsBool() ||
        (!names.empty() && names != api::Arr({monitor.ns})))
      return;
    const Groups selected = Select(monitor, *selector, "spec.selector");
    const auto is_scraped = [&](const Value& endpoint) {
      const Value wanted = api::Obj({{"targetPort", endpoint["port"]}, {"protocol", "TCP"}});
      return endpoint["port"].empty() ||
             std::ranges::any_of(selected, [&](const Group* group) { return Declares(*group->workload, wanted); });
    };
    const Value& endpoints = spec["podMetricsEndpoints"];
    if (selected.empty() || endpoints.empty() || std::ranges::any_of(endpoints.items(), is_scraped)) return;
    found_.push_back(monitor.Found(
        "missing-port", "it scrapes nothing, because no pod has a port named " + Shown(endpoints[0]["port"]),
        "spec.podMetricsEndpoints[0].port", "Use a port of the pods, which declare " + DeclaredPorts(selected) + "."));
  }

  ReleaseCluster& cluster_;
  const Manifest& manifest_;
  std::vector<Group> groups_;
  Findings found_;
};

}  // namespace

Findings CheckSelectors(ReleaseCluster& cluster, const Manifest& manifest) {
  return Selections(cluster, manifest).Run();
}

}  // namespace kp::chaos::charts
