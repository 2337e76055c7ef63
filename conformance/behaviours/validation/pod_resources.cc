#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"
#include "conformance/guest/sidecars.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value Using(std::string_view resources) { return ContainerWith(In(R"({"resources": {%}})", resources)); }
Value Limited(std::string_view limits) { return Using(In(R"("limits": {%})", limits)); }
Value Resizing(std::string_view policies) { return ContainerWith(In(R"({"resizePolicy": [%]})", policies)); }

// A pod with claim "a", of which its container uses some.
Value Claiming(std::string_view claims) {
  return PodWith(In(R"({"resourceClaims": [{"name": "a", "resourceClaimName": "b"}],
                        "containers": [{"name": "c", "image": "b", "resources": {"claims": [%]}}]})",
                    claims));
}

// A pod that may use this, with a container of half a processor and two at most.
Value Together(std::string_view resources) {
  return PodWith(In(R"({"resources": {%}, "containers": [{"name": "c", "image": "b", "resources": {
                          "requests": {"cpu": "500m"}, "limits": {"cpu": "2"}}}]})",
                    resources));
}

}  // namespace

BEHAVIOUR("validation/pods/resources") {
  t.LeaveAlone(PodAspect::kResources);
  const std::string place = "spec.containers[0].resources";
  t.Cite("e7aa30e187 fb99ee7d8f");
  ExpectAccepted(t, kPods,
                 {{"less than the limit", Using(R"("requests": {"cpu": "1"}, "limits": {"cpu": "1500m"})")},
                  {"nothing", Using(R"("requests": {"memory": "0"})")},
                  {"a device", Limited(R"("example.com/gpu": "1")")},
                  {"huge pages", Limited(R"("cpu": "1", "hugepages-2Mi": "4Mi")")},
                  {"room on the disk", Limited(R"("ephemeral-storage": "1Gi")")}});
  t.Cite("b2b0be6ed9");
  ExpectRefused(
      t, kPods,
      {{"more than the limit", Using(R"("requests": {"cpu": "2"}, "limits": {"cpu": "1500m"})"), place + ".requests"},
       {"a negative amount", Limited(R"("cpu": "-1")"), place + ".limits[cpu]"},
       {"an unknown resource", Limited(R"("gpu": "1")"), place + ".limits[gpu]"},
       {"a resource name with a space", Limited(R"("a b": "1")"), place + ".limits[a b]"},
       {"half a device", Limited(R"("example.com/gpu": "500m")"), place + ".limits[example.com/gpu]"},
       {"devices without a limit", Using(R"("requests": {"example.com/gpu": "1"})"), place + ".limits", kRequired},
       {"more devices at times", Using(R"("requests": {"example.com/gpu": "1"}, "limits": {"example.com/gpu": "2"})"),
        place + ".requests"},
       {"huge pages alone", Limited(R"("hugepages-2Mi": "4Mi")"), place, kForbidden},
       {"half a huge page", Limited(R"("cpu": "1", "hugepages-2Mi": "1Mi")"), place + ".limits[hugepages-2Mi]"}});
}

BEHAVIOUR("validation/pods/resize-policies") {
  const std::string place = "spec.containers[0].resizePolicy";
  t.Cite("0d525975df");
  ExpectAccepted(t, kPods, {{"two", Resizing(R"({"resourceName": "cpu", "restartPolicy": "NotRequired"},
                                                {"resourceName": "memory", "restartPolicy": "RestartContainer"})")}});
  t.Cite("0d525975df");
  ExpectRefused(
      t, kPods,
      {{"two of one resource", Resizing(R"({"resourceName": "cpu", "restartPolicy": "NotRequired"},
                                           {"resourceName": "cpu", "restartPolicy": "NotRequired"})"),
        place + "[1]", kDuplicate},
       {"of the disk", Resizing(R"({"resourceName": "ephemeral-storage", "restartPolicy": "NotRequired"})"), place,
        kNotSupported},
       {"of no resource", Resizing(R"({"restartPolicy": "NotRequired"})"), place, kRequired},
       {"an unknown policy", Resizing(R"({"resourceName": "cpu", "restartPolicy": "Some"})"), place, kNotSupported},
       {"a restart that is never",
        PodWith(R"({"restartPolicy": "Never", "containers": [{"name": "c", "image": "b", "resizePolicy": [
            {"resourceName": "cpu", "restartPolicy": "RestartContainer"}]}]})"),
        place}});
}

BEHAVIOUR("validation/pods/resource-claims") {
  const std::string used = "spec.containers[0].resources.claims";
  ExpectAccepted(
      t, kPods,
      {{"all of a claim", Claiming(R"({"name": "a"})")},
       {"two parts of a claim", Claiming(R"({"name": "a", "request": "x"}, {"name": "a", "request": "y"})")}});
  t.Cite("17799e67e3 21dc055875 4db0fdf7ac 71993f747e a31311beea e024f85d9d");
  ExpectRefused(t, kPods,
                {{"a claim of nothing", PodWith(R"({"resourceClaims": [{"name": "a"}]})"), "spec.resourceClaims[0]"},
                 {"a claim of two things", PodWith(R"({"resourceClaims": [
            {"name": "a", "resourceClaimName": "b", "resourceClaimTemplateName": "c"}]})"),
                  "spec.resourceClaims[0]"},
                 {"no name", PodWith(R"({"resourceClaims": [{"resourceClaimName": "b"}]})"),
                  "spec.resourceClaims[0].name", kRequired},
                 {"one name for two", PodWith(R"({"resourceClaims": [{"name": "a", "resourceClaimName": "b"},
                                                           {"name": "a", "resourceClaimName": "c"}]})"),
                  "spec.resourceClaims[1].name", kDuplicate},
                 {"the use of what is not there", Claiming(R"({"name": "b"})"), used + "[0]", kNotFound},
                 {"the use of nothing", Claiming("{}"), used + "[0]", kRequired},
                 {"the use of all and a part", Claiming(R"({"name": "a"}, {"name": "a", "request": "x"})"),
                  used + "[1]", kDuplicate}});
}

BEHAVIOUR("validation/pods/resources-of-the-pod") {
  t.LeaveAlone(PodAspect::kResources);
  t.Cite("2e691416de");
  // The requests of an injected container count too.
  const std::string sum = InjectedSidecars().have_requests ? "2" : "500m";
  ExpectAccepted(t, kPods,
                 {{"as much as its containers", Together(In(R"("requests": {"cpu": "%"})", sum))},
                  {"as much as they may use", Together(R"("limits": {"cpu": "2", "memory": "1Gi"})")}});
  ExpectRefused(
      t, kPods,
      {{"less than its containers", Together(R"("requests": {"cpu": "100m"})"), "spec.resources.requests[cpu]"},
       {"more than its limit", Together(R"("requests": {"memory": "2"}, "limits": {"memory": "1", "cpu": "2"})"),
        "spec.resources.requests"},
       {"room on the disk", Together(R"("requests": {"ephemeral-storage": "1"})"),
        "spec.resources.requests[ephemeral-storage]", kNotSupported}});
}

}  // namespace kp::conformance
