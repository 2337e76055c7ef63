#include "chaos/audit/charts/inputs/providers.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "chaos/audit/charts/inputs/needs.h"
#include "fixtures/suggestion.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using enum Standing::State;

bool Contains(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

// Searches the strings of a value, but not its keys.
bool HasMention(const Value& value, std::string_view word) {
  return Mentions(value.AsString(), word) ||
         std::ranges::any_of(value.items(), [&](const Value& item) { return HasMention(item, word); }) ||
         std::ranges::any_of(value.members(), [&](const api::Member& each) { return HasMention(each.value, word); });
}

bool Lists(const Value& list, std::string_view word) {
  return std::ranges::any_of(list.items(),
                             [&](const Value& each) { return each.AsString() == word || each == Value("*"); });
}

// Such a resource only points at other objects, or declares a release that is audited by itself.
bool IsPassive(const Entry& entry) {
  const std::string kind = entry.kind();
  if (entry.group().ends_with(".fluxcd.io") || (entry.group() == "argoproj.io" && kind.starts_with("App"))) return true;
  for (const char* ending :
       {"ServiceMonitor", "PodMonitor", "Rule", "Route", "Policy", "Scrape", "Dashboard", "Autoscaler", "ScaledObject",
        "VirtualService", "Constraints", "Probe", "Middleware", "Config"}) {
    if (kind.ends_with(ending)) return true;
  }
  return false;
}

// The arguments and the variables of a workload, and the ConfigMaps that may hold its scripts.
bool ProgramMentions(const Manifest& manifest, const Entry& workload, const std::string& name) {
  const Value& spec = workload.pod_template()["spec"];
  for (const char* list : {"initContainers", "containers"}) {
    for (const Value& container : spec[list].items()) {
      const auto names_it = [&](const Value& variable) { return HasMention(variable["value"], name); };
      if (HasMention(container["command"], name) || HasMention(container["args"], name) ||
          std::ranges::any_of(container["env"].items(), names_it)) {
        return true;
      }
    }
  }
  return std::ranges::any_of(manifest.OfKind("ConfigMap"), [&](const Entry* map) {
    return HasMention(spec, map->name()) && HasMention(map->object["data"], name);
  });
}

bool Uses(const Entry& user, const Entry& used) {
  if (!user.pod_template().is_null()) {
    const auto is_it = [&](const Need& need) { return need.kind == used.kind() && need.name == used.name(); };
    return std::ranges::any_of(NeedsOf(user), is_it) ||
           (used.kind() == "Service" && user.object["spec"]["serviceName"].str() == used.name());
  }
  if (user.kind().ends_with("RoleBinding"))
    return used.kind().ends_with("Role") && HasMention(user.object["roleRef"], used.name());
  // The descriptions in a schema have many words.
  if (user.kind() == "CustomResourceDefinition") return HasMention(user.object["spec"]["conversion"], used.name());
  // Labels often equal the names of objects.
  const bool only_selects =
      user.kind() == "Service" || user.kind() == "PodDisruptionBudget" || user.kind() == "NetworkPolicy";
  return !only_selects && HasMention(user.object["spec"].Without("selector"), used.name());
}

// The values below all keys that contain `word`.
Value Below(const Value& values, std::string_view word) {
  Value found;
  for (const auto& [key, value] : values.members())
    found = found.Append(Contains(Lower(key.text()), word) ? value : Below(value, word));
  for (const Value& item : values.items()) found = found.Append(Below(item, word));
  return found;
}

// Controllers issue certificates for Services and Ingresses, and fill Secrets and ConfigMaps.
bool IsAskedForBy(const Entry& entry, const std::string& kind, const std::string& name) {
  const Value& annotations = entry.object["metadata"]["annotations"];
  const auto has = [&](std::initializer_list<std::string_view> words) {
    return std::ranges::any_of(annotations.members(), [&](const api::Member& each) {
      return std::ranges::any_of(words, [&](std::string_view word) { return Contains(each.key.text(), word); });
    });
  };
  if (entry.kind() == "Service" && kind == "Secret") return HasMention(annotations, name);
  if (entry.kind() == kind && entry.name() == name) return has({"reflect", "replicat", "generat", "inject", "sync"});
  return kind == "Secret" && has({"cert-manager.io/", "tls-acme"}) && HasMention(entry.object["spec"]["tls"], name);
}

// Whether a value such as serviceAccount.create is false.
bool LeavesCreationToUser(const Value& values, const std::string& kind, const std::string& path = "") {
  if (values.is_bool()) return !values.AsBool() && Contains(path, "create") && Contains(path, Lower(kind));
  return std::ranges::any_of(values.members(), [&](const api::Member& each) {
    // Only the last two keys count.
    return LeavesCreationToUser(each.value, kind, path.substr(path.rfind('.') + 1) + "." + Lower(each.key.text()));
  });
}

// Whether the release's roles let the workload's pods do this.
bool MayDo(const Manifest& manifest, const Entry& workload, std::string_view verb, std::string_view resource) {
  const Value& spec = workload.pod_template()["spec"];
  const std::string_view account = spec["serviceAccountName"].AsString(spec["serviceAccount"].AsString("default"));
  const auto is_own = [&](const Value& subject) { return subject["name"].AsString() == account; };
  const auto allows = [&](const Value& rule) {
    return Lists(rule["verbs"], verb) && Lists(rule["resources"], resource);
  };
  return std::ranges::any_of(manifest.entries, [&](const Entry& binding) {
    if (!binding.kind().ends_with("RoleBinding") || std::ranges::none_of(binding.object["subjects"].items(), is_own))
      return false;
    const Value& reference = binding.object["roleRef"];
    const Entry* role = manifest.Find(reference["kind"].AsString(), "", reference["name"].AsString());
    if (role == nullptr)
      return std::ranges::count(std::array{"cluster-admin", "admin", "edit"}, reference["name"].AsString()) > 0;
    return std::ranges::any_of(role->object["rules"].items(), allows);
  });
}

// Operators name what they create after their custom resource, unless that has a field for the name.
bool WouldCreate(const Entry& resource, const std::string& ns, const std::string& name) {
  if (!resource.is_custom() || IsPassive(resource)) return false;
  if (resource.group() == "cert-manager.io") return resource.object["spec"]["secretName"] == Value(name);
  return HasMention(resource.object["spec"], name) || ((resource.ns == ns || resource.kind().starts_with("Cluster")) &&
                                                       (name + "-").starts_with(resource.name() + "-"));
}

bool HasLabelsFor(const Value& value, const api::Selector& selector) {
  const auto has_them = [&](const api::Member& each) {
    const auto is_met = [&](const api::Requirement& wanted) {
      return each.value.Has(wanted.key) && wanted.Matches(each.value);
    };
    return std::ranges::any_of(selector.requirements(), is_met) || HasLabelsFor(each.value, selector);
  };
  return std::ranges::any_of(value.members(), has_them) ||
         std::ranges::any_of(value.items(), [&](const Value& item) { return HasLabelsFor(item, selector); });
}

// Operators label pods with the name or the kind of their custom resource, with keys of their own domain, and as its
// spec says.
bool WouldLabel(const Entry& resource, const api::Selector& selector) {
  const bool is_about_secrets = resource.group().ends_with("cert-manager.io") || Contains(resource.kind(), "Secret");
  if (!resource.is_custom() || resource.is_test() || IsPassive(resource) || is_about_secrets) return false;
  return HasLabelsFor(resource.object["spec"], selector) ||
         std::ranges::any_of(selector.requirements(), [&](const api::Requirement& each) {
           const std::string value = each.values.empty() ? "" : each.values.front();
           const std::string domain = "." + each.key.substr(0, each.key.find('/'));
           return (value + "-").starts_with(resource.name() + "-") || value == Lower(resource.kind()) ||
                  (Contains(each.key, "/") &&
                   (("." + resource.group()).ends_with(domain) || domain.ends_with("." + resource.group())));
         });
}

// The name has that of the release in it, or the chart would create the object if the release were named like it.
bool IsOfRelease(const Manifest& manifest, const std::string& kind, const std::string& ns, const std::string& name) {
  std::string_view rest = name;
  const bool has_chart = ConsumePrefix(rest, manifest.chart);
  return Contains(name, manifest.release) || manifest.Find(kind, ns, manifest.release + "-" + name) != nullptr ||
         (has_chart && manifest.Find(kind, ns, manifest.release + std::string(rest)) != nullptr);
}

}  // namespace

