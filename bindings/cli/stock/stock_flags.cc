#include "bindings/cli/stock/stock_flags.h"

#include "bindings/cli/stock/stock_release.h"
#include "reference/base/strings.h"

namespace kp::cli {

void StockFlags::AddTo(Flags& flags) {
  flags.Text("kubernetes", &kubernetes_);
  flags.List("stock", &names_);
  flags.List("feature-gates", &feature_gates_);
}

Status StockFlags::Check(bool real_containers) {
  const auto wrong = [](const std::string& message) { return Status(Code::kInvalidArgument, message); };
  if (!given()) {
    if (!names_.empty()) return wrong("--stock needs --kubernetes");
    return feature_gates_.empty() ? Status::Ok() : wrong("--feature-gates needs --kubernetes");
  }
  if (Trim(kubernetes_).empty()) return wrong("--kubernetes: expected a version such as 1.34.3, or a directory");
  if (names_.empty()) components_ = real_containers ? fixtures::AllStockComponents() : fixtures::StockControlPlane();
  for (const std::string& name : names_) {
    const Result<fixtures::StockComponent> component = fixtures::ParseStockComponent(name);
    if (!component.ok()) return wrong("--stock: " + component.status().message());
    if (!real_containers && !fixtures::StockControlPlane().contains(*component)) {
      return wrong("--stock " + name + " needs --real-containers, which `up` and `conform` have");
    }
    components_.insert(*component);
  }
  return Status::Ok();
}

Result<fixtures::StockOptions> StockFlags::Resolve() const {
  if (!given()) return fixtures::StockOptions();
  const Result<fixtures::StockRelease> release = FindStockRelease(kubernetes_, components_);
  if (!release.ok()) return Status(release.status().code(), "--kubernetes: " + release.status().message());
  return fixtures::StockOptions{.release = *release, .components = components_, .feature_gates = feature_gates_};
}

std::vector<std::string> StockFlags::Words() const {
  if (!given()) return {};
  std::vector<std::string> words = {"--kubernetes", kubernetes_};
  if (!names_.empty()) words.insert(words.end(), {"--stock", Join(names_, ",")});
  if (!feature_gates_.empty()) words.insert(words.end(), {"--feature-gates", Join(feature_gates_, ",")});
  return words;
}

}  // namespace kp::cli
