"""Usage: ceph-watcher.py CONF OBJECT...

Watches objects of the pool vms as one Ceph client, as rbd-mirror does, until standard input ends.
"""

import ctypes
import sys

rados = ctypes.CDLL('librados.so.2')
cluster, pool = ctypes.c_void_p(), ctypes.c_void_p()
ignore = ctypes.CFUNCTYPE(None)(lambda: None)
cookies = {name: ctypes.c_uint64() for name in sys.argv[2:]}

assert rados.rados_create(ctypes.byref(cluster), b'admin') == 0
assert rados.rados_conf_read_file(cluster, sys.argv[1].encode()) == 0
assert rados.rados_connect(cluster) == 0
assert rados.rados_ioctx_create(cluster, b'vms', ctypes.byref(pool)) == 0
for name, cookie in cookies.items():
    assert rados.rados_watch2(pool, name.encode(), ctypes.byref(cookie), ignore, ignore, None) == 0
print('watching', flush=True)
sys.stdin.read()
for cookie in cookies.values():
    rados.rados_unwatch2(pool, cookie)
rados.rados_shutdown(cluster)