bool Mentions(std::string_view text, std::string_view word) {
  const auto continues = [&](size_t at) {
    return at < text.size() && (std::isalnum(static_cast<unsigned char>(text[at])) != 0 || text[at] == '-');
  };
  for (size_t at = text.find(word); at != std::string_view::npos && !word.empty(); at = text.find(word, at + 1)) {
    if (!continues(at - 1) && !continues(at + word.size())) return true;
  }
  return false;
}

std::string ProgramThatWrites(const Manifest& manifest, const Neighbours& neighbours, const std::string& kind,
                              const std::string& ns, const std::string& name) {
  for (const Manifest* side : {&manifest, &neighbours.objects}) {
    for (const Entry& entry : side->entries) {
      if (entry.is_test()) continue;
      if (WouldCreate(entry, ns, name)) return "which the controller of " + entry.ToString() + " would write";
      if (IsAskedForBy(entry, kind, name)) return "which an annotation of " + entry.ToString() + " asks for";
    }
  }
  const std::string resource = Lower(kind) + (kind.ends_with('s') ? "es" : "s");
  for (const Manifest* side : {&manifest, &neighbours.objects}) {
    std::vector<const Entry*> workloads = side->WithPods();
    std::erase_if(workloads, [&](const Entry* each) { return side != &manifest && each->ns != ns; });
    std::ranges::stable_sort(workloads, {},
                             [](const Entry* each) { return std::pair(!each->is_task(), each->kind() == "CronJob"); });
    const bool is_in_role =
        std::ranges::any_of(side->entries, [&](const Entry& role) { return HasMention(role.object["rules"], name); });
    for (const Entry* workload : workloads) {
      if (!(workload->is_task() && side == &manifest) && !is_in_role && !ProgramMentions(*side, *workload, name))
        continue;
      if (std::ranges::any_of(std::array{"create", "update", "patch"},
                              [&](const char* verb) { return MayDo(*side, *workload, verb, resource); }))
        return "which the program of " + workload->ToString() + " would write";
    }
  }
  return "";
}

