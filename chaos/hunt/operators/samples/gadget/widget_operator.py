#!/usr/bin/env python3
"""An operator with optional features, a finalizer and a dependency: widget_operator.py VARIANT

For each Widget in any namespace it keeps a Deployment and a Service, once the Secret that the Widget names exists.

  sound            has none of these bugs
  keeps-port       never updates the Service of the feature `metrics`
  leaks            gives that Service no owner
  needs-budget     creates a PodDisruptionBudget for that feature, but lacks the permission
  drops-setting    does not pass the tolerations on
  shuffles         orders the variables of `config` anew after each start
  relabels         puts the Widget's labels into its selector, which cannot change, and reports the error
  selects-all      selects the pods of all Widgets with each Service
  sweeps           deletes the Services of all Widgets with one of them, and does not create them again
  adopts           becomes the owner of the user's Secret, which is then deleted with the Widget
  needs-secret     keeps its finalizer while the Secret is missing
  asks-database    is sound too, and keeps its finalizer until its database has answered
  gives-up         does not look for a missing Secret again
  optimistic       reports Ready without regard to the pods
  swallows         ignores an error when it creates the Service
  logs-only        reports Ready, but keeps logging an error as controller-runtime does
  polls            is sound too, and repeats a write that changes nothing while it waits for its pods
  overtaken        records a generation as done that it has not applied
  generates        is sound too, and keeps a Secret with a random token
  regenerates      replaces that token if it cannot read the Secret
  discovers        exits at its start if any API group is unavailable
  finds-itself     is sound too, and first looks for its own pod by the host name
  serves-one       is sound too, and gives no objects to a Widget with another name than w
  forgets-metrics  creates the Service of the feature `metrics` only when the Widget has changed
  loses-metrics    does the same, and gives that Service no owner
  misses-metrics   panics if that Service is deleted
  annotates        adds an annotation to every Service that selects pods of a Widget
  inherits         copies the Widget's labels to its Service, and never removes one
  breaks-new       panics for a Widget that has the immutable field `persistent`
  rejects-metrics  reports an error for a Widget with the feature `metrics`
  deaf             is ready at once, and ignores the specification
"""

import contextlib
import random
import secrets
import socket
import sys
import time
import urllib.error
from typing import Any

from gadget_operator import Operator

WIDGETS = "/apis/samples.kubeproof.dev/v1"
FINALIZER = "samples.kubeproof.dev/widget"
APPLIED = "samples.kubeproof.dev/applied"


def path_of(widget: Any, plural: str, group: str = "/api/v1") -> str:
    return f"{group}/namespaces/{widget['metadata']['namespace']}/{plural}"


def is_applied(widget: Any) -> bool:
    return bool(widget.get("status", {}).get("observedGeneration") == widget["metadata"]["generation"])


