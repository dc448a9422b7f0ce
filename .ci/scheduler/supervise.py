"""Usage: supervise.py RESULT-FILE COMMAND...

Runs a command and adopts everything that it starts, including daemons and containers. When the command exits, or on
SIGTERM, kills what is left. Writes the CPU seconds and the number of nodes started to RESULT-FILE, and exits with the
command's status. SIGQUIT is forwarded to the command, which makes a JVM print its threads.
"""
import ctypes
import os
import resource
import signal
import sys
import time
from contextlib import suppress
from pathlib import Path

PR_SET_PDEATHSIG, PR_SET_CHILD_SUBREAPER = 1, 36
SIGNALS = {signal.SIGCHLD, signal.SIGTERM, signal.SIGQUIT}
POLL_SECONDS = 0.5
# For shutdown hooks and traps, which release loop devices and control groups.
GRACE_SECONDS = 10
# Only the JVM of a node has this among its arguments.
NODE = b'=org.quorate.launcher.NodeLog$Manager\0'


class Descendants:
    def __init__(self) -> None:
        self.members = {os.getpid()}
        self.others: set[int] = set()
        self.candidates: set[int] = set()
        self.nodes: set[int] = set()
        self.node_starts = 0

    def refresh(self) -> set[int]:
        """Returns the descendants. A process is classified once, because an orphan stays below this process."""
        running = {int(name) for name in os.listdir('/proc') if name.isdigit()}
        for known in self.members, self.others, self.nodes:
            known &= running
        parents = {pid: parent(pid) for pid in running - self.members - self.others}
        while children := {pid for pid, its_parent in parents.items() if its_parent in self.members} - self.members:
            self.members |= children
        # A process whose parent exited during the scan is examined again.
        self.others |= {pid for pid, its_parent in parents.items() if its_parent == 0 or its_parent in self.others}
        return self.members - {os.getpid()}

    def count_nodes(self) -> None:
        """Counts a process that is a node in two polls, which excludes a node's forks before their exec."""
        found = {pid for pid in self.refresh() - self.nodes if NODE in read(pid, 'cmdline')}
        self.node_starts += len(found & self.candidates)
        self.nodes |= found & self.candidates
        self.candidates = found


def read(pid: int, name: str) -> bytes:
    try:
        return Path(f'/proc/{pid}/{name}').read_bytes()
    except OSError:
        return b''


def parent(pid: int) -> int:
    fields = read(pid, 'stat').rpartition(b')')[2].split()
    return int(fields[1]) if fields else -1


def reap(statuses: dict[int, int]) -> None:
    with suppress(ChildProcessError):
        while (exited := os.waitpid(-1, os.WNOHANG))[0]:
            statuses[exited[0]] = os.waitstatus_to_exitcode(exited[1])


def stop(descendants: Descendants) -> None:
    for number in signal.SIGTERM, signal.SIGKILL:
        end = time.monotonic() + GRACE_SECONDS
        signalled: set[int] = set()
        while (left := descendants.refresh()) and time.monotonic() < end:
            # What a shutdown hook starts is left alone until SIGKILL.
            for pid in left if number == signal.SIGKILL or not signalled else ():
                with suppress(ProcessLookupError):
                    os.kill(pid, number)
            signalled |= left
            signal.sigtimedwait({signal.SIGCHLD}, 0.1)
            reap({})


def main(result_file: str, command: list[str]) -> int:
    signal.pthread_sigmask(signal.SIG_BLOCK, SIGNALS)
    libc = ctypes.CDLL(None)
    libc.prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    libc.prctl(PR_SET_PDEATHSIG, signal.SIGTERM, 0, 0, 0)
    child = os.posix_spawnp(
        command[0],
        command,
        os.environ,
        setsigmask=(),
        setsigdef=(signal.SIGPIPE, signal.SIGXFSZ, signal.SIGINT, signal.SIGQUIT),
    )
    descendants = Descendants()
    statuses: dict[int, int] = {}
    next_poll = 0.0
    while child not in statuses:
        if time.monotonic() >= next_poll:
            descendants.count_nodes()
            next_poll = time.monotonic() + POLL_SECONDS
        received = signal.sigtimedwait(SIGNALS, POLL_SECONDS)
        if received and received.si_signo == signal.SIGTERM:
            break
        if received and received.si_signo == signal.SIGQUIT:
            os.kill(child, signal.SIGQUIT)
        reap(statuses)
    if child in statuses:
        for pid in descendants.refresh():
            print(
                'Still running, and now stopped:',
                read(pid, 'cmdline').replace(b'\0', b' ').decode(errors='replace')[:300],
            )
    stop(descendants)
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    Path(result_file).write_text(f'{usage.ru_utime + usage.ru_stime} {descendants.node_starts}')
    return statuses.get(child, -signal.SIGTERM) % 256


if __name__ == '__main__':
    sys.exit(main(sys.argv[1], sys.argv[2:]))
