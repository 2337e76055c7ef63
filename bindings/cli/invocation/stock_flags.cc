#include "bindings/cli/invocation/stock_flags.h"

#include "reference/base/strings.h"

namespace kp::cli {

void StockFlags::AddTo(Flags& flags) {
  flags.Text("kubernetes", &kubernetes);
  flags.List("stock", &names);
  flags.List("feature-gates", &feature_gates);
}

Status StockFlags::Check(bool real_containers) {
  const auto wrong = [](const std::string& message) { return Status(Code::kInvalidArgument, message); };
  if (!given()) {
    if (!names.empty()) return wrong("--stock needs --kubernetes");
    return feature_gates.empty() ? Status::Ok() : wrong("--feature-gates needs --kubernetes");
  }
  if (Trim(kubernetes).empty()) return wrong("--kubernetes: expected a version such as 1.34.3, or a directory");
  if (names.empty()) components = real_containers ? fixtures::AllStockComponents() : fixtures::StockControlPlane();
  for (const std::string& name : names) {
    const Result<fixtures::StockComponent> component = fixtures::ParseStockComponent(name);
    if (!component.ok()) return wrong("--stock: " + component.status().message());
    if (!real_containers && !fixtures::StockControlPlane().contains(*component)) {
      return wrong("--stock " + name + " needs --real-containers, which `up` and `conform` have");
    }
    components.insert(*component);
  }
  return Status::Ok();
}

std::vector<std::string> StockFlags::Words() const {
  if (!given()) return {};
  std::vector<std::string> words = {"--kubernetes", kubernetes};
  if (!names.empty()) words.insert(words.end(), {"--stock", Join(names, ",")});
  if (!feature_gates.empty()) words.insert(words.end(), {"--feature-gates", Join(feature_gates, ",")});
  return words;
}

}  // namespace kp::cli
