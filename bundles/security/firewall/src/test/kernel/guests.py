"""Connects a host, three guests and an outside machine to a bridge, loads rules.nft, and prints each line of the file probes with its result.

A probe is "PROTOCOL FROM TO PORT EXPECTED". The addresses select the namespaces.
"""
import concurrent.futures, ctypes, os, select, socket, subprocess, threading

# Each machine's interfaces, with the last part of their addresses. eth0.5 sends tagged frames.
MACHINES = {
    "host": {"vmbr0": [1]},
    "web": {"eth0": [10, 11], "eth0.5": [110]},
    "db": {"eth0": [20, 21]},
    "forger": {"eth0": [30]},
    "outside": {"eth0": [50, 51], "eth0.5": [150]},
}
PORTS = 22, 53, 80, 443
HOST = os.open("/proc/self/ns/net", os.O_RDONLY)
homes = {}


def ip(name, commands):
    subprocess.run(["ip"] + ([] if name == "host" else ["-n", name]) + ["-batch", "-"], input="\n".join(commands), text=True, check=True)


def enter(name):
    assert ctypes.CDLL(None).setns(HOST if name == "host" else os.open("/run/netns/" + name, os.O_RDONLY), 0) == 0


def bound(protocol, address, port):
    enter(homes[address])
    s = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_STREAM if protocol == "tcp" else socket.SOCK_DGRAM)
    s.bind((address, port))
    return s


def serve(sockets):
    while True:
        for s in select.select(sockets, [], [])[0]:
            if s.type == socket.SOCK_STREAM:
                s.accept()[0].close()
            else:
                s.sendto(*s.recvfrom(9999))


def exchange(protocol, source, target, port):
    if protocol == "frame":
        kind = int(port, 16)
        sender, receiver = (raw(homes[address], kind) for address in (source, target))
        sender.send(b"\xff" * 6 + sender.getsockname()[4] + kind.to_bytes(2, "big") + bytes(46))
        receiver.recv(99)
        return
    with bound(protocol, source, 0) as s:
        s.settimeout(3)
        s.connect((target, int(port)))
        if protocol == "udp":
            # Larger than the MTU, so that fragments are tested too.
            s.send(bytes(3000))
            s.recv(9999)


def raw(name, kind):
    enter(name)
    s = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
    s.bind(("eth0", kind))
    s.settimeout(3)
    return s


def probe(line):
    *what, expected = line.split()
    for _ in range(1 if expected == "dropped" else 5):
        try:
            exchange(*what)
            return " ".join(what + ["open"])
        except ConnectionRefusedError:
            return " ".join(what + ["rejected"])
        except OSError:
            pass
    return " ".join(what + ["dropped"])


# The rules precede the interfaces, as at the start of a guest.
subprocess.run(["nft", "-f", "rules.nft"], check=True)
os.makedirs("/var/run", exist_ok=True)
os.symlink("/run/netns", "/var/run/netns")
for name, interfaces in MACHINES.items():
    if name == "host":
        ip(name, ["link add vmbr0 address 02:00:00:00:00:01 up type bridge"])
    else:
        mac = "02:00:00:00:00:%d" % interfaces["eth0"][0]
        ip("host", [f"netns add {name}", f"link add {name}0 up master vmbr0 type veth peer name eth0 address {mac} netns {name}"])
    commands = []
    for device, numbers in interfaces.items():
        commands += [f"link add link eth0 name {device} type vlan id 5"] * ("." in device) + [f"link set {device} up"]
        for number in numbers:
            four, six = f"10.0.{number // 100}.{number}", f"fd00:{number // 100 + 1}::{number}"
            commands += [f"address add {four}/24 dev {device}", f"address add {six}/64 dev {device} nodad"]
            homes[four] = homes[six] = name
    ip(name, commands)
servers = [bound(protocol, address, port) for protocol in ("tcp", "udp") for address in homes for port in PORTS]
for server in servers:
    if server.type == socket.SOCK_STREAM:
        server.listen()
threading.Thread(target=serve, args=[servers], daemon=True).start()
print(*concurrent.futures.ThreadPoolExecutor(8).map(probe, open("probes").read().splitlines()), sep="\n")
