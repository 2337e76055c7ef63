"""Names, as programs of containers that really run resolve them."""

from harness.kubectl import KubectlCase


class Names(KubectlCase):
    def told(self, name, image, *words):
        """What the program says, once it has ended well."""
        self.k(f"run {name} --image={image} --restart=Never --command -- " + " ".join(words))
        self.k(f"wait pod/{name} --for=jsonpath={{.status.phase}}=Succeeded --timeout=30s")
        return self.k(f"logs {name}")

    def test_a_pod_finds_services(self):
        self.since(23)
        self.k("create service clusterip web --tcp=80")
        address = self.k("get service web -o jsonpath={.spec.clusterIP}")
        self.assertEqual(f"web: {address}\nkubernetes.default: 10.96.0.1\n",
                         self.told("short", "kubeproof/testpod", "/testpod", "dns", "web", "kubernetes.default"))
        self.assertIn("Address: 10.96.0.1\n",
                      self.told("busybox", "busybox", "nslookup", "kubernetes.default.svc.cluster.local"))
