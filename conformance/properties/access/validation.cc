// The validation and the defaults of roles, bindings and access reviews.
#include "conformance/behaviour.h"
#include "conformance/properties/access/write_table.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/draw.h"

namespace kp::conformance {
namespace {

constexpr Rule kWellFormedAccess{
    "Roles, bindings and reviews are accepted exactly if they have the required fields, valid names and values, and no "
    "fields that exclude each other. A roleRef is immutable, and the apiGroup of a subject defaults by its kind.",
    "reference/kubernetes-api/authorization-resources/",
    "1bc5bf938e 1ab54f777e e64eab42b2 a66c3b708e e3a79c6246 4512b7c72e a7b2be873c 2af941f080 759ff1b4a3 f30b8f783f "
    "751bb2c48e 200993002d"};

constexpr char kAccessRows[] = R"(
- {of: [role, clusterRole, binding, clusterBinding], only: create, set: {metadata: {name: '$T:A b_'}}, valid: true}
- {of: [role, clusterRole, binding, clusterBinding], only: create, set: {metadata: {name: $T/a}}}
- {of: [role, clusterRole, binding, clusterBinding], only: create, set: {metadata: {name: '$T%a'}}}
- {of: [role, clusterRole, binding, clusterBinding], set: {metadata: {labels: {a: '-'}}}}
- {of: [role, clusterRole], set: {rules: null}, valid: true}
- {of: [role, clusterRole], in: rules, set: {verbs: null}}
- {of: [role, clusterRole], in: rules, set: {verbs: []}}
- {of: [role, clusterRole], in: rules, set: {nonResourceURLs: [/$T]}}
- {of: [role, clusterRole], in: rules, set: {resourceNames: [b, a]}, gets: {resourceNames: [b, a]}}
- {of: [clusterRole], in: rules, set: {nonResourceURLs: [/$T], apiGroups: null}}
- {of: [clusterRole], in: rules, set: {nonResourceURLs: [/$T], resources: null}}
- {of: [clusterRole], in: rules, set: {nonResourceURLs: [/$T], apiGroups: null, resources: null, resourceNames: [a]}}
- {of: [clusterRole], in: rules, set: {nonResourceURLs: [/$T], apiGroups: null, resources: null, verbs: null}}
- {of: [clusterRole], in: rules, set: {nonResourceURLs: [/$T/*], apiGroups: null, resources: null}, valid: true}
- {of: [role], in: rules, set: {nonResourceURLs: [/$T], apiGroups: null, resources: null}}
- {of: [clusterRole], set: {aggregationRule: {clusterRoleSelectors: [{matchLabels: {trial: $T}}]}}, valid: true}
- of: [clusterRole]
  in: aggregationRule
  set: {clusterRoleSelectors: [{matchLabels: {trial: $T}}, {matchExpressions: [{key: a, operator: In}]}]}
- of: [clusterRole]
  in: aggregationRule
  set: {clusterRoleSelectors: [{matchExpressions: [{key: a, operator: Is}]}, {matchLabels: {trial: $T}}]}
- {of: [binding, clusterBinding], set: {subjects: null}, valid: true}
- {of: [binding, clusterBinding], in: subjects, set: {name: null}}
- {of: [binding, clusterBinding], in: subjects, set: {kind: null}}
- {of: [binding, clusterBinding], in: subjects, set: {kind: Robot}}
- {of: [binding, clusterBinding], in: subjects, set: {kind: ServiceAccount, namespace: $NS, name: null}}
- {of: [binding, clusterBinding], in: subjects, set: {kind: ServiceAccount, namespace: $NS}, gets: {apiGroup: null}}
- {of: [binding, clusterBinding], in: subjects, set: {kind: User, name: '$T B@example.com'},
   gets: {apiGroup: rbac.authorization.k8s.io}}
- {of: [binding, clusterBinding], in: subjects, set: {kind: Group, name: '$T:A/b %'},
   gets: {apiGroup: rbac.authorization.k8s.io}}
- {of: [clusterBinding], in: subjects, set: {kind: ServiceAccount}}
- {of: [binding, clusterBinding], in: roleRef, set: {name: null}}
- {of: [binding, clusterBinding], in: roleRef, set: {name: '$T%a'}}
# Outside the group system:masters, the check of escalation fails before validation. The text promises no status code.
- {of: [binding, clusterBinding], in: roleRef, set: {kind: null}, may_fail: true}
- {of: [binding, clusterBinding], in: roleRef, set: {kind: Group}, may_fail: true}
- {of: [binding, clusterBinding], in: roleRef, set: {apiGroup: $T.test}}
- {of: [binding, clusterBinding], in: roleRef, only: update, set: {name: $T-other}}
- {of: [binding], in: roleRef, only: update, set: {kind: Role}}
- {of: [binding], in: roleRef, only: create, set: {kind: Role}, valid: true}
- {of: [clusterBinding], in: roleRef, set: {kind: Role}}
- {of: [review, localReview], in: spec, set: {user: null, groups: [$T]}, valid: true}
- {of: [review, localReview, selfReview], in: spec, set: {resourceAttributes: null}}
- {of: [review, localReview, selfReview], in: spec, set: {nonResourceAttributes: {verb: get, path: /$T}}}
- {of: [review, selfReview], in: spec, set: {resourceAttributes: null, nonResourceAttributes: {verb: get, path: /$T}},
   valid: true}
- {of: [localReview], in: spec.resourceAttributes, set: {namespace: $NS-2}}
- {of: [localReview], in: spec.resourceAttributes, set: {namespace: null}, valid: true,
   known: local-review-needs-its-namespace}
- {of: [rulesReview], in: spec, set: {namespace: $NS}, valid: true}
- {of: [rulesReview], in: spec, set: {namespace: null}}
)";

// Each stands for a row about the labelSelector, and for one about the fieldSelector.
constexpr char kSelectorRows[] = R"(
- {set: {rawSelector: a=b}, valid: true}
- {set: {requirements: [{key: a, operator: Exists}, {key: b, operator: NotIn, values: [c]}]}, valid: true}
- {set: {rawSelector: a=b, requirements: [{key: a, operator: Exists}]}}
- {set: {requirements: [{key: a, operator: Exists}, {key: b, operator: In}]}}
- {set: {requirements: [{key: a, operator: DoesNotExist, values: [c]}, {key: b, operator: Exists}]}}
- {set: {requirements: [{operator: Exists}]}}
)";

}  // namespace

BEHAVIOUR("properties/rbac/validation") {
  const Value role = Yaml(R"({metadata: {name: $T}, rules: [{verbs: [get], apiGroups: [$T.test], resources: [a]},
      {verbs: [list], apiGroups: [$T.test], resources: [b]}]})");
  const Value binding = Yaml(R"({metadata: {name: $T}, subjects: [{kind: User, name: $T-a}, {kind: Group, name: $T-b}],
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: $T}})");
  const Value own = Yaml("{spec: {resourceAttributes: {verb: get, group: $T.test, resource: a, namespace: $NS}}}");
  const Value review = own.With({"spec", "user"}, "$T");
  const char* group = "authorization.k8s.io";
  WriteTable table{{{"role", {client::kRoles, role}},
                    {"clusterRole", {client::kClusterRoles, role}},
                    {"binding", {client::kRoleBindings, binding}},
                    {"clusterBinding", {client::kClusterRoleBindings, binding}},
                    {"review", {{group, "v1", "subjectaccessreviews", false}, review}},
                    {"localReview", {{group, "v1", "localsubjectaccessreviews", true}, review}},
                    {"selfReview", {{group, "v1", "selfsubjectaccessreviews", false}, own}},
                    {"rulesReview", {{group, "v1", "selfsubjectrulesreviews", false}, Yaml("{spec: {}}")}}},
                   Yaml(kAccessRows)};
  const Value selector_rows = ReleaseOf(t) >= 32 ? Yaml(kSelectorRows) : Value();
  for (const Value& row : selector_rows.items()) {
    for (const std::string field : {"labelSelector", "fieldSelector"}) {
      table.rows = table.rows.Append(
          row.With("of", Arr({"review", "selfReview"})).With("in", "spec.resourceAttributes." + field));
    }
  }
  CheckWriteTable(t, kWellFormedAccess, table);
}

}  // namespace kp::conformance
