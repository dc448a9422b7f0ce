"""Builds with Maven, and finds the tests in what it has built."""
import math
import os
import subprocess
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

from . import UsageError
from .results import FAILED, Problem, Result, add_report
from .units import Method

RUNNER = 'integration-tests/runner'
MAVEN = ['./mvnw', '-B', '-ntp', '-Dstyle.color=never']
REPORTS = ('target/surefire-reports/TEST-*.xml', 'target/test-reports/**/TEST-*.xml')


def modules(files: Sequence[str]) -> list[str]:
    return [str(Path(path).parent) for path in files if path.endswith('/pom.xml') and '/templates/' not in path]


def step(command: Sequence[str], environment: dict[str, str] | None = None, cutoff: float = math.inf) -> Result:
    """Runs a command, which is stopped with its children at the cutoff time."""
    print('====', *command)
    started = time.time()
    limit = [] if cutoff == math.inf else ['timeout', '--kill-after=30', str(max(1, round(cutoff - started)))]
    with subprocess.Popen([*limit, *command], env=environment, stdin=subprocess.DEVNULL) as process:
        try:
            status = process.wait()
        finally:
            process.terminate()
    problems = [Problem(FAILED, f'exit status {status}', f'see the output of {command[0]} above')] if status else []
    return Result(problems=problems, finished=True, seconds=time.time() - started)


def with_linters(arguments: Sequence[str], cutoff: float = math.inf) -> Result:
    """Runs Maven with the Java linters, which stay loaded between modules."""
    version = subprocess.run([*MAVEN, '--version'], stdout=subprocess.PIPE, text=True, check=True).stdout
    jdk = version.partition(', runtime: ')[2].splitlines()[0]
    with tempfile.TemporaryDirectory() as loader:
        subprocess.run([f'{jdk}/bin/javac', '-Xlint:all', '-Werror', '-d', loader, '.ci/ReusedLoader.java'], check=True)
        options = f"{os.environ.get('MAVEN_OPTS', '')} -Xbootclasspath/a:{loader}"
        return step(
            [*MAVEN, *arguments, '-Pfull', '-Dmaven.compiler.forceLegacyJavacApi'],
            {**os.environ, 'MAVEN_OPTS': options},
            cutoff,
        )


def verify(all_modules: Sequence[str], properties: Sequence[str], cutoff: float) -> tuple[Result, Result]:
    """Runs the README's test command with the linters and the packages. Returns the results of build and tests."""

    def reports() -> list[Path]:
        return [path for module in all_modules for pattern in REPORTS for path in Path(module).glob(pattern)]

    for path in reports():
        path.unlink()
    build = with_linters(
        [
            'verify',
            '-Ptest-jvm,test-packages',
            '-Dtests.excluded=slow,system',
            '-Dmaven.test.failure.ignore',
            *properties,
        ],
        cutoff,
    )
    tests = Result(finished=True)
    for path in reports():
        add_report(tests, path)
    if build.succeeded and not tests.passed:
        tests.problems.append(Problem(FAILED, 'no test has run', 'Maven has written no reports'))
    return build, tests


def lint(properties: Sequence[str]) -> Result:
    return with_linters(['verify', '-DskipTests', '-P!packages', '-Dtesting.skip', '-Daot.mode=reuse', *properties])


def build(selected: Sequence[str], packages: bool, properties: Sequence[str]) -> Result:
    """Compiles what is out of date in some modules and their dependencies, without tests or linters."""
    options = ['-Ptest-packages'] if packages else ['-Daot.mode=reuse']
    return step(
        [
            *MAVEN,
            '-q',
            'package',
            '-DskipTests',
            '-Ptest-jvm,!packages',
            *options,
            *properties,
            '-am',
            '-pl',
            ','.join(sorted({RUNNER, *selected})),
        ]
    )


def test_jvm(module: str) -> dict[str, str]:
    """Returns what the profile test-jvm has written about a module."""
    path = Path(module, 'target/test-jvm')
    if not path.exists():
        raise UsageError(f'{path} is missing; run again without --no-build')
    return {key: value for key, _, value in (line.partition('=') for line in path.read_text().splitlines())}


def list_tests(selected: Sequence[str]) -> list[Method]:
    if not selected:
        return []
    runner = test_jvm(RUNNER)
    with_tests = [module for module in selected if Path(module, 'src/test/java').is_dir() and test_jvm(module)]
    listing = subprocess.run(
        [
            runner['java'],
            '-XX:TieredStopAtLevel=1',
            '-XX:+UseSerialGC',
            '-cp',
            runner['classpath'],
            'org.quorate.runner.ListTests',
            *with_tests,
        ],
        stdout=subprocess.PIPE,
        text=True,
        check=True,
    )
    fields = (line.split('\t') for line in listing.stdout.splitlines())
    return [
        Method(module, class_name, name, ordered == 'true', frozenset(tags.split(',')) - {''})
        for module, class_name, name, ordered, tags in fields
    ]
