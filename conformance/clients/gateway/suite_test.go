// The conformance suite of the Gateway API, unchanged. suite.py builds it, and runs it on a cluster.
package gateway

import (
	"testing"

	"sigs.k8s.io/gateway-api/conformance"
)

func TestConformance(t *testing.T) { conformance.RunConformance(t) }
