"""What the stand-in programs share: their log, and the client of pve2."""
import ctypes
import os
import socket
import struct
import sys
import time
from pathlib import Path

NAME = Path(sys.argv[0]).name
HOST = socket.gethostname()
PVE = Path('/etc/pve')
RESTART_FLAG = Path('/run/pve-cluster/cfs-restart-flag')
# Exists from the expiry of a wait until the next connection, to identify its consequences.
EXPIRED = Path('/run/pve-cluster/stand-in-timeout')
LOG = open('/var/log/pve-stand-in.log', 'a', buffering=1)
GET_VERSION, GET_MEMBERS, SET_STATUS, GET_PROPERTIES = 1, 2, 4, 13
WAIT_SECONDS = 10


def log(text):
    LOG.write(f'{time.strftime("%T")} {NAME} {text}\n')


class Pve2:
    """A client that repeats a failed call once. With the restart flag it waits 10 s, and root then deletes that."""

    def __init__(self):
        self.qb = ctypes.CDLL('libqb.so.100', use_errno=True)
        self.qb.qb_ipcc_connect.restype = ctypes.c_void_p
        self.reply = ctypes.create_string_buffer(1 << 20)
        self.size = ctypes.c_size_t(len(self.reply))
        self.connection = None

    def connect(self):
        deadline = time.monotonic() + WAIT_SECONDS
        while not self.connection:
            restarting = RESTART_FLAG.exists()
            self.connection = ctypes.c_void_p(self.qb.qb_ipcc_connect(b'pve2', self.size))
            reason = os.strerror(ctypes.get_errno())
            if self.connection:
                if os.getuid() == 0:
                    EXPIRED.unlink(missing_ok=True)
            elif not restarting:
                raise (TimeoutError if EXPIRED.exists() else OSError)(f'{reason}, and there is no restart flag')
            elif time.monotonic() < deadline:
                time.sleep(0.1)
            else:
                if os.getuid() == 0:
                    EXPIRED.touch()
                    RESTART_FLAG.unlink(missing_ok=True)
                raise TimeoutError(f'{reason} for {WAIT_SECONDS} s')

    def call(self, operation, body=b''):
        request = ctypes.create_string_buffer(struct.pack('i4xi4x', operation, 16 + len(body)) + body)
        vector = struct.pack('PN', ctypes.addressof(request), 16 + len(body))
        start = time.monotonic()
        for repeated in False, True:
            self.connect()
            size = self.qb.qb_ipcc_sendv_recv(self.connection, vector, 1, self.reply, self.size, -1)
            if size >= 0:
                if repeated:
                    log(f'away: {time.monotonic() - start:.1f} s')
                if status := struct.unpack_from('i', self.reply, 16)[0]:
                    raise OSError(f'operation {operation}: {os.strerror(-status)}')
                return self.reply[24:size]
            self.qb.qb_ipcc_disconnect(self.connection)
            self.connection = None
        raise OSError(f'operation {operation} failed twice: {os.strerror(-size)}')

    def attempt(self, operation, body=b''):
        try:
            return self.call(operation, body)
        except OSError as error:
            log(f'{"timeout" if isinstance(error, TimeoutError) else "error"}: pve2: {error}')


def rounds(seconds):
    """Polls pve2 at this interval, and yields the client."""
    client = Pve2()
    while True:
        client.attempt(GET_VERSION)
        yield client
        time.sleep(seconds)


def is_quorate():
    """Proxmox VE's test, which uses the mount."""
    try:
        return bool((PVE / 'local').lstat().st_mode & 0o200)
    except OSError:
        return False


def replace(path, text):
    temporary = path.with_name(f'{path.name}.tmp.{os.getpid()}')
    temporary.write_text(text)
    temporary.rename(path)
