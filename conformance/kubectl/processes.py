"""What tests need that start servers: processes that end with them, ports, and patience."""

import atexit
import ctypes
import random
import signal
import socket
import time
from collections.abc import Callable


def die_with_parent() -> None:
    """For a child, before it becomes another program: a test that is killed leaves nothing behind."""
    ctypes.CDLL(None).prctl(1, signal.SIGKILL)  # PR_SET_PDEATHSIG


def wait_until(condition: Callable[[], object], seconds: float) -> bool:
    """Whether `condition` came true in that time; asked every 50 ms."""
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.05)
    return True


def free_port() -> int:
    """A port of 127.0.0.1 for a server that starts later, reserved until this process ends.

    It lies below the ports that the kernel hands out, and stays bound without listening. That keeps other tests away,
    and lets a server with SO_REUSEADDR in.
    """
    for port in random.SystemRandom().sample(range(20000, 30000), 1000):
        holder = socket.socket()
        try:
            holder.bind(("127.0.0.1", port))
        except OSError:
            holder.close()
            continue
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        atexit.register(holder.close)
        return port
    raise OSError("no port of 127.0.0.1 is free")


def free_ports(count: int) -> list[int]:
    return [free_port() for _ in range(count)]
