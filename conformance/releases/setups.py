"""The healthy setups of the matrix. Each pair of values of two factors occurs in at least one of ROWS."""

from typing import NamedTuple


class Setup(NamedTuple):
    flags: str = "kubeadm"  # of the components; see hardening.py
    sidecar: str = "none"
    added: str = "none"  # to each new namespace; see company.py
    restricted: bool = False  # the default Pod Security level, which no namespace may lower
    limits: bool = False  # are required of containers
    labels: bool = False  # are required of pods and namespaces
    priority: bool = False  # there is a default PriorityClass
    pool: bool = False  # all workers are tainted
    proxy: str = "iptables"
    traefik: bool = False
    metrics: bool = False
    store: str = "etcd"

    def __str__(self) -> str:
        """The differences from a plain cluster."""
        words = [name if value is True else f"{name}={value}"
                 for name, value in self._asdict().items() if value != self._field_defaults[name]]
        return ", ".join(words) or "plain"


PLAIN = Setup()
FACTORS: dict[str, tuple[object, ...]] = {name: (False, True) for name in Setup._fields} | {
    "flags": ("kubeadm", "cis", "clouds", "talos"), "sidecar": ("none", "ordinary", "native"),
    "added": ("none", "objects", "quotas"), "proxy": ("iptables", "nftables"), "store": ("etcd", "kine")}

# Four flag sets and three kinds of sidecar need twelve rows. Only five rows need kine or metrics-server, which take
# long to build.
ROWS = {
    "1": Setup("kubeadm", "none", "objects", labels=True, traefik=True, store="kine"),
    "2": Setup("kubeadm", "ordinary", "none", restricted=True, limits=True, labels=True, pool=True, proxy="nftables",
               traefik=True),
    "3": Setup("kubeadm", "native", "quotas", priority=True, pool=True, proxy="nftables", metrics=True),
    "4": Setup("cis", "none", "none", restricted=True, priority=True, metrics=True, store="kine"),
    "5": Setup("cis", "ordinary", "quotas", labels=True, priority=True, proxy="nftables", traefik=True),
    "6": Setup("cis", "native", "objects", limits=True, pool=True, traefik=True),
    "7": Setup("clouds", "none", "quotas", pool=True, traefik=True),
    "8": Setup("clouds", "ordinary", "objects", restricted=True, limits=True, labels=True, pool=True, proxy="nftables",
               metrics=True, store="kine"),
    "9": Setup("clouds", "native", "none", restricted=True, limits=True, labels=True, priority=True, traefik=True),
    "10": Setup("talos", "none", "objects", restricted=True, limits=True, priority=True, pool=True, proxy="nftables"),
    "11": Setup("talos", "ordinary", "none", pool=True, traefik=True),
    "12": Setup("talos", "native", "quotas", restricted=True, limits=True, labels=True, traefik=True, metrics=True,
                store="kine"),
}

# Each breakage is tried under each of these, which together have every kind of policy.
BREAKAGE_SETUPS = {
    "plain": PLAIN,
    "strict": Setup("cis", "ordinary", "objects", restricted=True, limits=True, labels=True, priority=True),
    "pooled": Setup("talos", "native", "quotas", pool=True, proxy="nftables"),
}
