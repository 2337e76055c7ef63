// Applies NetworkPolicies to a cluster on this machine, lets real pods connect to each other, and compares what gets
// through with the verdicts of two other implementations.
package main

import (
	"flag"
	"fmt"
	"log"
	"math/rand"
	"os"
	"strings"
	"time"

	"github.com/mattfenwick/cyclonus/pkg/generator"
)

// How long the cluster may take to follow a change.
const settling = 10 * time.Second

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

type tally struct{ cases, failed, allowed, denied int }

// Returns what differs once the cluster has had its time.
func (t *tally) compare(c *cluster, judges map[string]judge, ports []int) []string {
	state := c.read()
	connections := connectionsOf(state, ports)
	verdicts := map[string][]bool{}
	for name, judge := range judges {
		verdicts[name] = judge(state, connections)
	}
	for deadline := time.Now().Add(settling); ; {
		seen := c.probe(connections)
		var differences []string
		for name, expected := range verdicts {
			for i, each := range connections {
				if seen[i] != expected[i] {
					differences = append(differences, fmt.Sprintf("%v: %s says %v", each, name, expected[i]))
				}
			}
		}
		if len(differences) > 0 && time.Now().Before(deadline) {
			continue
		}
		for _, passed := range seen {
			if passed {
				t.allowed++
			} else {
				t.denied++
			}
		}
		return differences
	}
}

func run(c *cluster, name string, cases []*generator.TestCase, ports []int, judges map[string]judge) bool {
	var t tally
	for number, each := range cases {
		c.reset()
		t.cases++
		for _, step := range each.Steps {
			for _, action := range step.Actions {
				c.apply(action)
			}
			if differences := t.compare(c, judges, ports); len(differences) > 0 {
				t.failed++
				fmt.Printf("FAIL %s %d (%s): %d differences\n  %s\n", name, number, each.Description, len(differences),
					strings.Join(differences[:min(len(differences), 5)], "\n  "))
				break
			}
		}
	}
	fmt.Printf("%s: %d of %d cases agree; %d connections passed, %d did not\n", name, t.cases-t.failed, t.cases,
		t.allowed, t.denied)
	return t.failed == 0
}

func main() {
	kubeconfig := flag.String("kubeconfig", "", "of a cluster whose nodes see this machine's files")
	folder := flag.String("folder", "", "has the program `pod`, and gets the sockets of the pods")
	every := flag.Int("every", 1, "take only every nth of the cases of cyclonus")
	random := flag.Int("random", 100, "number of cases with random policies")
	seed := flag.Int64("seed", 1, "of the random cases")
	recipes := flag.String("recipes", "", "a checkout of ahmetb/kubernetes-network-policy-recipes")
	flag.Parse()

	c := connect(*kubeconfig, *folder)
	c.reset()
	judges := map[string]judge{"cyclonus": judgeByCyclonus, "kube-network-policies": newEvaluator(c.client)}
	pods := c.read().pods
	draws := rand.New(rand.NewSource(*seed))
	ok := run(c, "cyclonus", cyclonusCases(pods[len(pods)-1].Status.PodIP, *every), usualPorts, judges)
	ok = run(c, "random", randomCases(draws, pods, *random), usualPorts, judges) && ok
	if *recipes != "" {
		ok = run(c, "recipes", recipeCases(draws, *recipes), servedPorts, judges) && ok
	}
	if !ok {
		os.Exit(1)
	}
}
