#!/usr/bin/env python3
"""Usage: pve2_bench.py PID VMID SECONDS

Measures the CPU time that the server of the socket pve2 spends on a request. PID is that of the server, which can be
Quorate or pmxcfs. Each kind of request is repeated for SECONDS as a warm-up, and for SECONDS again as the measurement.
Prints versions_ms, guest_ms (the properties of VMID) and guests_ms (those of all guests). Needs libqb.
"""
import ctypes
import os
import struct
import sys
import time
from pathlib import Path

GET_VERSIONS, GET_PROPERTIES = 1, 13
HEADER_BYTES = 16


def cpu_seconds(pid: int) -> float:
    fields = Path(f'/proc/{pid}/stat').read_text().rsplit(')', 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf('SC_CLK_TCK')


class Client:
    def __init__(self) -> None:
        self.qb = ctypes.CDLL('libqb.so.100', use_errno=True)
        self.qb.qb_ipcc_connect.restype = ctypes.c_void_p
        self.reply = ctypes.create_string_buffer(1 << 20)
        self.size = ctypes.c_size_t(len(self.reply))
        self.connection = ctypes.c_void_p(self.qb.qb_ipcc_connect(b'pve2', self.size))
        if not self.connection:
            sys.exit(f'cannot connect to pve2: {os.strerror(ctypes.get_errno())}')

    def repeat(self, operation: int, body: bytes, seconds: float) -> int:
        """Returns the number of requests."""
        length = HEADER_BYTES + len(body)
        request = ctypes.create_string_buffer(struct.pack('i4xi4x', operation, length) + body)
        vector = struct.pack('PN', ctypes.addressof(request), length)
        end = time.monotonic() + seconds
        count = 0
        while count == 0 or time.monotonic() < end:
            size = self.qb.qb_ipcc_sendv_recv(self.connection, vector, 1, self.reply, self.size, -1)
            status = size if size < 0 else struct.unpack_from('i', self.reply, HEADER_BYTES)[0]
            if status:
                sys.exit(f'operation {operation} failed: {os.strerror(-status)}')
            count += 1
        return count


def properties(vmid: int) -> bytes:
    return struct.pack('IB', vmid, 2) + b'lock\0tags\0'


def main() -> None:
    if len(sys.argv) != 4 or not all(argument.isdigit() for argument in sys.argv[1:]):
        sys.exit(__doc__)
    pid, vmid, seconds = map(int, sys.argv[1:])
    client = Client()
    for name, operation, body in (('versions', GET_VERSIONS, b''), ('guest', GET_PROPERTIES, properties(vmid)),
                                  ('guests', GET_PROPERTIES, properties(0))):
        client.repeat(operation, body, seconds)
        before = cpu_seconds(pid)
        count = client.repeat(operation, body, seconds)
        print(f'{name}_ms={1000 * (cpu_seconds(pid) - before) / count:.4f}', end=' ')
    print()
    client.qb.qb_ipcc_disconnect(client.connection)


if __name__ == '__main__':
    main()
