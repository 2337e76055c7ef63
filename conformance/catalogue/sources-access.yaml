# Summaries of the sources that auth-access.yaml cites, each with its page or source file.
- id: "ACCESS:PROXY"
  words: An authenticating proxy with a certificate from the request header CA passes the user in headers. These headers are ignored from any other client.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#authenticating-proxy"
- id: "ACCESS:ISSUER"
  words: The API server publishes its issuer URL and the keys that verify ServiceAccount tokens, and ServiceAccounts may read both.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery"
- id: "ACCESS:OIDC"
  words: Tokens from a trusted OIDC issuer are verified with its published keys, and must have the configured audience.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#openid-connect-tokens"
- id: "ACCESS:CLAIMS"
  words: An AuthenticationConfiguration maps claims or CEL expressions to a user, and defines which tokens are rejected.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#using-authentication-configuration"
- id: "ACCESS:TOKEN-WEBHOOK"
  words: The API server can authenticate tokens by sending TokenReviews to a webhook. It caches the responses.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#webhook-token-authentication"
- id: "ACCESS:WEBHOOK"
  words: The API server can authorize requests by sending SubjectAccessReviews to a webhook. It caches the responses.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/webhook/"
- id: "ACCESS:CONSTRAINED-IMPERSONATION"
  words: The verbs impersonate:MODE and impersonate-on:MODE:VERB define whom a user may impersonate, and for which requests.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/filters/impersonation/mode.go"
- id: "UP:SA-10"
  words: The OIDC discovery document names the issuer and the keys that verify its tokens. ServiceAccounts may read both.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery"
