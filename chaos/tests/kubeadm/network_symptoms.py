"""Observations of packets and connections. A symptom returns whether a subject suffers from a fault right now.

A loaded machine delays single observations, so a symptom of slowness requires that several in a row are slow.
"""

import contextlib
import dataclasses
import select
import socket
import ssl
import struct
import time
from collections.abc import Callable

from subjects import OUTSIDE_ADDRESS, Subject, socket_in

PACKETS = 60
DELAY_S = 0.3
WINDOW_S = 0.8  # less than the second after which TCP repeats a SYN
TLS_PORTS = (6443, 10257, 10259)
SERVING_PORTS = {"kube-apiserver": 6443, "etcd": 2379}
CONTROL_PLANE_ADDRESS = "172.30.0.10"
# The number of each packet that arrived, and the seconds that it took, in the order of arrival.
Arrivals = list[tuple[int, float]]


def collect(receiver: socket.socket, send: Callable[[int], object], number_of: Callable[[bytes], int]) -> Arrivals:
    sent: list[float] = []
    arrivals: Arrivals = []

    def receive(timeout_s: float) -> bool:
        if not select.select([receiver], [], [], max(timeout_s, 0))[0]:
            return False
        with contextlib.suppress(BlockingIOError, KeyError):
            number = number_of(receiver.recv(2000, socket.MSG_DONTWAIT))
            arrivals.append((number, time.monotonic() - sent[number]))
        return True

    for number in range(PACKETS):
        sent.append(time.monotonic())
        send(number)
        while receive(0):
            pass
    while len(dict(arrivals)) < PACKETS and receive(sent[0] + WINDOW_S - time.monotonic()):
        pass
    return arrivals


def datagrams(sender: socket.socket, receiver: socket.socket, address: str) -> Arrivals:
    """An error of the sender, such as EPERM, fails the test."""
    with sender, receiver:
        receiver.bind((address, 0))
        return collect(receiver, lambda number: sender.sendto(bytes([number]) * 500, receiver.getsockname()),
                       lambda datagram: datagram[0])


def handshakes(subject: Subject) -> Arrivals:
    """Opens connections to a server of the control plane, and captures its SYN-ACKs."""
    server = (CONTROL_PLANE_ADDRESS, SERVING_PORTS.get(subject.word, 10250))
    numbers: dict[tuple[int, ...], int] = {}
    with contextlib.ExitStack() as stack:
        clients = [stack.enter_context(subject.socket_outside()) for _ in range(PACKETS)]

        def connect(number: int) -> None:
            clients[number].setblocking(False)
            clients[number].connect_ex(server)
            numbers[server[1], clients[number].getsockname()[1], 0x12] = number

        capture = stack.enter_context(subject.socket_outside(socket.SOCK_RAW, socket.IPPROTO_TCP))
        arrivals = collect(capture, connect, lambda packet: numbers[struct.unpack_from("!HH9xB", packet, 20)])
    return arrivals


def packets_from(subject: Subject) -> Arrivals:
    if subject.node == "node-0" and subject.address == "127.0.0.1":
        return handshakes(subject)
    kind = socket.SOCK_DGRAM
    return datagrams(subject.socket_inside(kind), subject.socket_outside(kind), OUTSIDE_ADDRESS)


def is_cut_off(subject: Subject) -> bool:
    return not packets_from(subject)


def loses_packets(subject: Subject) -> bool:
    return PACKETS // 2 < len(packets_from(subject)) < PACKETS


def is_rate_limited(subject: Subject) -> bool:
    time.sleep(0.3)  # refills the token bucket
    return 0 < len(packets_from(subject)) < PACKETS * 3 // 4


def is_delayed_once(subject: Subject) -> bool:
    times = dict(packets_from(subject)).values()
    return len(times) == PACKETS and DELAY_S <= min(times) < 2 * DELAY_S


def is_out_of_order(arrivals: Arrivals) -> bool:
    return len(arrivals) == PACKETS and arrivals != sorted(arrivals)