std::string HintFor(const Manifest& manifest, const std::string& kind, const std::string& ns, const std::string& name) {
  if (const Entry* elsewhere = manifest.Find(kind, "", name); elsewhere != nullptr && elsewhere->ns != ns)
    return "The release has it in the namespace " + elsewhere->ns + ", and not in " + ns + ".";
  // Users often provide what pods need, but rarely the backend of an Ingress or the target of an autoscaler.
  const bool any_will_do = kind == "Service" || kind == "Deployment" || kind == "StatefulSet";
  for (const Entry* other : manifest.OfKind(kind)) {
    const std::string own = other->name();
    const bool is_similar =
        own.ends_with("-" + name) || name.ends_with("-" + own) || !fixtures::ClosestName(name, {own}).empty();
    const auto uses_it = [&](const Entry& entry) { return &entry != other && Uses(entry, *other); };
    if (own != name && other->ns == ns && (is_similar || any_will_do) &&
        std::ranges::none_of(manifest.entries, uses_it))
      return "The release has the " + kind + " " + own + ", to which nothing refers.";
  }
  return "";
}

Standing StandingOf(const Manifest& manifest, const Neighbours& neighbours, const std::string& kind,
                    const std::string& ns, const std::string& name) {
  if (neighbours.provided.Has(KeyOf(kind, ns, name)))
    return {kResolved, std::string("which ") + kProvidedFile + " lists"};
  const Entry* elsewhere = manifest.Find(kind, "", name);
  const bool is_misplaced = elsewhere != nullptr && elsewhere->ns != ns;
  // Some controllers copy Secrets and ConfigMaps to other namespaces, and so do people.
  const bool is_copied = kind == "Secret" || kind == "ConfigMap";
  if (is_misplaced && !is_copied && !neighbours.IsOpaque(ns)) return {};
  if (std::string writer = ProgramThatWrites(manifest, neighbours, kind, ns, name); !writer.empty())
    return {kResolved, writer};
  const auto has_name = [&](const Entry* workload) { return workload->name() == name && workload->ns == ns; };
  if ((kind == "Deployment" || kind == "StatefulSet") && std::ranges::any_of(manifest.WithPods(), has_name)) return {};
  if (neighbours.IsOpaque(ns)) return {kUnresolved, "which a source that is not at hand may have"};
  if (!manifest.is_chart() || kind.ends_with("Class") ||
      (neighbours.is_declared && (kind != "Service" || !IsOfRelease(manifest, kind, ns, name))))
    return {kUnresolved, "which the manifests refer to"};
  if (is_misplaced) return {};
  if (HasMention(kind == "ServiceAccount" ? Below(manifest.values, "account") : manifest.values, name))
    return {kUnresolved, "which the values name"};
  if (LeavesCreationToUser(manifest.values, kind))
    return {kUnresolved, "which the values tell the chart not to create"};
  const bool is_often_provided = is_copied || kind == "PersistentVolumeClaim" || kind == "ClusterRole";
  if (is_often_provided && !IsOfRelease(manifest, kind, ns, name))
    return {kUnresolved, "whose name is fixed in the chart"};
  return {};
}

