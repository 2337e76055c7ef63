#include "bindings/python/core/guests.h"

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/cluster_survey.h"
#include "conformance/guest/pod_patch.h"
#include "conformance/guest/refusal.h"
#include "fixtures/backends/cluster/run_lease.h"
#include "reference/api/codecs/plain_text.h"

namespace kp::python {
namespace {

// The patch decides which nodes take test pods.
api::Value SurveyForGuest(Session&, const HeldCluster& held, const api::Value& pod_patch) {
  const conformance::ClusterSurvey survey =
      Must(conformance::SurveyCluster(held->cluster(), {.rules = {.patch = pod_patch}}));
  const bool lacks_nodes = survey.nodes >= 0 && survey.open_nodes == 0;
  return api::Arr({survey.Identity(), conformance::DrawMark(held->cluster().env().random()),
                   lacks_nodes ? survey.WayToMoreNodes() : ""});
}

api::Value HoldLease(Session&, const HeldCluster& held, const std::string& mark) {
  held->lease() = std::make_shared<fixtures::RunLease>(held->cluster(), conformance::LeaseOf(mark),
                                                       conformance::LeaseLabelsOf(mark));
  return nullptr;
}

api::Value EndLease(Session&, const HeldCluster& held, const std::string& mark, bool deletes) {
  if (held->lease()) held->lease()->Stop();
  if (deletes) fixtures::DeleteLease(held->cluster(), conformance::LeaseOf(mark));
  return nullptr;
}

api::Value ReadPodPatch(Session&, const Bytes& bytes) {
  return Must(conformance::ParsePodPatch(Must(api::PlainText(bytes.text, "the file"))));
}

// The pod may be the subject of its test, so it gets none of the fields that the catalogue's pods have by default.
api::Value PatchedPod(Session&, const api::Value& pod, const api::Value& patch) {
  conformance::FitOptions options{.patch = patch};
  options.image.is_named = true;  // the package chooses the pull policy itself
  options.omitted.Add(conformance::PodAspect::kSecurity);
  options.omitted.Add(conformance::PodAspect::kResources);
  return conformance::FitPod(pod, options);
}

api::Value PolicyInRefusal(Session&, const std::string& message) {
  const std::string policy = conformance::PolicyIn(message);
  return policy.empty() ? conformance::ForeignLimitIn(message, {}) : policy;
}

}  // namespace

void AddGuests(Methods& methods) {
  methods["cluster.survey"] = MethodOf(SurveyForGuest);
  methods["cluster.hold_lease"] = MethodOf(HoldLease);
  methods["cluster.end_lease"] = MethodOf(EndLease);
  methods["parse_pod_patch"] = MethodOf(ReadPodPatch);
  methods["patched_pod"] = MethodOf(PatchedPod);
  methods["policy_in"] = MethodOf(PolicyInRefusal);
}

}  // namespace kp::python
