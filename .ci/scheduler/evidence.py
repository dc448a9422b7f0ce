"""Keeps and examines the files that a failed test has left."""
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path

LOG_NAME = re.compile(r'.*\.(log|out)|output\d*')
CRASH = re.compile(r'.*(A fatal error has been detected|java\.lang\.(AssertionError|OutOfMemoryError)).*')
TAIL_BYTES = 4 << 20


def remove(directory: Path) -> None:
    if subprocess.run(['rm', '-rf', '--one-file-system', directory], capture_output=True).returncode:
        # A killed node leaves its mount point immutable.
        subprocess.run(['chattr', '-R', '-f', '-i', directory], capture_output=True)
        subprocess.run(['rm', '-rf', '--one-file-system', directory])


def keep(temporary: Path, directory: Path) -> None:
    subprocess.run(['chattr', '-R', '-f', '-i', temporary], capture_output=True)
    subprocess.run(['mv', '-T', temporary, directory / 'files'])


def logs(directory: Path) -> Iterator[Path]:
    """Yields the logs and the console output of the nodes."""
    for parent, children, names in os.walk(directory / 'files'):
        children.sort()
        paths = (Path(parent, name) for name in sorted(names) if LOG_NAME.fullmatch(name))
        yield from (path for path in paths if path.is_file() and not path.is_symlink())


def tail(path: Path, lines: int | None = None) -> str:
    with path.open('rb') as file:
        file.seek(max(0, path.stat().st_size - TAIL_BYTES))
        text = file.read().decode(errors='replace')
    return text if lines is None else '\n'.join(text.splitlines()[-lines:])


def crash(directory: Path) -> str:
    """Returns the first line that shows a crashed JVM or a violated invariant, with its file."""
    for path in logs(directory):
        for line in tail(path).splitlines():
            if CRASH.match(line):
                return f'{path}: {line.strip()}'
    return ''
