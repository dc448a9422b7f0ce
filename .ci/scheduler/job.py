"""Runs units in one supervised process, with its own temporary directory and mounts."""
import math
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

from . import evidence
from .maven import RUNNER, test_jvm
from .results import FAILED, TIMEOUT, Problem, Result, add_report, read_events
from .units import Unit

# Mounts and named network namespaces then disappear with the job, even if it is killed.
PRIVATE_MOUNTS = [
    'unshare',
    '--mount',
    'sh',
    '-ec',
    'mkdir -p /run/netns; mount -t tmpfs netns /run/netns; exec "$@"',
    'sh',
]
BROWSER_NODE_OPTIONS = '-XX:TieredStopAtLevel=1 -Xms128m -Xmn64m'


def can_unshare() -> bool:
    return os.geteuid() == 0 and subprocess.run([*PRIVATE_MOUNTS, 'true'], capture_output=True).returncode == 0


class Job:
    def __init__(self, units: Sequence[Unit], directory: Path, properties: Sequence[str]) -> None:
        self.units = units
        self.directory = directory.absolute()
        self.directory.mkdir(parents=True)
        # Short, because the path of a Unix socket has at most 107 bytes.
        self.temporary = Path(tempfile.mkdtemp(prefix='q'))
        self.temporary.chmod(0o1777)
        self.overran = self.cancelled = False
        self.started = time.time()
        # When the job was told to stop, and its output until then. Later failures are an effect of that.
        self.stopped = math.inf
        self.output_when_stopped = ''
        environment = {**os.environ, 'TMPDIR': str(self.temporary), 'NO_COLOR': '1'}
        environment.pop('PYTHONPATH', None)
        command = self.script(environment) if units[0].command else self.java(environment, properties)
        supervisor = [
            sys.executable,
            '-I',
            str(Path(__file__).with_name('supervise.py')),
            str(self.directory / 'usage'),
        ]
        with (self.directory / 'output.log').open('w') as output:
            self.process = subprocess.Popen(
                [*(PRIVATE_MOUNTS if can_unshare() else []), *supervisor, *command],
                cwd=units[0].module,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )

    def script(self, environment: dict[str, str]) -> list[str]:
        unit = self.units[0]
        if unit.report:
            Path(unit.module, unit.report).unlink(missing_ok=True)
        if 'system' in unit.tags:
            # With QUORATE_DEMO, the browser tests leave their cluster's homes in place.
            environment.update(
                QUORATE_DEMO=str(self.temporary / 'demo'),
                QUORATE_TIMEOUT_MS='120000',
                QUORATE_JAVA_OPTS=' '.join([BROWSER_NODE_OPTIONS, *self.crash_options()]),
            )
        return list(unit.command)

    def java(self, environment: dict[str, str], properties: Sequence[str]) -> list[str]:
        jvm = test_jvm(self.units[0].module)
        environment['JAVA_HOME'] = str(Path(jvm['java']).parent.parent)
        if jvm['node_options']:
            environment['QUORATE_JAVA_OPTS'] = ' '.join([jvm['node_options'], *self.crash_options()])
        return [
            jvm['java'],
            *shlex.split(jvm['options']),
            *(['-XX:TieredStopAtLevel=4'] if '-Dquorate.long=true' in properties else []),
            '-ea',
            *self.crash_options(),
            *properties,
            f"-DlocalRepository={jvm['repository']}",
            f'-Djava.io.tmpdir={self.temporary}',
            '-cp',
            jvm['classpath'] + os.pathsep + test_jvm(RUNNER)['classpath'],
            'org.quorate.runner.RunTests',
            str(self.directory / 'events'),
            *(f"{unit.class_name}#{','.join(unit.methods)}" for unit in self.units),
        ]

    def crash_options(self) -> list[str]:
        """Makes a JVM that crashes or runs out of memory leave a report, which fails the job."""
        return [
            f'-XX:ErrorFile={self.temporary}/hs_err_%p.log',
            '-XX:+CrashOnOutOfMemoryError',
            '-XX:-CreateCoredumpOnCrash',
        ]

    def is_running(self) -> bool:
        return self.process.poll() is None

    def cancel(self) -> None:
        """Stops the job. Failures so far count; the unit that was running has otherwise no result."""
        self.cancelled, self.stopped = True, time.time()
        self.output_when_stopped = evidence.tail(self.directory / 'output.log')
        self.process.terminate()

    def abort(self) -> None:
        """Stops a job that seems to hang, after a thread dump. The unit that was running has timed out."""
        self.overran, self.stopped = True, time.time()
        if not self.units[0].command:
            self.process.send_signal(signal.SIGQUIT)
            time.sleep(2)
        self.process.terminate()

    def collect(self) -> dict[Unit, Result]:
        """Returns the results of the units that have begun. Keeps the temporary files if there are problems."""
        status = self.process.wait()
        results = self.script_results(status) if self.units[0].command else self.java_results(status)
        usage = self.directory / 'usage'
        cpu_seconds, node_starts = usage.read_text().split() if usage.exists() else ('0', '0')
        total = sum(result.seconds for result in results.values())
        elapsed = time.time() - self.started
        for index, result in enumerate(results.values()):
            share = result.seconds / total if total else 1
            result.seconds, result.cpu_seconds = share * elapsed, share * float(cpu_seconds)
            result.node_starts = 0 if index else int(node_starts)
        failures = [result for result in results.values() if result.problems]
        # The last unit answers for a JVM that has crashed without a test noticing.
        failures = failures or list(results.values())[-1:] * any(self.temporary.glob('hs_err_*.log'))
        if not failures:
            evidence.remove(self.temporary)
            return results
        evidence.keep(self.temporary, self.directory)
        crash = evidence.crash(self.directory)
        for result in failures:
            result.evidence = str(self.directory)
            if crash or not result.problems:
                result.problems.append(Problem(FAILED, 'a process has crashed', crash))
        return results

    def script_results(self, status: int) -> dict[Unit, Result]:
        unit = self.units[0]
        result = Result(finished=not self.cancelled and not self.overran, seconds=time.time() - self.started)
        if unit.report and Path(unit.module, unit.report).exists() and result.finished:
            add_report(result, Path(unit.module, unit.report))
        if self.overran or status and not self.cancelled and not result.problems:
            result.problems.append(self.exit_problem(status))
        # Vitest writes its report at the end, but marks a failure in its output at once.
        elif ' × ' in self.output_when_stopped:
            result.problems.append(Problem(FAILED, 'before the deadline', self.output_when_stopped))
        return {unit: result}

    def java_results(self, status: int) -> dict[Unit, Result]:
        events = read_events(self.directory / 'events', min(self.stopped, time.time()))
        results = dict(zip(self.units, events or [Result()]))
        last = list(results.values())[-1]
        if self.overran or not self.cancelled and (status or not last.finished):
            last.problems.append(self.exit_problem(status))
        for result in results.values():
            if result.succeeded and not result.passed:
                result.problems.append(Problem(FAILED, 'no test has run', 'check the names of its methods'))
        return results

    def exit_problem(self, status: int) -> Problem:
        output = evidence.tail(self.directory / 'output.log', 200)
        if self.overran:
            return Problem(TIMEOUT, f'stopped after {time.time() - self.started:.0f} s', output)
        return Problem(FAILED, f'exit status {status}', output)
