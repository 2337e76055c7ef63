#include "reference/apiserver/kinds/autoscaling/autoscaler_metrics.h"

#include <algorithm>

#include "reference/api/quantity.h"

namespace kp::apiserver {
namespace {

// A type of metric and the field that describes it.
struct Source {
  std::string_view type;
  std::string_view field;
};
// In the order in which upstream looks for them.
constexpr Source kSources[] = {{"Object", "object"},
                               {"External", "external"},
                               {"Pods", "pods"},
                               {"Resource", "resource"},
                               {"ContainerResource", "containerResource"}};

void CheckTarget(const Checked& target) {
  const std::string_view type = target["type"].text();
  if (type.empty()) target["type"].Required("must specify a metric target type");
  if (type != "Utilization" && type != "Value" && type != "AverageValue") {
    target["type"].Invalid("must be either Utilization, Value, or AverageValue");
  }
  for (const char* field : {"value", "averageValue"}) {
    const Checked amount = target[field];
    const bool positive = !amount.text().starts_with('-') && !api::Quantity::OrZero(amount.value()).IsZero();
    if (amount.is_set() && !positive) amount.Invalid("must be positive");
  }
  const Checked utilization = target["averageUtilization"];
  if (utilization.is_set() && utilization.number() < 1) utilization.Invalid("must be greater than 0");
}

void CheckName(const Checked& metric) {
  const Checked name = metric["name"];
  if (name.empty()) return name.Required("must specify a metric name");
  name.Invalid(api::CheckPathSegment(name.text()));
}

// One of two forms of a target, and not both where `exclusive` says why.
void CheckEither(const Checked& target, std::string_view one, std::string_view other, std::string_view missing,
                 std::string_view exclusive) {
  if (!target[one].is_set() && !target[other].is_set()) target[one].Required(missing);
  if (!exclusive.empty() && target[one].is_set() && target[other].is_set()) target[other].Forbidden(exclusive);
}

void CheckContainerResourceName(const Checked& name) {
  const std::string_view text = name.text();
  if (text.empty()) return;
  name.Invalid(api::CheckQualifiedName(text));
  const bool is_standard =
      text == "cpu" || text == "memory" || text == "ephemeral-storage" || text.starts_with("hugepages-");
  if (!is_standard && text.find('/') == std::string_view::npos)
    name.Invalid("must be a standard resource for containers");
}

void CheckSource(const Checked& source, std::string_view type) {
  const Checked target = source["target"];
  const bool resource = type == "Resource" || type == "ContainerResource";
  if (!resource) {
    if (type == "Object") CheckScaledObject(source["describedObject"]);
    CheckName(source["metric"]);
  } else if (source["name"].empty()) {
    source["name"].Required("must specify a resource name");
  }
  if (type == "ContainerResource") {
    CheckContainerResourceName(source["name"]);
    const Checked container = source["container"];
    if (container.empty()) container.Required("must specify a container");
    if (!container.empty()) container.Invalid(api::CheckDns1123Label(container.text()));
  }
  CheckTarget(target);
  if (resource) {
    CheckEither(target, "averageUtilization", "averageValue",
                "must set either a target raw value or a target utilization",
                "may not set both a target raw value and a target utilization");
  } else if (type == "Object") {
    CheckEither(target, "averageValue", "value", "must set either a target value or averageValue", "");
  } else if (type == "External") {
    CheckEither(target, "averageValue", "value", "must set either a target value for metric or a per-pod target",
                "may not set both a target value for metric and a per-pod target");
  } else if (!target["averageValue"].is_set()) {
    target["averageValue"].Required("must specify a positive target averageValue");
  }
}

}  // namespace

void CheckScaledObject(const Checked& reference) {
  for (const char* field : {"kind", "name"}) {
    if (!reference[field].empty()) reference[field].Invalid(api::CheckPathSegment(reference[field].text()));
  }
  const Checked version = reference["apiVersion"];
  if (std::ranges::count(version.text(), '/') > 1) {
    version.Invalid("unexpected GroupVersion string: " + std::string(version.text()));
  }
}

void CheckMetric(const Checked& metric) {
  const std::string_view type = metric["type"].text();
  if (type.empty()) metric["type"].Required("must specify a metric source type");
  const auto* expected = std::ranges::find(kSources, type, &Source::type);
  if (expected == std::end(kSources)) {
    metric["type"].NotSupported({"ContainerResource", "External", "Object", "Pods", "Resource"});
  } else if (!metric[expected->field].is_set()) {
    metric[expected->field].Required("must populate information for the given metric source");
  }
  const auto present = [&metric](const Source& source) { return metric[source.field].is_set(); };
  const auto* first = std::ranges::find_if(kSources, present);
  if (first != std::end(kSources)) CheckSource(metric[first->field], first->type);
  if (std::ranges::count_if(kSources, present) < 2) return;
  for (const Source& source : kSources) {
    if (present(source) && source.type != type) {
      metric[source.field].Forbidden("must populate the given metric source only");
    }
  }
}

}  // namespace kp::apiserver
