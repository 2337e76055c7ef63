- id: auth/proxy/speaks-for-users
  level: must
  source: ["ACCESS:PROXY"]
  given: a client with a certificate of the authority for authenticating proxies
  when: it names a user and groups in headers
  then: the request is that user's, and without a name it is nobody's
  needs: [identities]
  runs_on: [sim, process]

- id: auth/issuer/publishes-what-verifies-its-tokens
  level: must
  source: ["ACCESS:ISSUER", "UP:SA-10"]
  maps_to:
    - "[sig-auth] ServiceAccounts ServiceAccountIssuerDiscovery should support OIDC discovery of service account issuer"
  given: a token of a ServiceAccount
  when: its owner reads the documents by which OpenID Connect describes the token's issuer
  then: they name that issuer, and one of the keys that they list verifies the token
  needs: [identities]
  runs_on: [sim, process, remote]

- id: auth/oidc/tokens-of-a-known-issuer-name-users
  level: must
  source: ["ACCESS:OIDC", "ACCESS:CLAIMS"]
  given: an API server that trusts an issuer, with rules for its claims
  when: a client shows a token of that issuer
  then: "the rules say who it is; an expired token, one for somebody else, and one that breaks a rule get 401"
  needs: [outside-identities]
  runs_on: [sim, process]

- id: auth/oidc/new-keys-of-an-issuer-are-found
  level: must
  source: ["ACCESS:OIDC"]
  given: an issuer whose keys the API server has read
  when: the issuer signs with a new key
  then: its tokens are good without a restart
  needs: [outside-identities]
  runs_on: [sim, process]

- id: auth/webhooks/say-whose-a-token-is
  level: must
  source: ["ACCESS:TOKEN-WEBHOOK"]
  given: an API server with a webhook for tokens
  when: a client shows a token that only the webhook knows, several times
  then: it is who the webhook says, and the webhook is asked once; a token that it does not know gets 401
  needs: [outside-identities]
  runs_on: [sim, process]

- id: auth/webhooks/say-what-users-may-do
  level: must
  source: ["ACCESS:WEBHOOK"]
  given: an API server that asks a webhook after RBAC
  when: a user without a role requests something
  then: the webhook decides, once for equal requests, and SubjectAccessReviews agree with it
  needs: [outside-identities]
  runs_on: [sim, process]
