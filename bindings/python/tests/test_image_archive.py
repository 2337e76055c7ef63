"""The names under which containerd imports the archive of an image."""
import json
import tarfile

import pytest

from kubeproof.image_archive import write_archive


@pytest.mark.parametrize("name, full_name", [
    ("redis:7", "docker.io/library/redis:7"),
    ("team/redis:7", "docker.io/team/redis:7"),
    ("registry.example/team/redis:7", "registry.example/team/redis:7"),
    ("registry:5000/redis:7", "registry:5000/redis:7"),
    ("localhost/redis:7", "localhost/redis:7")])
def test_only_a_name_without_a_registry_gets_the_default_one(tmp_path, name, full_name):
    write_archive(str(tmp_path / "a.tar"), [name], {}, [])
    with tarfile.open(tmp_path / "a.tar") as archive:
        index = json.load(archive.extractfile("index.json"))
    assert [each["annotations"]["io.containerd.image.name"] for each in index["manifests"]] == [full_name]
