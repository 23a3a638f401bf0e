"""The network of kubelet.py: separate hosts around a router with a name server.

The router is the network namespace of the trial itself, at the address in the variable ROUTER. Nothing leads out of it.
A packet to the address of a host that has gone is dropped without an answer.
"""
import itertools
import os
import socket
import struct
import subprocess

ROUTER = os.environ["ROUTER"]

numbers = itertools.count()


def shell(script, *entry):
    subprocess.run([*entry, "sh", "-ec", script], check=True)


class Host:
    """A network namespace with a host name, and with an address that nobody has had."""

    def __init__(self, name):
        number = next(numbers)
        self.address = f"10.244.{number // 250}.{number % 250 + 1}"
        self.link = f"host{number}"
        self.holder = subprocess.Popen(["unshare", "--net", "--uts", "sh", "-c", "echo; exec sleep infinity"],
                                       stdout=subprocess.PIPE)
        with self.holder.stdout as said:
            assert said.readline(), "the namespaces were not made"
        # A command that follows these words runs on the host.
        self.entry = ["nsenter", "--net", "--uts", f"--target={self.holder.pid}"]
        shell(f"""ip link add name {self.link} type veth peer name eth0 netns {self.holder.pid}
                  ip link set {self.link} up
                  ip route add {self.address} dev {self.link}""")
        shell(f"""hostname {name}
                  ip address add {self.address} dev eth0
                  ip link set lo up
                  ip link set eth0 up
                  ip route add default via {ROUTER} dev eth0 onlink""", *self.entry)

    def remove(self):
        shell(f"ip link delete {self.link}")
        self.holder.kill()
        self.holder.wait()


class NameServer:
    """Answers with the IPv4 addresses that `names` has at that moment (RFC 1035, section 4.1)."""

    HEADER_BYTES = 12
    TYPE_A = CLASS_INTERNET = 1
    AUTHORITATIVE_ANSWER = 0x8580
    NO_SUCH_NAME = 3
    NAME_OF_THE_QUESTION = 0xC000 | HEADER_BYTES
    TTL_SECONDS = 30

    def __init__(self):
        self.names = {}
        self.socket = socket.socket(type=socket.SOCK_DGRAM)
        self.socket.bind((ROUTER, 53))

    def serve(self):
        while True:
            query, sender = self.socket.recvfrom(512)
            try:
                self.socket.sendto(self.answer(query), sender)
            except OSError:
                # The host has gone since it asked.
                pass

    def answer(self, query):
        labels, at = [], self.HEADER_BYTES
        while query[at]:
            labels.append(query[at + 1:at + 1 + query[at]].decode().lower())
            at += 1 + query[at]
        (kind,) = struct.unpack_from(">H", query, at + 1)
        addresses = self.names.get(".".join(labels), [])
        records = [struct.pack(">HHHIH4s", self.NAME_OF_THE_QUESTION, kind, self.CLASS_INTERNET, self.TTL_SECONDS, 4,
                               socket.inet_aton(each)) for each in addresses if kind == self.TYPE_A]
        flags = self.AUTHORITATIVE_ANSWER | (0 if addresses else self.NO_SUCH_NAME)
        header = query[:2] + struct.pack(">HHHHH", flags, 1, len(records), 0, 0)
        return header + query[self.HEADER_BYTES:at + 5] + b"".join(records)
