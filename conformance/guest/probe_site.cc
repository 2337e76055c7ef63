#include "conformance/guest/probe_site.h"

#include "conformance/context.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr char kProbeAccount[] = "probe";

Value WithName(const Value& name) { return Obj({{"metadata", Obj({{"name", name}})}}); }

}  // namespace

Result<ProbeSite> CreateProbeSite(fixtures::Cluster& cluster, const TestSettings& settings) {
  Context t(cluster, "probes", cluster.env().random().Next(), settings);
  const std::string ns = t.UniqueName("probes");
  try {
    const Value made = t.Must(t.Create(client::kNamespaces, WithName(ns)), "create namespace " + ns);
    t.Must(t.CreateAt({client::kServiceAccounts, ns, "", ""}, WithName(kProbeAccount)), "create a ServiceAccount");
    if (!settings.image.login.empty()) {
      t.Must(t.CreateAt({client::kSecrets, ns, "", ""}, settings.image.PullSecret()),
             "create the pull secret for the test image");
    }
    return ProbeSite{settings.mark, ns, made["metadata"]["labels"].Without("kubernetes.io/metadata.name")};
  } catch (const TestEnd& end) {
    return Status(Code::kPermissionDenied, end.message);
  }
}

Value ProbePod(const TestSettings& settings, std::string_view name, std::string_view app,
               const std::vector<std::string>& args) {
  const Value spec = settings.image.PodSpec(Arr({settings.image.Container("c", args)}))
                         .With("serviceAccountName", kProbeAccount)
                         .With("automountServiceAccountToken", false)
                         .With("terminationGracePeriodSeconds", 1);
  return settings.Fit(Obj({{"metadata", Obj({{"name", name}, {"labels", Obj({{"app", app}})}})}, {"spec", spec}}));
}

Value UnschedulableProbePod(const TestSettings& settings, std::string_view name) {
  return ProbePod(settings, name, name, {}).With({"spec", "nodeSelector", "kubeproof.test/no-node"}, "has-this");
}

Value ProbeWorkload(const TestSettings& settings, std::string_view name, const Value& spec) {
  const Value pod = UnschedulableProbePod(settings, name).Without({"metadata", "name"});
  const Value selector = Obj({{"matchLabels", pod["metadata"]["labels"]}});
  return WithName(name).With("spec", spec.With("selector", selector).With("template", pod));
}

}  // namespace kp::conformance
