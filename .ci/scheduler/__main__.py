"""Carries out .ci/run: install, build, plan, run, report."""
import argparse
import fcntl
import itertools
import math
import os
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from . import UsageError, evidence, git, maven
from .job import Job
from .options import parse
from .plan import Group
from .pool import Pool
from .results import Journal, Result
from .selection import ROTATION_FILE, Selection
from .summary import print_summary
from .times import MAX_UNIT_SECONDS, TIMES_FILE, Cost
from .units import CONSOLE_TESTS, CORE, LINTERS, Unit, divide

# A run of some tests has its own directory, so that it does not replace the results of a run that will be resumed.
FULL_RESULTS, PARTIAL_RESULTS = Path('target/ci'), Path('target/ci-partial')
CI_MINUTES, LOOP_MINUTES = 60, 5
# The build and the core may pass the deadline on a new or slow machine. This much later, the run is stopped and fails.
OVERTIME_SECONDS = 20 * 60
# For stopping the tests that are still running, and for the summary.
CLOSING_SECONDS = 40
FULL_BUILD = ('verify', 'fast tests', 'release')
# The core upgrades from this release. Building it beforehand keeps that out of a test's time.
LAST_RELEASE = '0.3.0'
# Proxmox VE's data is not part of the project. Each row has a property, a variable that sets it, and the default.
EXTERNAL_DATA = (
    ('quorate.ha.cases', 'QUORATE_HA_CASES', '../shared/ha-cases'),
    ('quorate.pve.api', 'QUORATE_PVE_API', '../shared/spec/pve-api.json'),
)


