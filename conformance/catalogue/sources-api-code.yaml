# Server functions that implement the behaviours in api.yaml, auth.yaml, config-*.yaml, gc.yaml, namespaces.yaml and
# storage.yaml.

- id: "API-TOKEN-ID"
  words: Each ServiceAccount token has a new UUID as its jti claim; since 1.30 without a feature gate.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.31.0/pkg/serviceaccount/claims.go (Claims)"
- id: "API-APPLY-CREATES"
  words: An apply that would create an object needs the verb create in addition to patch.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/handlers/patch.go (patcher.patchResource), update.go (withAuthorization)"
- id: "API-GC-ABSENT-OWNER"
  words: The garbage collector looks up owners that it does not know, and deletes the dependents of missing ones.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/garbagecollector/graph_builder.go (GraphBuilder.addDependentToOwners)"
- id: "API-DEFAULTS"
  words: Missing fields of a pod get their defaults when it is decoded.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/v1/defaults.go (SetDefaults_PodSpec)"
- id: "API-VERBS"
  words: Each resource is served with the verbs that its storage supports.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/installer.go (APIInstaller.registerResourceHandlers)"
- id: "API-CERTIFICATES"
  words: A client certificate only identifies a user if one of the cluster's CAs signed it.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/authentication/request/x509/x509.go (Authenticator.AuthenticateRequest)"
- id: "API-ANONYMOUS"
  words: A request without credentials is made by system:anonymous, in the group system:unauthenticated.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/authentication/request/anonymous/anonymous.go (NewAuthenticator)"
