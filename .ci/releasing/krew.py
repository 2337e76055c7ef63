"""The manifest and the archives from which krew installs kubeproof as a plugin of kubectl."""
from archives import Entry, compressed, tar
from files import SUMMARY, Commit, Release, sha256

MANIFEST = """\
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: kubeproof
spec:
  version: v{version}
  homepage: {homepage}
  shortDescription: Test that a cluster behaves as documented
  description: |
    {summary}.
  platforms:
"""
PLATFORM = """\
  - selector:
      matchLabels: {{os: linux, arch: {architecture}}}
    uri: {homepage}/releases/download/v{version}/{name}
    sha256: "{checksum}"
    bin: kubeproof
"""


def write_plugin(release: Release, commit: Commit, homepage: str) -> None:
    text = MANIFEST.format(version=release.version, homepage=homepage, summary=SUMMARY)
    for architecture in release.architectures:
        # Krew installs only archives, and its index requires that they have a licence file.
        entries = [Entry("LICENSE", release.licenses(architecture).read_bytes()),
                   Entry("kubeproof", release.binary(architecture).read_bytes(), 0o755)]
        archive = release.archive(architecture)
        archive.write_bytes(compressed(tar(entries, commit.time)))
        text += PLATFORM.format(architecture=architecture, homepage=homepage, version=release.version,
                                name=archive.name, checksum=sha256(archive))
    release.krew_manifest.write_text(text, "utf-8")
