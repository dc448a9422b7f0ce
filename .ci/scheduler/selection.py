"""Turns the arguments of .ci/run into the modules to build and the groups of units to run."""
import argparse
from collections.abc import Sequence
from pathlib import Path

from . import UsageError, git, maven
from .files import rotation_number
from .plan import Group, core_and_rotation, longest_first, shortest_first, without_repetitions
from .subjects import Subjects
from .times import TIMES_FILE, Times
from .units import CONSOLE_TESTS, CORE, LINTERS, SOAK, Core, Method, Unit, check_complete, divide, unit_of

ROTATION_FILE = Path('.ci/rotation')


def module_of(path: str) -> str:
    return path.partition('/src/')[0]


class Selection:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.files = git.files()
        self.modules = maven.modules(self.files)
        self.subjects = Subjects(Path('.ci/subjects'))
        self.subjects.check(self.files)
        self.core = Core.read(Path('.ci/core'))
        self.times = Times.read(TIMES_FILE)
        self.number = rotation_number(ROTATION_FILE)
        self.is_loop = options.since is not None
        self.is_full = not options.names and not self.is_loop
        self.changed = git.changed_since(options.since if self.is_loop else git.before_last_change(ROTATION_FILE))
        # What the run leaves out, for the summary.
        self.remarks: list[str] = []
        self.sources = self.find_sources()

    def find_sources(self) -> list[str]:
        """Returns the test files that the arguments select. Before the build, nothing else is known about the tests."""
        tests = [path for path in self.files if '/src/test/' in path and '/templates/' not in path]
        if self.is_loop:
            return self.changed_sources(tests)
        if self.is_full or CORE in self.options.names:
            return tests
        selected = []
        for name in self.options.names:
            suffix = '/' + name.partition('#')[0].replace('.', '/') + '.java'
            found = [path for path in tests if name in self.subjects.of(path) or path.endswith(suffix)]
            found += [unit.source for unit in CONSOLE_TESTS if unit.is_named(name)]
            if not found and name != 'lint' or name.endswith('#'):
                raise UsageError(
                    f"'{name}' is neither a test nor a subject; "
                    f"the subjects are lint, core, {', '.join(self.subjects.patterns)}"
                )
            selected += found
        return selected

    def changed_sources(self, tests: Sequence[str]) -> list[str]:
        candidates = [Unit(path, CORE, module_of(path), path) for path in tests if path.endswith('Test.java')]
        affected = self.subjects.affected([*candidates, *CONSOLE_TESTS], self.changed)
        sources = [unit.source for group in affected for unit in group]
        if packaged := [Path(path).stem for path in sources if self.subjects.needs_packages(path)]:
            self.remarks.append('Not run, because they need the packages: ' + ' '.join(packaged))
        if unrelated := [path for path in self.changed if not self.is_covered(path)]:
            self.remarks.append('No tests are assigned to these files; name some yourself: ' + ' '.join(unrelated))
        return [path for path in sources if not self.subjects.needs_packages(path)]

    def is_covered(self, path: str) -> bool:
        return path.startswith('.ci/') or path.endswith(('.java', 'README.md')) or bool(self.subjects.of(path))

    def modules_to_build(self) -> list[str]:
        modules = set(map(module_of, self.sources))
        for module in self.modules if self.is_loop else []:
            if any(
                path.startswith((f'{module}/src/', f'{module}/pom.xml', f'{module}/bnd.bnd')) for path in self.changed
            ):
                modules.add(module)
        return sorted(modules)

    def needs_packages(self) -> bool:
        return any(map(self.subjects.needs_packages, self.sources))

    def groups(self, processor_seconds: float) -> list[Group]:
        """Plans the run. The modules must have been built."""
        methods = maven.list_tests(sorted(set(map(module_of, self.sources))))
        units = divide(methods, self.core) + list(CONSOLE_TESTS)
        check_complete(units, self.sources)
        if self.is_full or CORE in self.options.names:
            self.core.check(methods)
        if self.is_full:
            affected = self.subjects.affected(units, self.changed)
            groups = core_and_rotation([*units, *LINTERS], affected, self.times, self.number, processor_seconds)
            soak = longest_first((unit for unit in units if unit.tier == SOAK and self.options.all), self.times)
            return [*groups, Group(SOAK, soak)]
        if self.is_loop:
            return self.loop_groups(self.without_soak([unit for unit in units if unit.source in self.sources]))
        selected = {unit for name in self.options.names for unit in self.named(name, methods, units)}
        return [Group('selected', longest_first(selected, self.times))]

    def loop_groups(self, units: Sequence[Unit]) -> list[Group]:
        tests, modules, subjects = (
            shortest_first(group, self.times) for group in self.subjects.affected(units, self.changed)
        )
        tests += [LINTERS[0]] * any(path.startswith('.ci/') for path in self.changed)
        groups = (
            Group('changed tests', tests, True),
            Group('changed modules', modules),
            Group('changed subjects', subjects),
        )
        return without_repetitions(groups)

    def without_soak(self, units: Sequence[Unit]) -> list[Unit]:
        omitted = [unit for unit in units if unit.tier == SOAK and not self.options.all]
        if omitted:
            self.remarks.append('Soak tests run only by name or with --all: ' + ' '.join(unit.name for unit in omitted))
        return [unit for unit in units if unit not in omitted]

    def named(self, name: str, methods: Sequence[Method], units: Sequence[Unit]) -> list[Unit]:
        if name == 'lint':
            return list(LINTERS)
        if name == CORE:
            return [unit for unit in units if unit.tier == CORE]
        if name in self.subjects.patterns:
            return self.without_soak([unit for unit in units if name in self.subjects.of(unit.source)])
        matching = [method for method in methods if method.matches(name)]
        if '#' in name:
            # The method takes the place of the tier, so that its time is not recorded as that of its class.
            found = [unit_of(method.name, [method]) for method in matching]
        else:
            classes = {method.class_name for method in matching}
            found = [unit for unit in units if unit.class_name in classes or unit.is_named(name)]
        if not found:
            raise UsageError(f'there is no test {name}; correct the name')
        return found
