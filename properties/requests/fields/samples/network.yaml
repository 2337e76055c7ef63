# Networking objects for `kubeproof conform compare --fields`. Addresses are from the ranges reserved for documentation.
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: none}
  sessionAffinity: ClientIP
  ports: [{name: http, port: 80, targetPort: 8080}, {name: dns, port: 53, protocol: UDP, targetPort: dns}]
status:
  conditions: [{type: Ready, status: "True", reason: Checked, message: text, lastTransitionTime: "2025-01-01T00:00:00Z"}]
---
apiVersion: v1
kind: Service
metadata: {name: balanced}
spec: {type: LoadBalancer, loadBalancerClass: example.test/none, externalTrafficPolicy: Local, loadBalancerSourceRanges: [192.0.2.0/24], ports: [{port: 443}]}
status: {loadBalancer: {ingress: [{ip: 192.0.2.80, ipMode: VIP, ports: [{port: 443, protocol: TCP}]}]}}
---
apiVersion: v1
kind: Service
metadata: {name: headless}
spec: {clusterIP: None, selector: {app: none}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: alias}
spec: {type: ExternalName, externalName: db.example.test}
---
apiVersion: v1
kind: Endpoints
metadata: {name: manual}
subsets:
- addresses: [{ip: 192.0.2.1, hostname: first}]
  notReadyAddresses: [{ip: 192.0.2.2}]
  ports: [{name: http, port: 80}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: manual}
addressType: IPv4
endpoints: [{addresses: [192.0.2.1], conditions: {ready: true}, hostname: first, hints: {forZones: [{name: east}]}}]
ports: [{name: http, port: 80, protocol: TCP}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site}
spec:
  ingressClassName: none
  defaultBackend: {resource: {apiGroup: example.test, kind: Bucket, name: assets}}
  tls: [{hosts: [www.example.test], secretName: site}]
  rules:
  - host: www.example.test
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
status: {loadBalancer: {ingress: [{ip: 192.0.2.80, hostname: lb.example.test, ports: [{port: 443, protocol: TCP}]}]}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: kubeproof-compare-namespace}
spec: {controller: example.test/none, parameters: {apiGroup: example.test, kind: Settings, name: first, scope: Namespace, namespace: none}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: policy}
spec:
  podSelector: {matchLabels: {app: none}}
  policyTypes: [Ingress, Egress]
  ingress: [{from: [{namespaceSelector: {matchLabels: {team: a}}}], ports: [{port: 80, endPort: 90, protocol: TCP}]}]
  egress: [{to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/28]}}], ports: [{port: dns}]}]
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: {name: 203.0.113.9}
spec: {parentRef: {group: example.test, resource: gateways, namespace: none, name: first}}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: kubeproof-compare-namespace}
spec: {cidrs: ["2001:db8:77::/112"]}
status:
  conditions: [{type: Ready, status: "True", reason: Checked, message: text, lastTransitionTime: "2025-01-01T00:00:00Z"}]
