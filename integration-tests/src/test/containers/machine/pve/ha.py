"""Stands in for Proxmox VE's HA manager, agent and watchdog; see docs/testing-site.md."""
import contextlib
import json
import os
import re
import select
import signal
import socket
import time
from pathlib import Path

from client import HOST, NAME, PVE, is_quorate, log, replace, rounds

WATCHDOG = '/run/watchdog-mux.sock'
STATUS = PVE / 'ha/manager_status'
COMMANDS = PVE / 'ha/crm_commands'
FREEZE_SECONDS = 30


class Lock:
    """For 120 s after a success, the holder only renews the lock."""

    def __init__(self, name):
        self.path = PVE / 'priv/lock' / name
        self.expiry = 0

    def is_held(self):
        return time.monotonic() < self.expiry

    def has_vanished(self):
        with contextlib.suppress(OSError):
            return self.is_held() and is_quorate() and self.path.name not in os.listdir(self.path.parent)

    def take(self):
        held = self.is_held()
        try:
            if held:
                os.utime(self.path, (0, int(time.time())))
                Path(f'/run/{NAME}.renewed').touch()
            else:
                with contextlib.suppress(OSError):
                    os.utime(self.path, (0, 0))  # requests the removal of an expired lock
                self.path.mkdir()
                log(f'acquired: {self.path.name}')
        except OSError as error:
            if held:
                log(f'not renewed: {error}')
            return False
        self.expiry = time.monotonic() + 120
        return True

    def release(self):
        if self.is_held():
            self.expiry = 0
            with contextlib.suppress(OSError):
                self.path.rmdir()


class Watchdog:
    def __init__(self):
        self.socket = None

    def feed(self):
        if not self.socket:
            self.socket = socket.socket(socket.AF_UNIX)
            self.socket.connect(WATCHDOG)
        self.socket.send(b'.')

    def disarm(self):
        if self.socket:
            self.socket.send(b'V')
            self.socket.recv(1)
            self.socket = None


def read(path):
    try:
        return json.loads(path.read_text())
    except FileNotFoundError:
        return {}


def on_termination():
    """Returns a list that receives the time of SIGTERM."""
    times = []
    signal.signal(signal.SIGTERM, lambda *_: times.append(time.monotonic()))
    return times


def run_agent():
    """Takes its lock only when this host has a service, and stops only when the manager has frozen its services."""
    lock, watchdog, stop = Lock(f'ha_agent_{HOST}_lock'), Watchdog(), on_termination()
    states = []
    for _ in rounds(0.5):
        with contextlib.suppress(OSError):
            mode = 'restart' if stop else 'active'
            replace(PVE / 'local/lrm_status', json.dumps({'timestamp': int(time.time()), 'mode': mode}))
            services = read(STATUS).get('service_status', {}).values()
            states = [service['state'] for service in services if service['node'] == HOST]
        if stop and ('started' not in states or time.monotonic() - stop[0] > FREEZE_SECONDS):
            break
        if lock.has_vanished():
            log('reset: the lock has disappeared, so the agent no longer feeds the watchdog')
            lock.expiry = 0
        elif (states or lock.is_held()) and lock.take():
            watchdog.feed()
    watchdog.disarm()
    lock.release()


def run_manager():
    """Keeps its status in memory while it holds the lock. Without the lock, it only disarms its watchdog."""
    lock, watchdog, stop = Lock('ha_manager_lock'), Watchdog(), on_termination()
    services = None
    for _ in rounds(0.5):
        if stop:
            break
        if os.path.exists(PVE / 'ha/resources.cfg') and lock.take():
            watchdog.feed()
            with contextlib.suppress(OSError):
                if services is None:
                    services = read(STATUS).get('service_status', {})
                manage(services)
                status = {'master_node': HOST, 'timestamp': int(time.time()), 'service_status': services}
                replace(STATUS, json.dumps(status))
        else:
            services = None
            watchdog.disarm()
            if lock.has_vanished():
                lock.expiry = 0
    watchdog.disarm()
    lock.release()


def manage(services):
    guests = read(PVE / '.vmlist').get('ids', {})
    nodes = read(PVE / '.members').get('nodelist', {})
    for guest in re.findall(r'(?m)^vm: (\d+)', (PVE / 'ha/resources.cfg').read_text()):
        if guest not in guests:
            continue
        service = services.setdefault(f'vm:{guest}', {'node': guests[guest]['node'], 'state': 'started'})
        node = service['node']
        if service['state'] == 'error':
            continue
        if guests[guest]['node'] != node:
            log(f'error: vm:{guest} belongs to {node}, but its configuration is on {guests[guest]["node"]}')
            service['state'] = 'error'
            continue
        mode = read(PVE / 'nodes' / node / 'lrm_status').get('mode')
        service['state'] = 'freeze' if mode == 'restart' else 'started'
        if service['state'] == 'started' and not nodes.get(node, {}).get('online', 1):
            fence = Lock(f'ha_agent_{node}_lock')
            if fence.take():
                move(guest, service, HOST)
                fence.release()
    if COMMANDS.exists():
        commands = COMMANDS.read_text()
        COMMANDS.unlink()
        for guest, target in re.findall(r'(?m)^migrate vm:(\d+) (\S+)', commands):
            move(guest, services[f'vm:{guest}'], target)


def move(guest, service, target):
    source = PVE / f'nodes/{service["node"]}/qemu-server/{guest}.conf'
    source.rename(PVE / f'nodes/{target}/qemu-server/{guest}.conf')
    log(f'moved: vm:{guest} from {service["node"]} to {target}')
    service['node'] = target


def mock_watchdog():
    """Logs when a real watchdog would reset the host. Only the byte V disarms it."""
    active = Path('/run/watchdog-mux.active')
    Path(WATCHDOG).unlink(missing_ok=True)
    server = socket.create_server(WATCHDOG, family=socket.AF_UNIX)
    readers, fed = [server], {}
    while True:
        for reader in select.select(readers, [], [], 1)[0]:
            if reader is server:
                readers.append(server.accept()[0])
            elif (data := reader.recv(100)).endswith(b'.'):
                fed[reader] = time.monotonic()
                active.mkdir(exist_ok=True)
            else:
                if data and fed.pop(reader, None) and not fed:
                    active.rmdir()
                readers.remove(reader)
                reader.close()
        for client, last in fed.items():
            if time.monotonic() - last > 60:
                log('reset: the watchdog was not fed for 60 s')
                fed[client] = time.monotonic()
