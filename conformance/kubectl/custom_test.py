"""Objects of a kind that the cluster defines itself."""

from harness.kubectl import KubectlCase
from harness.waiting import wait_until

DEFINITION = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: kites.shop.example.com}
spec:
  group: shop.example.com
  scope: Namespaced
  names: {plural: kites, kind: Kite, shortNames: [kt]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.lines, statusReplicasPath: .status.lines}
    additionalPrinterColumns:
    - {name: Lines, type: integer, jsonPath: .spec.lines}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              lines: {type: integer, maximum: 4, default: 1, description: How many lines hold it.}
              color: {type: string}
          status: {type: object, properties: {lines: {type: integer}}}
"""


def kite(**spec):
    fields = ", ".join(f"{name}: {value}" for name, value in spec.items())
    return f"apiVersion: shop.example.com/v1\nkind: Kite\nmetadata: {{name: one}}\nspec: {{{fields}}}\n"


class CustomKind(KubectlCase):
    def setUp(self):
        super().setUp()
        self.k("apply -f -", stdin=DEFINITION)
        self.addCleanup(self.k, "delete crd kites.shop.example.com")
        # `kubectl wait` fails while the conditions are still null.
        self.assertTrue(wait_until(lambda: self.json("get crd kites.shop.example.com")["status"]["conditions"], 30))
        self.k("wait --for=condition=Established crd/kites.shop.example.com --timeout=30s")

    def test_is_used_like_others(self):
        self.assertEqual("kite.shop.example.com/one created\n", self.k("apply -f -", stdin=kite(color="red")))
        self.assertEqual("kite.shop.example.com/one unchanged\n", self.k("apply -f -", stdin=kite(color="red")))
        self.assertEqual("kite.shop.example.com/one configured\n", self.k("apply -f -", stdin=kite(color="blue")))
        self.k("scale kite one --replicas=3")
        self.assertEqual({"color": "blue", "lines": 3}, self.json("get kt one")["spec"])
        self.assertEqual(["NAME", "LINES"], self.k("get kites").split("\n")[0].split())
        self.says("explain kite.spec.lines", "How many lines hold it.")
        self.refused("apply -f -", "spec.lines: Invalid value: 5", stdin=kite(lines=5))
        self.k("""patch kite one --subresource=status --type=merge -p '{"status": {"lines": 2}}'""")
        self.assertEqual("2", self.field("kite one", ".status.lines"))