class Run:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.started = float(os.environ['QUORATE_CI_START'])
        self.selection = Selection(options)
        self.times, self.remarks, self.is_full = self.selection.times, self.selection.remarks, self.selection.is_full
        self.journal = Journal(FULL_RESULTS if self.is_full else PARTIAL_RESULTS, git.fingerprint(), options.long)
        self.processors = len(os.sched_getaffinity(0))
        self.cutoff = self.deadline() + OVERTIME_SECONDS if self.is_full else math.inf
        self.core_seconds = 0.0

    def properties(self) -> list[str]:
        values = [f'quorate.rotation={self.selection.number}'] + ['quorate.long=true'] * self.options.long
        for name, variable, default in EXTERNAL_DATA:
            path = Path(os.environ.get(variable, default)).resolve()
            if path.exists():
                values.append(f'{name}={path}')
            else:
                self.remarks.append(
                    f'{path} is missing, so the tests that need it are left out; {variable} names another path.'
                )
        return ['-D' + value for value in values + self.options.properties]

    def build(self, properties: Sequence[str]) -> bool:
        """Returns whether the tests can run."""
        steps: dict[str, Result] = {}
        if self.is_full and not self.options.list and not all(map(self.journal.is_settled, FULL_BUILD)):
            steps['verify'], steps['fast tests'] = maven.verify(self.selection.modules, properties, self.cutoff)
            steps['release'] = maven.step(['cnf/release/distribution', LAST_RELEASE], cutoff=self.cutoff)
        else:
            if 'lint' in self.options.names and not self.options.list:
                steps['lint.java'] = maven.lint(properties)
            if modules := self.selection.modules_to_build():
                steps['build'] = maven.build(modules, self.selection.needs_packages(), properties)
        for name, result in steps.items():
            if not self.options.list or result.problems:
                self.journal.add(name, result)
            if result.seconds:
                self.remarks.append(f'{name}: {result.seconds / 60:.1f} minutes')
        compiled = {**self.journal.results, **steps}
        return all(compiled[name].succeeded for name in ('verify', 'build') if name in compiled)

    def deadline(self) -> float:
        default = LOOP_MINUTES if self.options.since is not None else CI_MINUTES if self.is_full else math.inf
        minutes: float = math.inf if self.options.all else self.options.minutes or default
        if self.options.since is not None:
            return time.time() + 60 * minutes  # so that a long build does not leave nothing to run
        return self.started + 60 * minutes - CLOSING_SECONDS * self.is_full

    def execute(self, groups: Sequence[Group], deadline: float, properties: Sequence[str]) -> None:
        def start(units: Sequence[Unit]) -> Job:
            name = units[0].key.replace(':', '-')
            paths = (self.journal.directory / (name + (f'.{count}' if count else '')) for count in itertools.count())
            return Job(units, next(path for path in paths if not path.exists()), properties)

        def report(unit: Unit, result: Result) -> None:
            elapsed = time.time() - self.started
            if unit.tier == CORE:
                self.core_seconds = elapsed
            outcome = result.problems[0].kind.upper() if result.problems else 'passed'
            print(f'{elapsed // 60:3.0f}:{int(elapsed % 60):02} {outcome:7} {result.seconds:5.0f} s  {unit.key}')

        pending = [
            Group(group.title, [unit for unit in group.units if not self.journal.is_settled(unit.key)], group.required)
            for group in groups
        ]
        Pool(start, self.times, self.journal, self.processors, report, deadline, self.cutoff, self.options.long).run(
            pending
        )

    def check_core(self, groups: Sequence[Group]) -> list[str]:
        starts = sum(
            self.journal.results[unit.key].node_starts
            for group in groups
            for unit in group.units
            if unit.tier == CORE and unit.key in self.journal.results
        )
        if self.core_seconds:
            self.remarks.append(f'The core ended at minute {self.core_seconds / 60:.1f}.')
        self.remarks.append(f'The core started {starts} nodes, of at most {self.selection.core.max_node_starts}.')
        if starts > self.selection.core.max_node_starts:
            return ['The core starts too many nodes; share a cluster, or move a test from .ci/core to the rotation.']
        return []

    def record(self) -> int:
        measured: dict[str, Cost] = {}
        runs = [path for path in (FULL_RESULTS, PARTIAL_RESULTS) if (path / 'results.json').exists()]
        for directory in sorted(runs, key=lambda path: (path / 'results.json').stat().st_mtime) or [FULL_RESULTS]:
            journal = Journal(directory, '', False)
            journal.load()
            measured |= {
                key: Cost(math.ceil(result.seconds), round(result.cpu_seconds), result.node_starts)
                for key, result in journal.results.items()
                if result.succeeded and not result.long
            }
        built = [module for module in self.selection.modules if Path(module, 'target/test-jvm').exists()]
        units = divide(maven.list_tests(built), self.selection.core) + [*CONSOLE_TESTS, *LINTERS]
        # Only a complete build tells which of the recorded units no longer exist.
        times = self.times.updated(units, measured, prune=built == self.selection.modules)
        times.write(TIMES_FILE)
        print(f'{TIMES_FILE} has {len(times.costs)} units, and the rotation has {len(times.cycle(0))} turns.')
        for key in times.too_long():
            print(f'{key} takes more than {MAX_UNIT_SECONDS} s, and would never run on a new machine; split it.')
        return 1 if times.too_long() else 0

    def run(self) -> int:
        options = self.options
        if options.resume:
            self.journal.load()
        elif not options.list:
            self.journal.save()
        if not options.list and (self.is_full or os.geteuid() == 0):
            subprocess.run(['.ci/install'], check=True)
        properties = self.properties()
        groups: list[Group] = []
        if options.no_build or self.build(properties):
            deadline = self.deadline()
            groups = self.selection.groups(self.processors * (deadline - time.time()))
            if options.list:
                for group, unit in ((group, unit) for group in groups for unit in group.units):
                    print(f'{group.title:16} {self.times.cost(unit).seconds:5} s  {unit.key}')
                return 0
            if not options.resume:
                # Only now, so that a mistyped name does not cost the evidence of the last run.
                evidence.remove(self.journal.directory)
                self.journal.save()
            print(
                f'==== {sum(len(group.units) for group in groups)} units; rotation number {self.selection.number}, '
                f'set {git.commits_since_change(ROTATION_FILE)} commits ago'
            )
            self.journal.retain(
                {*FULL_BUILD, 'build', 'lint.java'} | {unit.key for group in groups for unit in group.units}
            )
            self.execute(groups, deadline, properties)
        errors = self.check_core(groups) if groups and (self.is_full or CORE in options.names) else []
        units = [unit for group in groups for unit in group.units]
        if units and not any(unit.key in self.journal.results for unit in units):
            errors.append('No test fits before the deadline; raise --minutes.')
        self.remarks.append(f'The run took {(time.time() - self.started) / 60:.1f} minutes.')
        return 0 if print_summary(self.journal, groups, self.remarks, errors) else 1


def main() -> int:
    options = parse(sys.argv[1:])
    for number in signal.SIGTERM, signal.SIGHUP:
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, signal.default_int_handler)
    try:
        Path('target').mkdir(exist_ok=True)
        with open('target/ci.lock', 'w') as lock:
            try:
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise UsageError('another .ci/run uses this checkout; wait for it, or use a second clone') from None
            run = Run(options)
            return run.record() if options.record else run.run()
    except UsageError as error:
        print(f'.ci/run: {error}', file=sys.stderr)
        return 2
    except subprocess.CalledProcessError as error:
        print(
            f'.ci/run: {error.cmd[0]} failed with exit status {error.returncode}; see its output above', file=sys.stderr
        )
        return 1
    except KeyboardInterrupt:
        print('.ci/run: interrupted; repeat the command with --resume to continue', file=sys.stderr)
        return 130


if __name__ == '__main__':
    sys.exit(main())
