# ClusterTrustBundles and pod certificates in projected volumes.

- id: pods/trust-bundles/come-by-name-and-by-signer
  level: must
  source: ["UP:CSR-14", "OFFICIAL:TRUST-BUNDLES"]
  since: "1.37"
  maps_to:
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should be able to mount a single ClusterTrustBundle by name [MinimumKubeletVersion:1.37]"
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should be able to specify multiple CTB volumes [MinimumKubeletVersion:1.37]"
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should be capable to mount multiple trust bundles by signer+labels can combine all signer CTBs with an empty label selector [MinimumKubeletVersion:1.37]"
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should be capable to mount multiple trust bundles by signer+labels can combine multiple CTBs with signer name and label selector [MinimumKubeletVersion:1.37]"
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should be capable to mount multiple trust bundles by signer+labels should start if only signer name and explicit label selector matches nothing + optional=true [MinimumKubeletVersion:1.37]"
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should be capable to mount multiple trust bundles by signer+labels should start if only signer name and nil label selector + optional=true [MinimumKubeletVersion:1.37]"
  given: ClusterTrustBundles with different labels, with and without a signerName
  when: pods project them into volumes by name or by signerName and labelSelector, and project optional bundles that do not exist
  then: each projected file contains exactly the certificates of the selected bundles
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/trust-bundles/no-selector-differs-from-the-empty-one
  level: must
  source: ["https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/volume/"]
  since: "1.37"
  given: a pod that has projected all ClusterTrustBundles of a signer with an empty labelSelector
  when: another pod on the same node projects that signer's bundles without a labelSelector
  then: its file is empty
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/trust-bundles/are-waited-for
  level: must
  source: ["OFFICIAL:TRUST-BUNDLES"]
  since: "1.37"
  maps_to:
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should prevent a pod from starting if: sets optional=false and no trust bundle matches query [MinimumKubeletVersion:1.37]"
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should prevent a pod from starting if: sets optional=false and the configured CTB does not exist [MinimumKubeletVersion:1.37]"
  given: a pod with a required clusterTrustBundle projection whose name or labelSelector matches no ClusterTrustBundle
  when: the pod is created
  then: the pod stays Pending and its container does not start
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/trust-bundles/come-by-the-hundred
  level: must
  source: ["OFFICIAL:TRUST-BUNDLES"]
  since: "1.37"
  maps_to:
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should be able to mount a big number (>100) of CTBs [MinimumKubeletVersion:1.37]"
  given: 101 ClusterTrustBundles
  when: one pod projects all of them into a single volume, and another pod projects each into a separate volume
  then: both pods start, and the projected files contain the certificates
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/certificates/are-signed-for-the-pods-own-key
  level: must
  source: ["OFFICIAL:POD-CERTIFICATES"]
  since: "1.37"
  maps_to:
    - "[sig-auth] Projected PodCertificate [FeatureGate:PodCertificateRequest] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] MaxExpirationSeconds validations should issue certificate with default life time (24h) when MaxExpirationSeconds is not set [MinimumKubeletVersion:1.37]"
    - "[sig-auth] Projected PodCertificate [FeatureGate:PodCertificateRequest] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] MaxExpirationSeconds validations should issue certificate with specified duration (1h) when MaxExpirationSeconds is set [MinimumKubeletVersion:1.37]"
    - "[sig-auth] Projected PodCertificate [FeatureGate:PodCertificateRequest] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] should honor UserAnnotations for SPIFFE URI path [MinimumKubeletVersion:1.37]"
  given: pods with a podCertificate projected volume, one of which sets maxExpirationSeconds and userAnnotations
  when: the signer issues certificates for the kubelet's PodCertificateRequests
  then: each request carries the pod's settings (maxExpirationSeconds defaults to 24 hours), and the volume contains the private key and the certificate chain
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/certificates/life-has-bounds
  level: must
  source: ["OFFICIAL:POD-CERTIFICATES"]
  basis: implementation
  since: "1.37"
  maps_to:
    - "[sig-auth] Projected PodCertificate [FeatureGate:PodCertificateRequest] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] MaxExpirationSeconds validations should reject pod creation when MaxExpirationSeconds exceeds maximum (91d) [MinimumKubeletVersion:1.37]"
    - "[sig-auth] Projected PodCertificate [FeatureGate:PodCertificateRequest] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] MaxExpirationSeconds validations should reject pod creation when MaxExpirationSeconds is less than minimum (1h) [MinimumKubeletVersion:1.37]"
  given: a pod with a podCertificate projected volume
  when: it is created with a maxExpirationSeconds of more than 91 days or less than one hour
  then: the request is rejected with 422, and the message states the limit
  runs_on: [sim, process, remote]

- id: pods/admission/reuses-an-existing-token-volume
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/plugin/pkg/admission/serviceaccount/admission.go"]
  given: a pod with a volume whose name begins with kube-api-access-, and a container that does not mount it
  when: it is created
  then: the container mounts that volume at the path of the token, and no second token volume is added
  runs_on: [sim, process, remote]

- id: pods/admission/enforces-mountable-secrets
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/plugin/pkg/admission/serviceaccount/admission.go", "https://kubernetes.io/docs/concepts/security/service-accounts/"]
  since: "1.31"
  given: a ServiceAccount with the annotation kubernetes.io/enforce-mountable-secrets
  when: its pods use Secrets in volumes, environment variables, imagePullSecrets and ephemeral containers
  then: a request is rejected with 403 unless the ServiceAccount lists the Secret
  runs_on: [sim, process, remote]
