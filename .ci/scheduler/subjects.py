"""Relates files and tests through .ci/subjects."""
import re
from collections.abc import Iterable, Sequence
from fnmatch import fnmatch
from pathlib import Path

from . import UsageError
from .files import rows
from .units import Unit

# The tests of these subjects install the Debian packages.
NEED_PACKAGES = ('packages', 'site')


def matches(path: str, pattern: str) -> bool:
    if '/' in pattern:
        return fnmatch(path, pattern + '*')
    return path.startswith('integration-tests/') and fnmatch(Path(path).name, pattern + 'Test.java')


class Subjects:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.patterns: dict[str, list[str]] = {}
        for _, words in rows(path):
            self.patterns.setdefault(words[0], []).extend(words[1:])

    def of(self, path: str) -> set[str]:
        return {name for name, patterns in self.patterns.items() if any(matches(path, each) for each in patterns)}

    def check(self, files: Sequence[str]) -> None:
        tests = [
            path for path in files if re.search(r'/src/test/java/.*Test\.java$', path) and '/templates/' not in path
        ]
        problems = [f'{path} belongs to no subject; add it to {self.path}' for path in tests if not self.of(path)]
        problems += [
            f"'{pattern}' in {self.path} matches no file; correct or remove it"
            for patterns in self.patterns.values()
            for pattern in patterns
            if not any(matches(path, pattern) for path in files)
        ]
        if problems:
            raise UsageError('\n'.join(problems))

    def needs_packages(self, source: str) -> bool:
        return source.startswith('integration-tests/') and not self.of(source).isdisjoint(NEED_PACKAGES)

    def affected(self, units: Iterable[Unit], changed: Sequence[str]) -> list[list[Unit]]:
        """Returns the units that the changed files concern, in groups from the closest to the farthest."""
        code = [path for path in changed if not path.endswith('README.md')]
        subjects = {name for path in code if not path.endswith('Test.java') for name in self.of(path)}
        fixtures = {Path(path).stem for path in code if re.search(r'/src/test/java/.*(?<!Test)\.java$', path)}
        groups: list[list[Unit]] = [[], [], []]
        for unit in units:
            if any(path.startswith(unit.source) for path in code):
                groups[0].append(unit)
            elif (
                any(path.startswith(f'{unit.module}/') and '/src/test/' not in path for path in code)
                and unit.module != 'integration-tests'
            ):
                groups[1].append(unit)
            elif subjects & self.of(unit.source) or fixtures and fixtures & words_in(unit.source):
                groups[2].append(unit)
        return groups


def words_in(source: str) -> set[str]:
    return set(re.findall(r'\w+', Path(source).read_text())) if Path(source).is_file() else set()
