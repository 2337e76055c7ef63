# Contradictions of authorization. conformance/trials/contradictions.h explains the keys.

- name: rbac-missing-role-is-no-evaluation-error
  model: properties/rbac/decisions
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/authorization-resources/subject-access-review-v1/#SubjectAccessReviewStatus
  documented: >-
    The authorizer has to return an error if the roleRef of a binding cannot be resolved. A SubjectAccessReview reports
    errors in status.evaluationError, and the description of that field gives a missing role as its example.
  observed: >-
    With a RoleBinding of a user to a Role that does not exist, a review for that user in that namespace has no
    evaluationError. Only status.reason mentions the missing role.
  proposal: Return the errors of rule resolution from the RBAC authorizer, or give another example for evaluationError.

- name: aggregation-keeps-manual-rules
  model: properties/rbac/aggregation
  target: "1.29-"
  seen: "1.37.3"
  page: reference/access-authn-authz/rbac/#aggregated-clusterroles
  documented: The control plane overwrites all rules that a user writes into an aggregated ClusterRole.
  observed: >-
    A ClusterRole is created with a rule, and with an aggregationRule that selects no role with rules. It keeps the rule
    until there is another one to aggregate.
  proposal: Let the controller clear the rules in this case. Its apply of an empty list leaves the field to the user.

- name: rules-review-lists-paths-of-role-bindings
  model: properties/rbac/requests
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/authorization-resources/self-subject-rules-review-v1/
  documented: If a rule appears in the status of a SelfSubjectRulesReview, the user has that permission.
  observed: >-
    A RoleBinding binds a user to a ClusterRole with nonResourceURLs. The review for that namespace lists the paths,
    although requests for them are forbidden.
  proposal: Leave out the nonResourceURLs of roles that only a RoleBinding grants.

- name: local-review-needs-its-namespace
  model: properties/rbac/validation
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/authorization-resources/local-subject-access-review-v1/
  documented: An empty namespace in the spec of a LocalSubjectAccessReview defaults to that of the request.
  observed: A review whose resourceAttributes have no namespace is invalid.
  proposal: Default the field, or call it required.
