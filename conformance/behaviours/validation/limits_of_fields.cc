// Limits that the API reference states for fields, each tried at the limit and just beyond it.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/certificates.h"
#include "conformance/behaviours/autoscaling/scaling.h"
#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

namespace {

Value Numbered(const std::string& prefix, int count, const Value& value) {
  Value entries = Value::EmptyObject();
  for (int i = 0; i < count; ++i) entries = entries.With(prefix + std::to_string(i), value);
  return entries;
}

Value Device(int attributes, int capacities) {
  return Obj({{"name", "d"},
              {"attributes", Numbered("a", attributes, Obj({{"int", 1}}))},
              {"capacity", Numbered("c", capacities, Obj({{"value", "1"}}))}});
}

Value SliceOf(const Value& device, int count = 1) {
  std::vector<Value> devices;
  for (int i = 0; i < count; ++i) devices.push_back(device.With("name", "d" + std::to_string(i)));
  return Named("a").With("spec", Obj({{"driver", "example.com"},
                                      {"pool", Obj({{"name", "p"}, {"generation", 1}, {"resourceSliceCount", 1}})},
                                      {"allNodes", true},
                                      {"devices", Value::Array(std::move(devices))}}));
}

}  // namespace

BEHAVIOUR("validation/resourceslices/limits") {
  const Value one = SliceOf(Device(1, 1));
  const auto with_attribute = [](const std::string& name, size_t length) {
    return SliceOf(Device(0, 0).With({"attributes", name}, Obj({{"string", std::string(length, 'x')}})));
  };
  const std::string name(32, 'a');
  t.Cite("5335a3c4c3 c759ffaad0 f3cbeee390");
  ExpectAccepted(t, client::kResourceSlices,
                 {{"32 attributes and capacities", SliceOf(Device(16, 16))},
                  {"128 devices", SliceOf(Device(1, 0), 128)},
                  {"a name of 32 and a value of 64 characters", with_attribute(name, 64)},
                  {"generation 0", one.With({"spec", "pool", "generation"}, 0)}});
  t.Cite("5335a3c4c3 847516d569 c759ffaad0 f3cbeee390");
  ExpectRefused(t, client::kResourceSlices,
                {{"33 attributes", SliceOf(Device(33, 0)), "spec.devices[0]", ""},
                 {"33 capacities", SliceOf(Device(0, 33)), "spec.devices[0]", ""},
                 {"33 of both", SliceOf(Device(16, 17)), "spec.devices[0]", ""},
                 {"129 devices", SliceOf(Device(1, 0), 129), "spec.devices", ""},
                 {"a value of 65 characters", with_attribute("a", 65), "spec.devices[0].attributes[a].string", ""},
                 {"a negative generation", one.With({"spec", "pool", "generation"}, -1), "spec.pool.generation", ""},
                 {"a pool without slices", one.With({"spec", "pool", "resourceSliceCount"}, 0),
                  "spec.pool.resourceSliceCount", ""}});
}

BEHAVIOUR("validation/autoscalers/targets") {
  const auto of = [](const Value& metric) { return Autoscaler({metric}); };
  ExpectAccepted(t, client::kHorizontalPodAutoscalers,
                 {{"a utilization of 1", of(CpuMetric(1))},
                  {"a utilization above 100", of(CpuMetric(101))},
                  {"the least value", of(ExternalMetric("jobs", "Value", "1m"))},
                  {"the least average value", of(ExternalMetric("jobs", "AverageValue", "1m"))}});
  ExpectRefused(
      t, client::kHorizontalPodAutoscalers,
      {{"a utilization of 0", of(CpuMetric(0)), "spec.metrics[0].resource.target.averageUtilization"},
       {"a value of 0", of(ExternalMetric("jobs", "Value", "0")), "spec.metrics[0].external.target.value"},
       {"an average value of 0", of(ExternalMetric("jobs", "AverageValue", "0")),
        "spec.metrics[0].external.target.averageValue"},
       {"a metric without a name", of(ExternalMetric("", "Value", "1")), "spec.metrics[0].external.metric.name", ""},
       {"a source of another type", of(CpuMetric(1).With("type", "External")), "spec.metrics[0].external", ""}});
}

BEHAVIOUR("validation/certificates/signer-names") {
  const Value request = NewRequest(t, {}).object;
  const auto of = [&](const std::string& signer) { return request.With({"spec", "signerName"}, signer); };
  ExpectAccepted(t, client::kCertificateSigningRequests,
                 {{"a domain and a path", of("example.com/a")},
                  {"a path with dots", of("example.com/a.b")},
                  {"a label of 63 characters", of(std::string(63, 'a') + ".example.com/a")}});
  ExpectRefused(t, client::kCertificateSigningRequests,
                {{"no path", of("example.com"), "spec.signerName"},
                 {"an empty path", of("example.com/"), "spec.signerName"},
                 {"two slashes", of("example.com/a/b"), "spec.signerName"},
                 {"a domain of one label", of("example/a"), "spec.signerName"},
                 {"a label of 64 characters", of(std::string(64, 'a') + ".example.com/a"), "spec.signerName"},
                 {"capitals in the path", of("example.com/A"), "spec.signerName"}});
}

}  // namespace kp::conformance