Standing StandingOf(const Manifest& manifest, const Neighbours& neighbours, const Entry& entry,
                    const api::Selector& selector) {
  if (neighbours.provided.Has(
          KeyOf(entry.kind() == "ServiceMonitor" ? "Service" : "Pod", entry.ns, selector.ToString())))
    return {kResolved, std::string("which ") + kProvidedFile + " lists"};
  for (const Manifest* side : {&manifest, &neighbours.objects}) {
    for (const Entry& resource : side->entries) {
      if (resource.ns == entry.ns && WouldLabel(resource, selector))
        return {kResolved, "which the controller of " + resource.ToString() + " may create"};
    }
  }
  std::vector<const Entry*> own = manifest.WithPods();
  size_t most_met = 0;
  for (const Entry* workload : own) {
    const Value& labels = workload->pod_template()["metadata"]["labels"];
    const auto met = static_cast<size_t>(
        std::ranges::count_if(selector.requirements(), [&](const auto& each) { return each.Matches(labels); }));
    const bool lacks_only_keys = std::ranges::all_of(
        selector.requirements(), [&](const auto& each) { return each.Matches(labels) || !labels.Has(each.key); });
    if (lacks_only_keys && workload->ns == entry.ns &&
        (MayDo(manifest, *workload, "patch", "pods") || MayDo(manifest, *workload, "update", "pods")))
      return {kResolved, "which the program of " + workload->ToString() + " may label"};
    most_met = std::max(most_met, met);
  }
  // A selector that matches most labels of the release's own pods was meant for those.
  for (const Entry* workload : 2 * most_met <= selector.requirements().size() ? own : std::vector<const Entry*>()) {
    if (MayDo(manifest, *workload, "create", "pods"))
      return {kUnresolved, "which the program of " + workload->ToString() + " may create"};
  }
  const bool is_shared = entry.ns == "kube-system" && most_met == 0;
  const bool has_own_pods = std::ranges::any_of(own, [&](const Entry* workload) { return workload->ns == entry.ns; });
  const bool is_policy_of_cluster =
      (neighbours.is_declared || !manifest.is_chart()) && entry.kind() == "NetworkPolicy" && most_met == 0;
  if (has_own_pods && !is_shared && !is_policy_of_cluster && !neighbours.IsOpaque(entry.ns)) return {};
  return {kUnresolved, "which come from elsewhere"};
}

}  // namespace kp::chaos::charts
