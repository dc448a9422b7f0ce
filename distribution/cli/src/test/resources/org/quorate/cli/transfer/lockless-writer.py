"""Usage: lockless-writer.py DATABASE

Uses a database as pmxcfs does: opens it in WAL mode and then forks, so the writing process holds no SQLite locks. Each transaction
stores the new version in all files named counter-*. Reads commands from standard input, and replies to each with the version.

  write N   restarts the log, and commits N transactions
  churn     replies, and then commits transactions with automatic checkpoints until the next command arrives
"""
import fcntl
import os
import select
import sqlite3
import sys

path = sys.argv[1]
lock_path = os.path.join(os.path.dirname(path), ".pmxcfs.lockfile")
if os.path.exists(lock_path):
    lock = open(lock_path)
    fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
db = sqlite3.connect(path, isolation_level=None)
db.executescript("PRAGMA journal_mode = WAL; PRAGMA synchronous = OFF")
(version,) = db.execute("SELECT version FROM tree WHERE inode = 0").fetchone()

if os.fork():
    os.closerange(3, 256)  # releases the locks, as the exit of pmxcfs's parent does
    sys.stdout.write("ended with wait status %d\n" % os.wait()[1])
    sys.stdout.flush()
    os._exit(0)


def commit():
    global version
    version += 1
    db.execute("BEGIN")
    db.execute("UPDATE tree SET version = ?, data = NULL WHERE inode = 0", (version,))
    db.execute("UPDATE tree SET version = ?, data = ? WHERE name LIKE 'counter-%'", (version, b"%-3000d" % version))
    db.execute("COMMIT")


while line := sys.stdin.readline().split():
    if line[0] == "write":
        db.executescript("PRAGMA wal_autocheckpoint = 0; PRAGMA wal_checkpoint(RESTART)")
        for _ in range(int(line[1])):
            commit()
    print(version, flush=True)
    if line[0] == "churn":
        db.execute("PRAGMA wal_autocheckpoint = 1000")
        while not select.select([sys.stdin], [], [], 0)[0]:
            commit()
os._exit(0)
