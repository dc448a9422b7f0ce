"""Asks Git what the checkout contains and what has changed."""
import hashlib
import subprocess
from pathlib import Path

from . import UsageError


def git(*arguments: str) -> str:
    result = subprocess.run(['git', *arguments], capture_output=True, text=True, errors='replace')
    if result.returncode:
        raise UsageError(f"git {' '.join(arguments)} failed ({result.stderr.strip()}); use a full Git clone")
    return result.stdout


def paths(*arguments: str) -> list[str]:
    return git(arguments[0], '-z', *arguments[1:]).split('\0')[:-1]


def files() -> list[str]:
    return [path for path in paths('ls-files', '--cached', '--others', '--exclude-standard') if Path(path).exists()]


def changed_since(commit: str) -> list[str]:
    """Includes the files that are not committed or not tracked yet."""
    if subprocess.run(
        ['git', 'rev-parse', '-q', '--verify', '--end-of-options', f'{commit}^{{commit}}'], capture_output=True
    ).returncode:
        raise UsageError(f"'{commit}' is not a commit; name one that 'git log' shows")
    return paths('diff', '--name-only', '--no-renames', commit, '--') + paths(
        'ls-files', '--others', '--exclude-standard'
    )


def before_last_change(path: Path) -> str:
    """Returns the last commit in which a file had other content than it has now."""
    if git('status', '--porcelain', '--', str(path)):
        return 'HEAD'
    last = git('log', '-1', '--format=%H %P', '--', str(path)).split()
    return last[1] if len(last) > 1 else last[0]


def commits_since_change(path: Path) -> int:
    return max(0, int(git('rev-list', '--count', f'{before_last_change(path)}..HEAD')) - 1)


def fingerprint() -> str:
    """Identifies the content of the tracked files and of new sources, except for the recorded times."""
    digest = hashlib.sha256()
    for path in sorted({*paths('ls-files'), *(path for path in files() if '/src/' in path)}):
        if path != '.ci/times' and Path(path).is_file():
            digest.update(path.encode() + hashlib.sha256(Path(path).read_bytes()).digest())
    return digest.hexdigest()[:16]
