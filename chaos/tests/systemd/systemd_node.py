#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Runs the faults that depend on cgroups or systemd on an emulated node with cgroup v2, systemd and a real kubelet.

The guest has no network device and no API server. Its checks are in the script `checks`. This needs Debian's packages
qemu-system-x86, systemd, containerd, runc and busybox-static, and downloads Debian's kernel without installing it.
"""

import argparse
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import yaml

HERE = Path(__file__).resolve().parent
PROGRAMS = ("/lib/systemd/systemd", "systemctl", "containerd", "containerd-shim-runc-v2", "ctr", "runc", "busybox",
            "mount")
TIMEOUT_S = 2400
# The start limit allows the restart that a fault causes, but not a series of kills.
SERVICE = """[Unit]
DefaultDependencies=no
StartLimitIntervalSec=1h
StartLimitBurst=3
[Service]
Restart=always
KillMode=process
StandardOutput=append:/var/log/%N.log
"""
FILES = {
    "etc/passwd": "root:x:0:0::/:/bin/sh\n", "etc/hosts": "", "etc/resolv.conf": "", "etc/os-release": "ID=test\n",
    "etc/machine-id": "1" * 32,
    "etc/systemd/system/checks.service":
        "[Unit]\nDefaultDependencies=no\n[Service]\nExecStart=/bin/checks\nStandardOutput=tty\n"
        "ExecStopPost=/bin/busybox poweroff -fn\n",
    "etc/systemd/system/containerd.service": SERVICE + "Delegate=yes\nExecStart=/bin/containerd\n",
    "etc/systemd/system/kubelet.service": SERVICE + "ExecStart=/bin/kubelet --config /etc/kubelet.json\n",
    "etc/containerd/config.toml": """version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "busybox:latest"
containerd.runtimes.runc.runtime_type = "io.containerd.runc.v2"
containerd.runtimes.runc.options.SystemdCgroup = true
""",
    "etc/kubelet.json": json.dumps({
        "apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", "cgroupDriver": "systemd",
        "staticPodPath": "/etc/pods", "enableServer": False, "makeIPTablesUtilChains": False,
        "authentication": {"webhook": {"enabled": False}}, "authorization": {"mode": "AlwaysAllow"},
        "featureGates": {"KubeletCrashLoopBackOffMax": True}, "crashLoopBackOff": {"maxContainerRestartPeriod": "2s"}}),
}
# The agent's pod injects each fault that it reads from one FIFO, until the writer of another one closes it.
INJECT = """cd /test; : > ready; while read -r fault < fault; do
  ./kubeproof chaos agent inject --journal /journal --fault "$fault" < hold > report 2>&1; echo $? > result
done"""


def output_of(*command: str | Path, cwd: Path | None = None) -> str:
    return subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, text=True, check=True).stdout


def install(source: str | Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(source, target)


def pod_specs(kubeproof: Path) -> dict[str, Any]:
    """The agent's pod has the privileges and the volumes of the printed DaemonSet."""
    *_, daemon_set = yaml.safe_load_all(output_of(kubeproof, "chaos", "agent", "--manifest", "--image", "busybox"))
    agent = daemon_set["spec"]["template"]["spec"]
    del agent["serviceAccountName"]
    agent["volumes"].append({"name": "test", "hostPath": {"path": "/test"}})
    agent["containers"][0]["volumeMounts"].append({"name": "test", "mountPath": "/test"})
    agent["containers"][0].update(command=["sh", "-c", INJECT], imagePullPolicy="Never")
    specs = {"agent": agent}
    for name, seconds in (("victim", "10001"), ("bystander", "10002")):
        container = {"name": "main", "image": "busybox", "imagePullPolicy": "Never", "command": ["sleep", seconds],
                     "resources": {"limits": {"memory": "128Mi", "cpu": "300m"}}}
        specs[name] = {"hostNetwork": True, "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}},
                       "containers": [container]}
    return specs


