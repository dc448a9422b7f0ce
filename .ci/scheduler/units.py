"""Divides the tests into units, each of which is one class in one tier."""
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

from . import UsageError
from .files import rows

FAST, CORE, ROTATION, SOAK = 'fast', 'core', 'rotation', 'soak'
CONSOLE = 'bundles/frontend/console'


@dataclass(frozen=True)
class Method:
    module: str
    class_name: str
    name: str
    ordered: bool
    tags: frozenset[str]

    def matches(self, selector: str) -> bool:
        """Tests for CLASS or CLASS#METHOD, where the class may omit any leading part of its package."""
        class_name, _, method = selector.partition('#')
        return ('.' + self.class_name).endswith('.' + class_name) and method in ('', self.name)


@dataclass(frozen=True)
class Unit:
    name: str
    tier: str
    module: str
    source: str
    tags: frozenset[str] = frozenset()
    class_name: str = ''
    methods: tuple[str, ...] = ()
    # Instead of a Java class: a command that runs in the module, and the JUnit XML report that it writes, if any.
    command: tuple[str, ...] = ()
    report: str = ''

    @property
    def key(self) -> str:
        return self.name if self.tier == ROTATION else f'{self.name}:{self.tier}'

    def is_named(self, name: str) -> bool:
        """The name without a suffix such as "-1" selects all shards."""
        return name in (self.name, self.name.partition('-')[0])

    @property
    def batch(self) -> str:
        """Units with the same value run in one JVM: to share a cluster, or because its start would dominate."""
        if 'shares-cluster' in self.tags:
            return 'shares-cluster'
        return self.module if self.tier == FAST and self.class_name else self.key


NPM = ('npm', 'run', '--silent')
# As one unit, the browser tests would take longer than a slow machine has left after the core.
BROWSER_SHARDS = 3


def browser_shard(number: int) -> Unit:
    report = f'target/test-reports/TEST-browser-{number}.xml'
    command = (*NPM, 'test:browser', '--', f'--shard={number}/{BROWSER_SHARDS}', f'--outputFile.junit={report}')
    source, tags = f'{CONSOLE}/src/test/browser/', frozenset({'system'})
    return Unit(f'console.browser-{number}', ROTATION, CONSOLE, source, tags, command=command, report=report)


LINTERS = (
    Unit('lint.scripts', CORE, '.', '.ci/lint-scripts', command=('.ci/lint-scripts',)),
    Unit('lint.console', CORE, CONSOLE, f'{CONSOLE}/package.json', command=(*NPM, 'check')),
)
CONSOLE_TESTS = (
    Unit(
        'console.unit',
        FAST,
        CONSOLE,
        f'{CONSOLE}/src/test/ts/',
        command=(*NPM, 'test'),
        report='target/test-reports/TEST-console.xml',
    ),
    *map(browser_shard, range(1, BROWSER_SHARDS + 1)),
)


@dataclass(frozen=True)
class Core:
    """The content of .ci/core."""

    max_node_starts: int
    # The place in the file of each selector.
    selectors: dict[str, str]

    @staticmethod
    def read(path: Path) -> 'Core':
        limits, selectors = [], {}
        for place, words in rows(path):
            if words[0] == 'max-node-starts' and len(words) == 2 and words[1].isdecimal():
                limits.append(int(words[1]))
            elif len(words) == 1:
                selectors[words[0]] = place
            else:
                raise UsageError(f"{place}: expected CLASS, CLASS#METHOD or 'max-node-starts NUMBER'")
        if len(limits) != 1:
            raise UsageError(f"{path} must have one line 'max-node-starts NUMBER'")
        return Core(limits[0], selectors)

    def check(self, methods: Sequence[Method]) -> None:
        for selector, place in self.selectors.items():
            found = [method for method in methods if method.matches(selector)]
            classes = {method.class_name for method in found}
            if not classes:
                raise UsageError(f'{place}: there is no test {selector}; correct the name')
            if len(classes) > 1:
                raise UsageError(f"{place}: {selector} is ambiguous; use one of {', '.join(sorted(classes))}")
            if all(self.tier(method) != CORE for method in found):
                raise UsageError(f'{place}: {selector} is a fast or soak test; remove the line')

    def tier(self, method: Method) -> str:
        if SOAK in method.tags:
            return SOAK
        if not method.tags & {'slow', 'system'}:
            return FAST
        return CORE if 'regression' in method.tags or any(map(method.matches, self.selectors)) else ROTATION


def divide(methods: Iterable[Method], core: Core) -> list[Unit]:
    units = []
    for _, group in groupby(sorted(methods, key=lambda method: method.class_name), lambda method: method.class_name):
        tiers: dict[str, list[Method]] = {}
        for method in group:
            tiers.setdefault(core.tier(method), []).append(method)
        if ROTATION in tiers:
            # Ordered methods build on each other, so the rotation repeats those of the core.
            tiers[ROTATION] += [method for method in tiers.get(CORE, []) if method.ordered]
        units += [unit_of(tier, selected) for tier, selected in tiers.items()]
    return units


def check_complete(units: Iterable[Unit], sources: Iterable[str]) -> None:
    """JUnit's search ignores a class that cannot be loaded, which would then never run."""
    for source in sorted(set(sources) - {unit.source for unit in units}):
        if source.endswith('Test.java') and 'abstract class' not in Path(source).read_text():
            raise UsageError(f'JUnit finds no test in {source}; build again, or rename the class if it has none')


def unit_of(tier: str, methods: Sequence[Method]) -> Unit:
    first = methods[0]
    return Unit(
        first.class_name.removeprefix('org.quorate.'),
        tier,
        first.module,
        f"{first.module}/src/test/java/{first.class_name.replace('.', '/')}.java",
        frozenset(tag for method in methods for tag in method.tags),
        first.class_name,
        tuple(sorted({method.name for method in methods})),
    )
