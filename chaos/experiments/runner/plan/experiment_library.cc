#include "chaos/experiments/runner/plan/experiment_library.h"

namespace kp::chaos {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedExperiments();

const std::vector<std::pair<std::string_view, std::string_view>>& Library() {
  static const auto* library = [] {
    auto* all = new std::vector<std::pair<std::string_view, std::string_view>>(EmbeddedExperiments());
    for (auto& [name, text] : *all) {
      name.remove_prefix(name.rfind('/') + 1);
      name.remove_suffix(name.size() - name.rfind('.'));
    }
    return all;
  }();
  return *library;
}

std::string_view LibraryText(std::string_view name) {
  for (const auto& [known, text] : Library()) {
    if (known == name) return text;
  }
  return {};
}

}  // namespace kp::chaos