def install_programs(root: Path, programs: list[Path]) -> None:
    """Makes a root file system with these programs, their libraries, and the commands of busybox."""
    for directory in ("dev", "proc", "sys", "run", "tmp", "var/log", "usr/bin"):
        (root / directory).mkdir(parents=True)
    (root / "bin").symlink_to("usr/bin")
    for program in programs:
        install(program, root / "bin" / program.name)
        listed = subprocess.run(["ldd", program], capture_output=True, text=True, check=False).stdout
        for library in re.findall(r"(/\S+) \(0x", listed):
            install(library, root / library[1:])
    for applet in output_of("busybox", "--list").split():
        if not (root / "bin" / applet).exists():
            (root / "bin" / applet).symlink_to("busybox")


def make_root(root: Path, kubeproof: Path, kubelet: Path) -> None:
    install_programs(root, [*(Path(str(shutil.which(name))) for name in PROGRAMS), kubelet, HERE / "checks"])
    install(kubeproof, root / "test/kubeproof")
    pods = {f"etc/pods/{name}.json": json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name},
                                                 "spec": spec}) for name, spec in pod_specs(kubeproof).items()}
    for path, text in (FILES | pods | {"pause": "#!/bin/sh\nexec sleep 10000\n"}).items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(text)
    (root / "pause").chmod(0o755)
    output_of(sys.executable, HERE / "../../../fixtures/kubeadm/image.py", root / "busybox.tar", "busybox:latest",
              "--run", "/pause", f"{root}/pause:/pause", f"{root}/bin/busybox:/bin/busybox", "->busybox:/bin/sh",
              "->busybox:/bin/sleep")


def fetch_kernel(directory: Path) -> Path:
    package = re.findall(r"Depends: (\S+)", output_of("apt-cache", "depends", "linux-image-cloud-amd64"))[0]
    output_of("apt-get", "download", package, cwd=directory)
    output_of("dpkg", "-x", next(directory.glob("*.deb")), directory / "kernel")
    return directory / "kernel"


def boot(kernel: Path, disk: Path, init: str) -> bool:
    command = ["timeout", "--foreground", str(TIMEOUT_S), "qemu-system-x86_64", "-nographic", "-no-reboot",
               "-cpu", "Nehalem", "-m", "1536", "-nic", "none",
               "-drive", f"file={disk},format=raw,if=none,id=root,cache=unsafe",
               "-device", "nvme,drive=root,serial=root", "-kernel", str(next(kernel.glob("boot/vmlinuz-*"))),
               "-append", "console=ttyS0 quiet loglevel=1 panic=-1 mitigations=off apparmor=0 root=/dev/nvme0n1 "
               "rootwait rw " + init]
    passed = False
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, errors="replace") as emulator:
        for line in emulator.stdout or []:
            print(line.replace("\x1b", ""), end="", flush=True)
            passed = passed or line.endswith(" passed, 0 failed\n")
    return passed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kubeproof", required=True, type=Path, help="the statically linked binary")
    parser.add_argument("--kubelet", required=True, type=Path, help="of Kubernetes 1.32 or later")
    options = parser.parse_args()
    for program in (options.kubeproof, options.kubelet):
        if not program.is_file():
            parser.error(f"{program} does not exist")
    if missing := [name for name in (*PROGRAMS, "qemu-system-x86_64", "mkfs.ext4", "dpkg") if not shutil.which(name)]:
        print(f"not run: the emulated node needs {', '.join(missing)}")
        return 77
    with tempfile.TemporaryDirectory(prefix="kubeproof-systemd-") as temporary:
        kernel, root, disk = fetch_kernel(Path(temporary)), Path(temporary, "root"), Path(temporary, "disk")
        make_root(root, options.kubeproof.resolve(), options.kubelet)
        install(next(kernel.rglob("overlay.ko")), root / "overlay.ko")
        output_of("mkfs.ext4", "-q", "-d", root, disk, "2G")
        return 0 if boot(kernel, disk, "init=/bin/systemd systemd.unit=checks.service systemd.show_status=no") else 1


if __name__ == "__main__":
    sys.exit(main())
