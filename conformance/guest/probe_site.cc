#include "conformance/guest/probe_site.h"

#include "conformance/context.h"
#include "conformance/guest/pod_rules.h"
#include "conformance/test_image.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr char kProbeAccount[] = "probe";

Value WithName(const Value& name) { return Obj({{"metadata", Obj({{"name", name}})}}); }

}  // namespace

Result<ProbeSite> CreateProbeSite(fixtures::Cluster& cluster, const std::string& mark, const Value& namespace_labels) {
  Context t(cluster, "probes", cluster.env().random().Next());
  t.KeepToOwn(mark, namespace_labels);
  const std::string ns = t.UniqueName("probes");
  try {
    const Value made = t.Must(t.Create(client::kNamespaces, WithName(ns)), "create namespace " + ns);
    t.Must(t.CreateAt({client::kServiceAccounts, ns, "", ""}, WithName(kProbeAccount)), "create a ServiceAccount");
    if (!TestImageLogin().empty()) {
      const Value secret = WithName(TestPodSpec(Arr({}))["imagePullSecrets"][0]["name"])
                               .With("type", "kubernetes.io/dockerconfigjson")
                               .With("stringData", Obj({{".dockerconfigjson", TestImageLogin()}}));
      t.Must(t.CreateAt({client::kSecrets, ns, "", ""}, secret), "create the pull secret for the test image");
    }
    return ProbeSite{mark, ns, made["metadata"]["labels"].Without("kubernetes.io/metadata.name")};
  } catch (const TestEnd& end) {
    return Status(Code::kPermissionDenied, end.message);
  }
}

Value ProbePod(std::string_view name, std::string_view app, const std::vector<std::string>& args) {
  const Value spec = TestPodSpec(Arr({TestContainer("c", args)}))
                         .With("serviceAccountName", kProbeAccount)
                         .With("automountServiceAccountToken", false)
                         .With("terminationGracePeriodSeconds", 1);
  return FitProbePod(Obj({{"metadata", Obj({{"name", name}, {"labels", Obj({{"app", app}})}})}, {"spec", spec}}));
}

Value UnschedulableProbePod(std::string_view name) {
  return ProbePod(name, name, {}).With({"spec", "nodeSelector", "kubeproof.test/no-node"}, "has-this");
}

Value ProbeWorkload(std::string_view name, const Value& spec) {
  const Value pod = UnschedulableProbePod(name).Without({"metadata", "name"});
  const Value selector = Obj({{"matchLabels", pod["metadata"]["labels"]}});
  return WithName(name).With("spec", spec.With("selector", selector).With("template", pod));
}

}  // namespace kp::conformance
