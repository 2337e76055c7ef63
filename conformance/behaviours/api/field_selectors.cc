// Field selectors, for each row of the documentation's table of supported fields.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/controllers/scenario.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using scenario::Merged;

namespace {

// Each term, such as "type=Opaque", selects the object, and its negation does not.
void ExpectSelectedBy(Context& t, const client::Resource& resource, const std::string& name,
                      const std::vector<std::string>& terms) {
  const auto is_selected = [&](const std::string& term) {
    const std::vector<Value> found = t.MustList(resource, {.field_selector = term + ",metadata.name=" + name});
    return !found.empty();
  };
  for (const std::string& term : terms) {
    const std::string negation = std::string(term).insert(term.find('='), "!");
    t.Expect(is_selected(term), "the selector " + term + " finds " + resource.plural + "/" + name);
    t.Expect(!is_selected(negation), "the selector " + negation + " leaves out " + resource.plural + "/" + name);
  }
}

void ExpectSelectedByReplicas(Context& t, const client::Resource& kind) {
  t.MustCreate(kind, scenario::IdleWorkload(t, kind, "web", 1));
  scenario::AwaitStatus(t, kind, "web", "replicas: 1");
  ExpectSelectedBy(t, kind, "web", {"status.replicas=1"});
}

Value EventAbout(Context& t, std::string_view name, std::string_view fields) {
  const Value about = scenario::Fields(
      "kind: Thing, name: a, uid: u, apiVersion: a/v1, resourceVersion: '7', "
      "fieldPath: spec.b, namespace: " +
      t.ns());
  return Merged(Named(name).With("involvedObject", about), fields);
}

}  // namespace

BEHAVIOUR("api/selector/fields-of-pods") {
  const std::string node = t.UniqueName("none");
  t.MustCreate(client::kPods, Merged(Pod("waiting"), "spec: {schedulerName: nobody, restartPolicy: OnFailure}"));
  scenario::EditStatus(t, client::kPods, "waiting",
                       "nominatedNodeName: " + node + ", podIP: 192.0.2.7, podIPs: [{ip: 192.0.2.7}]");
  ExpectSelectedBy(
      t, client::kPods, "waiting",
      {"spec.nodeName=", "spec.restartPolicy=OnFailure", "spec.schedulerName=nobody", "spec.serviceAccountName=default",
       "spec.hostNetwork=false", "status.phase=Pending", "status.podIP=192.0.2.7", "status.nominatedNodeName=" + node});
}

BEHAVIOUR("api/selector/fields-of-events") {
  t.MustCreate(client::kEvents,
               EventAbout(t, "a", "reason: Tested, type: Warning, source: {component: one}, reportingComponent: two"));
  ExpectSelectedBy(
      t, client::kEvents, "a",
      {"involvedObject.kind=Thing", "involvedObject.namespace=" + t.ns(), "involvedObject.name=a",
       "involvedObject.uid=u", "involvedObject.apiVersion=a/v1", "involvedObject.resourceVersion=7",
       "involvedObject.fieldPath=spec.b", "reason=Tested", "reportingComponent=two", "source=one", "type=Warning"});
  t.Step("the same event in events.k8s.io");
  ExpectSelectedBy(t, {"events.k8s.io", "v1", "events", true}, "a",
                   {"regarding.kind=Thing", "regarding.namespace=" + t.ns(), "regarding.name=a", "regarding.uid=u",
                    "regarding.apiVersion=a/v1", "regarding.resourceVersion=7", "regarding.fieldPath=spec.b",
                    "reason=Tested", "reportingController=two", "type=Warning"});
}

BEHAVIOUR("api/selector/source-of-an-event-defaults-to-its-reporter") {
  t.MustCreate(client::kEvents, EventAbout(t, "a", "reason: Tested, type: Normal, reportingComponent: two"));
  ExpectSelectedBy(t, client::kEvents, "a", {"source=two"});
}

BEHAVIOUR("api/selector/fields-of-other-kinds") {
  t.MustCreate(client::kSecrets, Named("a").With("type", "kubeproof.test/own"));
  ExpectSelectedBy(t, client::kSecrets, "a", {"type=kubeproof.test/own"});
  t.Cite("e5818c04f1");
  ExpectSelectedBy(t, client::kNamespaces, t.ns(), {"status.phase=Active"});
  t.EndCitation();
  t.MustCreate(client::kJobs, Merged(scenario::IdleWorkload(t, client::kJobs, "task", 1), "spec: {suspend: true}"));
  ExpectSelectedBy(t, client::kJobs, "task", {"status.successful=0"});
  ExpectSelectedByReplicas(t, client::kReplicationControllers);
}

BEHAVIOUR("api/selector/fields-of-replicasets") { ExpectSelectedByReplicas(t, client::kReplicaSets); }

}  // namespace kp::conformance
