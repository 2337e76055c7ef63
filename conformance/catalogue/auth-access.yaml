- id: auth/proxy/speaks-for-users
  level: must
  source: ["ACCESS:PROXY"]
  given: an authenticating proxy with a client certificate from the request header CA
  when: the proxy sends a request with a user and groups in the request headers, and one without a user
  then: the first request is authenticated as that user with those groups, and the second is rejected with 401
  needs: [identities]
  runs_on: [sim, process]

- id: auth/issuer/publishes-what-verifies-its-tokens
  level: must
  source: ["ACCESS:ISSUER", "UP:SA-10"]
  maps_to:
    - "[sig-auth] ServiceAccounts ServiceAccountIssuerDiscovery should support OIDC discovery of service account issuer"
  given: a ServiceAccount token
  when: the ServiceAccount reads /.well-known/openid-configuration and /openid/v1/jwks
  then: the discovery document names the token's issuer, and one of the published keys verifies the token
  needs: [identities]
  runs_on: [sim, process, remote]

- id: auth/oidc/tokens-of-a-known-issuer-name-users
  level: must
  source: ["ACCESS:OIDC", "ACCESS:CLAIMS"]
  given: an API server that trusts an OIDC issuer and has claim mappings and validation rules for it
  when: a client presents a token from that issuer
  then: the claim mappings determine the user; a token that has expired, has another audience or fails a validation rule is rejected with 401
  needs: [outside-identities]
  runs_on: [sim, process]

- id: auth/oidc/new-keys-of-an-issuer-are-found
  level: must
  source: ["ACCESS:OIDC"]
  basis: implementation
  given: an OIDC issuer whose keys the API server has already fetched
  when: the issuer rotates its signing key
  then: tokens signed with the new key are accepted without a restart of the API server
  needs: [outside-identities]
  runs_on: [sim, process]

- id: auth/webhooks/say-whose-a-token-is
  level: must
  source: ["ACCESS:TOKEN-WEBHOOK"]
  given: an API server with a token authentication webhook
  when: a client sends several requests with a token that only the webhook recognizes
  then: the client is authenticated as the user that the webhook returns, and the webhook is called only once; an unknown token is rejected with 401
  needs: [outside-identities]
  runs_on: [sim, process]

- id: auth/webhooks/say-what-users-may-do
  level: must
  source: ["ACCESS:WEBHOOK"]
  given: an API server with an authorization webhook after RBAC
  when: a user without any role sends requests
  then: the webhook decides, its decision is cached for identical requests, and a SubjectAccessReview returns the same decision
  needs: [outside-identities]
  runs_on: [sim, process]
