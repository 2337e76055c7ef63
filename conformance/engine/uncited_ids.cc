#include "conformance/engine/uncited_ids.h"

#include <map>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {

using api::Value;

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedUncited();

std::vector<UncitedId> UncitedIds(const Catalogue& catalogue) {
  std::map<std::string, UncitedId> all;
  for (const auto& [id, source] : catalogue.sources) {
    if (id.starts_with("RM-") || id.starts_with("UP:")) all[id] = {id, source.words, "", "no entry cites it"};
  }
  const Value listed = *api::ParseYaml(EmbeddedUncited().front().second);
  for (const Value& each : listed.items()) {
    all[each["id"].str()] = {each["id"].str(), each["words"].str(), each["test"].str(), each["missing"].str()};
  }
  for (const auto& [id, entry] : catalogue.entries) {
    for (const std::string& source : entry.sources) all.erase(source);
  }
  std::vector<UncitedId> uncited;
  uncited.reserve(all.size());
  for (auto& [id, each] : all) uncited.push_back(std::move(each));
  return uncited;
}

std::string UncitedIdsAsText(const std::vector<UncitedId>& ids) {
  std::string text;
  int whole = 0;
  for (const UncitedId& each : ids) {
    text += each.id + ": " + each.words + "\n";
    if (!each.test.empty()) text += "    checked by " + each.test + "\n";
    if (!each.missing.empty()) text += "    missing: " + each.missing + "\n";
    if (each.missing.empty()) ++whole;
  }
  return text + std::to_string(ids.size()) + " IDs are cited by no behaviour; other tests check " +
         std::to_string(whole) + " of them in full\n";
}

std::string UncitedIdsAsJson(const std::vector<UncitedId>& ids) {
  std::vector<Value> list;
  list.reserve(ids.size());
  for (const UncitedId& each : ids) {
    list.push_back(api::Obj({{"id", each.id}, {"words", each.words}, {"test", each.test}, {"missing", each.missing}}));
  }
  return api::ToJson(api::Obj({{"uncited", Value::Array(std::move(list))}})) + "\n";
}

}  // namespace kp::conformance
