# Statements of the roadmap (RM-) and of Kubernetes (UP:) that no entry of the catalogue cites: `kubeproof conform list
# --uncited` lists them. Most of those with a `test` cannot be seen through a cluster's API.

- {id: RM-1.1-01, test: conformance/kubectl/by_hand_test.py, words: "The API server reports each mistake of the roadmap's command line, and runs with the corrected one."}
- {id: RM-1.1-02, test: conformance/kubectl/by_hand_test.py, words: The API server accepts the documented flags.}
- {id: RM-1.2-01, test: conformance/kubectl/by_hand_test.py, words: Each controller can be switched on and off.}
- {id: RM-1.4-13, test: conformance/kubectl/static_pods.py, words: The store runs as a static pod.}
- {id: RM-1.6-03, test: conformance/kubectl/static_pods.py, words: The control plane starts from a folder of manifests.}
- id: RM-1.6-05
  words: Companions run as static pods beside the control plane.
  test: fixtures/monitoring/monitoring_test.py
  missing: the agents of Calico and Multus
- {id: RM-2.1-04, test: reference/containers/cri/containerd_test.py, words: The kubelet uses containerd through CRI.}
- {id: RM-2.1-12, test: conformance/kubectl/by_hand_test.py, words: "The kubelet runs under systemd, and its containers outlive it."}
- {id: RM-2.1-16, test: fixtures/monitoring/monitoring_test.py, words: A stock collector finds the logs of containers.}
- {id: RM-2.2-04, test: reference/containers/runtime/process_runtime_test.cc, words: The steps by which a pod is created.}
- {id: RM-2.2-05, test: conformance/kubectl/by_hand_test.py, words: Each pod has one supervisor process.}
- {id: RM-2.3-07, test: reference/proxy/kernel/modes_test.cc, words: The proxy has an IPVS mode.}
- {id: RM-2.5-02, test: conformance/e2e/ingress_test.py, words: An IngressClass chooses another controller.}
- {id: RM-2.6-02, test: conformance/e2e/egress_test.py, words: Egress can be allowed by domain name.}
- {id: RM-2.8-07, test: reference/apiserver/auth/authn_test.cc, words: Users can log in with a password.}
- {id: RM-3.1-08, test: conformance/kubectl/by_hand_test.py, words: The kubelet can serve metrics at the port of cAdvisor.}
- {id: RM-5-03, test: conformance/kubectl/workloads.py, words: "The roadmap's commands, as written and as corrected."}
- {id: RM-7-01, test: reference/containers/network/cni_test.cc, words: CNI plugins connect pods.}
- {id: RM-7-02, test: conformance/e2e/pod_networks_test.py, words: A pod can have a second network interface.}
- {id: RM-N-04, test: conformance/e2e/load_balancer_test.py, words: Nodes announce the external addresses of Services by BGP.}
- {id: RM-9-02, test: fixtures/monitoring/monitoring_test.py, words: Alert rules fire when their faults are injected.}
- {id: RM-9-03, test: fixtures/monitoring/monitoring_test.py, words: "There is a dashboard, and logs reach a stock collector."}
- {id: RM-12-01, test: bindings/cli/conform/compare/compare_test.py, words: The tools work with several clusters and compare them.}
- {id: RM-12-02, test: reference/addons/federation/federation_test.py, words: A controller places one manifest on several clusters.}

- {id: "UP:NP-11", missing: "nothing can be required, for Kubernetes leaves it open", words: Policies and pods in the host's network.}
- {id: "UP:NP-13", test: conformance/e2e/egress_test.py, words: An ipBlock is about addresses outside the cluster.}
- {id: "UP:SEC-12", test: reference/apiserver/encryption/encryption_test.cc, words: Secrets can be encrypted in the store.}
- {id: "UP:SVC-20", test: reference/proxy/kernel/modes_test.cc, words: An endpoint that was removed gets no new connections.}
