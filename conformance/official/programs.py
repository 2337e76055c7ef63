"""Builds the official tests and the programs of their images from Go modules, once for each release."""

import sys
from pathlib import Path

from harness.go_builds import KUBERNETES, KubernetesModule, of_module
from harness.peers import installed

# Packages below test/images of the Kubernetes module.
IMAGE_PROGRAMS = ("agnhost", "nonewprivs", "regression-issue-74839")


def suite_programs(release: str) -> Path:
    """Returns the directory of e2e.test, ginkgo, kubectl and the programs of the images."""
    def install(directory: Path) -> None:
        print(f"building the tests of Kubernetes {release}, which takes up to half an hour", file=sys.stderr)
        module = KubernetesModule(release, directory)
        module.build_tests("test/e2e", "e2e.test")
        module.build("github.com/onsi/ginkgo/v2/ginkgo", f"{KUBERNETES}/cmd/kubectl",
                     *(f"{KUBERNETES}/test/images/{name}" for name in IMAGE_PROGRAMS))
    return installed(f"official-{release}", install) / "bin"


def sample_apiserver(tag: str) -> Path:
    """The image's tag, such as 1.29.2, is the release of its server. A newer one needs rights that the test omits."""
    module = "k8s.io/sample-apiserver"
    return of_module("sample-apiserver", module, "v0." + tag.removeprefix("1."), module) / "sample-apiserver"