def jitters(subject: Subject) -> bool:
    arrivals = packets_from(subject)
    times = sorted(dict(arrivals).values())
    return is_out_of_order(arrivals) and times[0] < DELAY_S / 3 < times[PACKETS // 2]


def reorders(subject: Subject) -> bool:
    return all(is_out_of_order(packets_from(subject)) for _ in range(2))


def duplicates(subject: Subject) -> bool:
    arrivals = packets_from(subject)
    return len(arrivals) > len(dict(arrivals))


def corrupts(subject: Subject) -> bool:
    """Captures on the node, because kube-proxy's rules drop forwarded packets with a wrong checksum."""
    all_protocols = socket.htons(3)
    with socket_in(f"/proc/{subject.init}/ns/net", socket.SOCK_DGRAM, all_protocols, socket.AF_PACKET) as capture:
        packets_from(subject)
        for _ in range(10 * PACKETS):
            packet = capture.recv(2000) if select.select([capture], [], [], 0)[0] else b""
            if len(packet) == 528 and packet[9] == socket.IPPROTO_UDP and len(set(packet[28:])) == 2:
                return True
    return False


def is_refused(subject: Subject) -> bool:
    with subject.socket_outside() as server, subject.socket_inside() as client:
        server.bind((OUTSIDE_ADDRESS, 0))
        server.listen()
        client.settimeout(10)
        try:
            client.connect(server.getsockname())
        except ConnectionError:
            return True
        return False


def resolve(subject: Subject) -> str:
    """Asks the cluster's DNS Service for the address of the API server's Service."""
    name = b"".join(bytes([len(label)]) + label for label in b"kubernetes.default.svc.cluster.local.".split(b"."))
    with contextlib.ExitStack() as stack:
        clients = [stack.enter_context(subject.socket_inside(socket.SOCK_DGRAM)) for _ in range(8)]  # for all replicas
        for client in clients:
            client.sendto(struct.pack("!6H", 1, 0x100, 1, 0, 0, 0) + name + b"\0\1\0\1", ("10.96.0.10", 53))
        answered = select.select(clients, [], [], 2)[0]
        answer = answered[0].recv(512) if answered else b""
    return socket.inet_ntoa(answer[-4:]) if answer else "timeout"


def connect(subject: Subject, timeout_s: float) -> socket.socket:
    client = subject.socket_on_node()
    client.settimeout(timeout_s)
    client.connect((subject.address, subject.port))
    return ssl._create_unverified_context().wrap_socket(client) if subject.port in TLS_PORTS else client


def loses_connection(subject: Subject) -> bool:
    """Whether the connection that the previous call has left open was reset."""
    subject.connection = subject.connection or connect(subject, 30)
    try:
        subject.connection.sendall(b"HEAD /version HTTP/1.1\r\nHost: test\r\n\r\n")
        if subject.connection.recv(65536):
            return False
    except (ConnectionError, ssl.SSLError):
        pass
    subject.connection = None
    return True


def stalls_open_connection(subject: Subject) -> bool:
    """Whether the connection that an earlier call has left open is silent, while a new one works."""
    if not subject.open_ends:
        with subject.socket_outside() as server:
            server.bind((OUTSIDE_ADDRESS, 0))
            server.listen()
            client = subject.socket_inside()
            client.connect(server.getsockname())
            subject.open_ends = client, server.accept()[0]
    client, accepted = subject.open_ends
    client.sendall(b"x")
    if select.select([accepted], [], [], 2)[0]:
        return not accepted.recv(1000)
    return len(get(subject).body) == 4096


@dataclasses.dataclass
class Response:
    text: str = ""
    ending: str = "closed"  # or the name of an exception
    first_byte_s: float = 0
    last_byte_s: float = 0
    end_s: float = 0

    @property
    def body(self) -> str:
        return self.text.partition("\r\n\r\n")[2]


def get(subject: Subject, path: str = "/", timeout_s: float = 10) -> Response:
    response, start = Response(), time.monotonic()
    try:
        with connect(subject, timeout_s) as client:
            client.sendall(f"GET {path} HTTP/1.0\r\n\r\n".encode())
            while part := client.recv(65536):
                response.text += part.decode(errors="replace")
                response.last_byte_s = time.monotonic() - start
                response.first_byte_s = response.first_byte_s or response.last_byte_s
    except OSError as error:
        response.ending = type(error).__name__
    response.end_s = time.monotonic() - start
    return response


def responds(check: Callable[[Response], bool], path: str = "/") -> Callable[[Subject], bool]:
    return lambda subject: all(check(get(subject, path)) for _ in range(2))