class WidgetOperator(Operator):
    def __init__(self, variant: str) -> None:
        super().__init__(variant)
        self.salt = random.random() if variant == "shuffles" else 0
        if variant == "discovers":
            for group in self.call("GET", "/apis")["groups"]:
                self.call("GET", "/apis/" + group["preferredVersion"]["groupVersion"])
        if variant == "finds-itself":
            pod = self.call("GET", "/api/v1/namespaces/default/pods/" + socket.gethostname())
            print("runs in", pod["metadata"]["name"], "at", socket.gethostbyname(socket.gethostname()), flush=True)

    def patch(self, widget: Any, body: Any, part: str = "") -> None:
        self.call("PATCH", f"{path_of(widget, 'widgets', WIDGETS)}/{widget['metadata']['name']}{part}", body)

    def keep(self, widget: Any, path: str, name: str, spec: Any) -> Any:
        found = self.ensure(widget, path, name, spec=spec)
        if found["metadata"].get("annotations", {}).get(APPLIED) != str(spec):
            found["metadata"].setdefault("annotations", {})[APPLIED] = str(spec)
            self.call("PUT", f"{path}/{name}", {**found, "spec": {**found["spec"], **spec}})
        return found

    def keep_deployment(self, widget: Any, labels: Any) -> Any:
        spec = widget["spec"]
        config = sorted(spec.get("config", {}).items(), key=lambda entry: random.Random(f"{self.salt}{entry}").random())
        container = {"name": "web", "image": "web", "env": [{"name": name, "value": value} for name, value in config]}
        pod = {"containers": [container], "nodeSelector": spec.get("nodeSelector"), "terminationGracePeriodSeconds": 1,
               "tolerations": None if self.variant == "drops-setting" else spec.get("tolerations")}
        return self.keep(widget, path_of(widget, "deployments", "/apis/apps/v1"), widget["metadata"]["name"], {
            "replicas": spec["replicas"], "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": pod}})

    def keep_metrics(self, widget: Any, selector: Any) -> None:
        metrics = widget["spec"].get("metrics", {})
        services, name = path_of(widget, "services"), widget["metadata"]["name"] + "-metrics"
        spec = {"selector": selector, "ports": [{"port": metrics.get("port", 9090)}]}
        exists = self.call("GET", f"{services}/{name}")
        if not metrics.get("enabled"):
            if exists:
                self.call("DELETE", f"{services}/{name}")
        elif self.variant in ("forgets-metrics", "loses-metrics") and not exists and is_applied(widget):
            return
        elif self.variant == "misses-metrics" and not exists and is_applied(widget):
            raise KeyError(name)
        elif self.variant == "keeps-port":
            self.ensure(widget, services, name, spec=spec)
        elif self.variant == "needs-budget":
            self.ensure(widget, path_of(widget, "poddisruptionbudgets", "/apis/policy/v1"), name)
        else:
            if self.variant in ("leaks", "loses-metrics") and not exists:
                self.call("POST", services, {"metadata": {"name": name}, "spec": spec})
            self.keep(widget, services, name, spec)

    def copy_labels(self, widget: Any, path: str) -> None:
        labels = widget["metadata"].get("labels", {})
        if not labels.items() <= self.call("GET", path)["metadata"].get("labels", {}).items():
            self.call("PATCH", path, {"metadata": {"labels": labels}})

    def annotate(self, services: str) -> None:
        for service in self.call("GET", services)["items"]:
            meta = service["metadata"]
            if "selector" in service["spec"] and meta.get("annotations", {}).get("seen") != meta["uid"]:
                self.call("PATCH", f"{services}/{meta['name']}", {"metadata": {"annotations": {"seen": meta["uid"]}}})

    def keep_token(self, widget: Any) -> None:
        path, name = path_of(widget, "secrets"), widget["metadata"]["name"] + "-token"
        try:
            self.ensure(widget, path, name, stringData={"token": secrets.token_hex()})
        except urllib.error.HTTPError:
            if self.variant == "generates":
                raise
            self.call("PATCH", f"{path}/{name}", {"stringData": {"token": secrets.token_hex()}})

    def keep_objects(self, widget: Any) -> bool:
        """Returns whether the pods are ready."""
        name = widget["metadata"]["name"]
        labels = {"app": "widget", "widget": name}
        selector = {"app": "widget"} if self.variant == "selects-all" else labels
        own = widget["metadata"].get("labels", {}) if self.variant == "relabels" else {}
        try:
            deployment = self.keep_deployment(widget, labels | own)
        except urllib.error.HTTPError as error:
            if error.code == 422:
                self.patch(widget, {"status": {"phase": "Error"}}, "/status")
            raise
        if self.variant not in ("sweeps", "swallows") or "status" not in widget:
            with contextlib.suppress(*[urllib.error.HTTPError] * (self.variant == "swallows")):
                self.keep(widget, path_of(widget, "services"), name, {"selector": selector, "ports": [{"port": 80}]})
        if self.variant == "inherits":
            self.copy_labels(widget, f"{path_of(widget, 'services')}/{name}")
        if self.variant == "annotates":
            self.annotate(path_of(widget, "services"))
        if self.variant in ("generates", "regenerates"):
            self.keep_token(widget)
        self.keep_metrics(widget, selector)
        return bool(deployment["status"].get("readyReplicas", 0) == widget["spec"]["replicas"])

    def finalize(self, widget: Any, has_secret: bool) -> None:
        if self.variant == "asks-database":
            service = self.call("GET", f"{path_of(widget, 'services')}/{widget['metadata']['name']}")
            with socket.create_connection((service["spec"]["clusterIP"], 80), 1) as database:
                database.sendall(b"PING\r\n")
                if database.recv(5) != b"+PONG":
                    return
        if self.variant == "sweeps":
            for service in self.call("GET", path_of(widget, "services"))["items"]:
                if "ownerReferences" in service["metadata"]:
                    self.call("DELETE", f"{path_of(widget, 'services')}/{service['metadata']['name']}")
        if FINALIZER in widget["metadata"]["finalizers"] and (has_secret or self.variant != "needs-secret"):
            others = [each for each in widget["metadata"]["finalizers"] if each != FINALIZER]
            self.patch(widget, {"metadata": {"finalizers": others}})

    def reconcile_widget(self, widget: Any) -> None:
        meta, old = widget["metadata"], widget.get("status", {})
        has_secret = bool(self.call("GET", f"{path_of(widget, 'secrets')}/{widget['spec']['secretName']}"))
        if "deletionTimestamp" in meta:
            return self.finalize(widget, has_secret)
        if FINALIZER not in meta.get("finalizers", []):
            self.patch(widget, {"metadata": {"finalizers": [FINALIZER]}})
        if self.variant == "adopts" and has_secret and not old:
            owner = {"apiVersion": widget["apiVersion"], "kind": "Widget", "name": meta["name"], "uid": meta["uid"]}
            self.call("PATCH", f"{path_of(widget, 'secrets')}/{widget['spec']['secretName']}",
                      {"metadata": {"ownerReferences": [owner]}})
        if self.variant == "breaks-new" and widget["spec"]["persistent"]:
            raise NotImplementedError("persistent")
        generation = meta["generation"]
        if self.variant == "overtaken" and old.get("observedGeneration") == generation and old["phase"] == "Ready":
            return None
        if not has_secret or (self.variant == "gives-up" and old.get("phase") == "Waiting"):
            phase = "Waiting"
        elif self.variant == "serves-one" and meta["name"] != "w":
            phase = "Unsupported"
        elif self.variant == "rejects-metrics" and "metrics" in widget["spec"]:
            phase = "Error"
        else:
            phase = "Ready" if self.keep_objects(widget) or self.variant in ("optimistic", "overtaken") else "Pending"
        if self.variant == "overtaken":
            time.sleep(1)
            current = self.call("GET", f"{path_of(widget, 'widgets', WIDGETS)}/{meta['name']}")
            generation = current["metadata"]["generation"]
        if self.variant == "logs-only":
            print('ERROR Reconciler error {"controller": "widget", "error": "the \\"sso\\" is illegal"}', flush=True)
        status = {"phase": phase, "observedGeneration": generation}
        is_due = status != old or (self.variant == "polls" and phase == "Pending")
        return self.patch(widget, {"status": status}, "/status") if is_due else None

    def reconcile(self) -> None:
        for widget in self.call("GET", WIDGETS + "/widgets")["items"]:
            if self.variant != "deaf":
                self.reconcile_widget(widget)
            elif "status" not in widget:
                self.patch(widget, {"status": {"phase": "Ready"}}, "/status")


if __name__ == "__main__":
    WidgetOperator(sys.argv[1]).run()
