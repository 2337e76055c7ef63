package main

import (
	"context"
	"net"
	_ "unsafe" // for go:linkname

	"github.com/mattfenwick/cyclonus/pkg/matcher"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/kube-network-policies/pkg/networkpolicy"
)

// Says for each connection whether it is allowed.
type judge func(state, []connection) []bool

func judgeByCyclonus(s state, connections []connection) (verdicts []bool) {
	var policies []*networking.NetworkPolicy
	for i := range s.policies {
		policies = append(policies, &s.policies[i])
	}
	labels := map[string]map[string]string{}
	for _, ns := range s.namespaces {
		labels[ns.Name] = ns.Labels
	}
	peer := func(pod *core.Pod) *matcher.TrafficPeer {
		return &matcher.TrafficPeer{IP: pod.Status.PodIP, Internal: &matcher.InternalPeer{
			PodLabels: pod.Labels, Namespace: pod.Namespace, NamespaceLabels: labels[pod.Namespace]}}
	}
	rules := matcher.BuildNetworkPolicies(false, policies)
	for _, each := range connections {
		traffic := matcher.Traffic{Source: peer(each.from), Destination: peer(each.to), Protocol: each.protocol,
			ResolvedPort: each.port, ResolvedPortName: portName(each.port, each.protocol)}
		verdicts = append(verdicts, rules.IsTrafficAllowed(&traffic).IsAllowed())
	}
	return verdicts
}

// kube-network-policies does not export its evaluator, and its controller would set rules in this machine's kernel.

//go:linkname policiesOf sigs.k8s.io/kube-network-policies/pkg/networkpolicy.(*Controller).getNetworkPoliciesForPod
func policiesOf(*networkpolicy.Controller, *core.Pod) []*networking.NetworkPolicy

//go:linkname evaluate sigs.k8s.io/kube-network-policies/pkg/networkpolicy.(*Controller).evaluator
func evaluate(c *networkpolicy.Controller, ctx context.Context, policies []*networking.NetworkPolicy,
	direction networking.PolicyType, own *core.Pod, ownPort int, peer *core.Pod, peerIP net.IP, peerPort int,
	protocol core.Protocol) bool

func pointers[T any](objects []T) (all []any) {
	for i := range objects {
		all = append(all, &objects[i])
	}
	return all
}

// The controller never runs: its caches are filled from the state.
func newEvaluator(client kubernetes.Interface) judge {
	factory := informers.NewSharedInformerFactory(client, 0)
	policies, namespaces := factory.Networking().V1().NetworkPolicies(), factory.Core().V1().Namespaces()
	controller := must(networkpolicy.NewController(client, policies, namespaces, factory.Core().V1().Pods(),
		factory.Core().V1().Nodes(), nil, nil, nil, networkpolicy.Config{NodeName: "none", NRIdisabled: true}))
	return func(s state, connections []connection) (verdicts []bool) {
		const clientPort = 40000
		check(policies.Informer().GetIndexer().Replace(pointers(s.policies), ""))
		check(namespaces.Informer().GetIndexer().Replace(pointers(s.namespaces), ""))
		for _, c := range connections {
			egress := evaluate(controller, background, policiesOf(controller, c.from), networking.PolicyTypeEgress,
				c.from, clientPort, c.to, net.ParseIP(c.to.Status.PodIP), c.port, c.protocol)
			ingress := evaluate(controller, background, policiesOf(controller, c.to), networking.PolicyTypeIngress,
				c.to, c.port, c.from, net.ParseIP(c.from.Status.PodIP), clientPort, c.protocol)
			verdicts = append(verdicts, egress && ingress)
		}
		return verdicts
	}
}
