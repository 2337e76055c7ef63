#include "chaos/audit/charts/inputs/provided.h"

#include <map>

#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_entry.h"
#include "reference/base/strings.h"
#include "reference/base/wildcards.h"
#include "reports/literal_text.h"

namespace kp::chaos::charts {

using api::Value;

std::string KeyOf(std::string_view kind, std::string_view ns, std::string_view name) {
  const bool has_namespace = !kind.ends_with("Class") && !kind.starts_with("Cluster");
  return std::string(kind) + "/" + (has_namespace ? std::string(ns) + "/" : "") + std::string(name);
}

Result<Provided> Provided::Parse(std::string_view text) {
  const auto documents = api::ParseYamlDocuments(text);
  if (!documents.ok()) return documents.status();
  Provided provided;
  for (const Value& document : *documents) {
    if (!document.is_array()) return Status(Code::kInvalidArgument, "expected a list of entries with the key object");
    for (const Value& entry : document.items()) {
      const bool is_valid = entry["object"].str().find('/') != std::string::npos &&
                            entry.Without("object").Without("attaches").empty() &&
                            (entry["attaches"].is_null() || entry["attaches"].is_bool());
      if (!is_valid) {
        return Status(Code::kInvalidArgument,
                      "entry " + std::to_string(provided.entries_.size() + 1) +
                          ": expected an object such as Secret/NAMESPACE/NAME, and at most attaches: true or false");
      }
      provided.entries_ = provided.entries_.Append(entry);
    }
  }
  provided.text_ = text;
  return provided;
}

std::string Provided::TextWith(const std::vector<Unresolved>& unresolved) const {
  std::map<std::string, const Finding*> by_key;
  for (const Unresolved& each : unresolved) by_key.emplace(each.key, &each.if_broken);
  std::string text = !entries_.empty()
                         ? *text_ + "\n"
                         : "# The objects that exist in the cluster although no audited file creates them.\n"
                           "# Delete each entry that is a mistake. Its reference then fails the audit.\n";
  for (const auto& [key, finding] : by_key) {
    text += "\n# " + reports::Printable(finding->object + " in " + finding->location.file) + " refers to it.\n";
    for (const std::string& hint : finding->evidence) text += "# " + reports::Printable(hint) + "\n";
    text += api::ToYamlEntry({{"object", key}});
    if (key.starts_with("StorageClass/"))
      text += "  # attaches: true   # for disks; false for local or shared storage\n";
  }
  return text;
}

std::optional<bool> Provided::Attaches(const std::string& storage_class) const {
  const Value attaches = Find(KeyOf("StorageClass", "", storage_class))["attaches"];
  return attaches.is_bool() ? std::optional(attaches.AsBool()) : std::nullopt;
}

Value Provided::Find(const std::string& key) const {
  for (const Value& entry : entries_.items()) {
    if (MatchesWildcards(entry["object"].AsString(), key)) return entry;
  }
  return {};
}

}  // namespace kp::chaos::charts
