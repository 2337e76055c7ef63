#include "conformance/engine/official_tests.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// Of the suite that conformance/catalogue/official.yaml lists.
constexpr char kOfficialRelease[] = "1.37";

// "sig-apps" of "[sig-apps] CronJob should ...".
std::string_view GroupOf(std::string_view name) { return name.substr(1, name.find(']') - 1); }

}  // namespace

std::vector<OfficialTest> OfficialTests(const Catalogue& catalogue) {
  std::map<std::string, std::vector<std::string>, std::less<>> covering;
  for (const auto& [id, entry] : catalogue.entries) {
    for (const std::string& name : entry.maps_to) covering[name].push_back(id);
  }
  std::vector<OfficialTest> tests;
  for (const auto& [name, needs] : catalogue.official) {
    const auto found = covering.find(name);
    const bool is_covered = found != covering.end();
    tests.push_back({name, is_covered ? found->second : std::vector<std::string>(), is_covered ? "" : needs});
  }
  return tests;
}

std::string OfficialTestsAsText(const std::vector<OfficialTest>& tests) {
  std::string text;
  std::map<std::string_view, std::pair<int, int>> groups;  // covered, all
  int covered = 0;
  for (const OfficialTest& test : tests) {
    const bool is_covered = !test.behaviours.empty();
    text += (is_covered ? "covered  " : "missing  ") + test.name + ": " +
            (is_covered ? Join(test.behaviours, ", ") : test.needs) + "\n";
    auto& [of_group, all] = groups[GroupOf(test.name)];
    of_group += is_covered ? 1 : 0;
    covered += is_covered ? 1 : 0;
    ++all;
  }
  for (const auto& [group, counts] : groups) {
    text += std::string(group) + ": " + std::to_string(counts.first) + " of " + std::to_string(counts.second) + "\n";
  }
  return text + "Kubernetes " + kOfficialRelease + ": " + std::to_string(covered) + " of " +
         std::to_string(tests.size()) + " official tests are covered\n";
}

std::string OfficialTestsAsJson(const std::vector<OfficialTest>& tests) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  for (const OfficialTest& test : tests) {
    nlohmann::ordered_json item = {{"test", test.name}, {"behaviours", test.behaviours}};
    if (!test.needs.empty()) item["needs"] = test.needs;
    list.push_back(std::move(item));
  }
  return nlohmann::ordered_json{{"release", kOfficialRelease}, {"official", std::move(list)}}.dump(2) + "\n";
}

}  // namespace kp::conformance
