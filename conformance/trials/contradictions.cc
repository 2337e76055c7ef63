#include "conformance/trials/contradictions.h"

#include <algorithm>

#include "conformance/catalogue.h"
#include "reference/api/codecs/json.h"
#include "reports/acceptance.h"

namespace kp::conformance {

// Generated from conformance/properties/contradictions/*.yaml, as JSON (kp_embed).
std::vector<CatalogueFile> EmbeddedContradictions();

const std::vector<Contradiction>& KnownContradictions() {
  static const auto* const kAll = [] {
    auto* list = new std::vector<Contradiction>();
    for (const auto& [name, text] : EmbeddedContradictions()) {
      const Result<api::Value> file = api::ParseJson(text);
      CHECK(file.ok()) << name << ": " << file.status().message();
      for (const api::Value& item : file->items()) {
        list->push_back({item["name"].str(), item["model"].str(), item["target"].str(), item["seen"].str(),
                         item["page"].str(), item["documented"].str(), item["observed"].str(), item["proposal"].str(),
                         item["link"].str()});
      }
    }
    return list;
  }();
  return *kAll;
}

bool IsAcceptedContradiction(std::string_view name, std::string_view version) {
  const auto found = std::ranges::find(KnownContradictions(), name, &Contradiction::name);
  CHECK(found != KnownContradictions().end()) << "no contradiction is called " << name;
  const reports::AcceptanceEntry entry{.rule = found->name, .versions = found->target, .reason = found->observed};
  return reports::FindAcceptance({&entry, 1}, {.rule = std::string(name)}, {.version = version}).is_accepted();
}

}  // namespace kp::conformance
