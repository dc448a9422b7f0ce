"""Holds the outcome of each unit, reads it from the test runners' reports, and stores it for a resumed run."""
import json
from dataclasses import asdict, dataclass, field
from pathlib import Path
from urllib.parse import unquote_plus
from xml.etree import ElementTree

from . import UsageError

FAILED, TIMEOUT, SKIPPED = 'failed', 'timeout', 'skipped'


@dataclass
class Problem:
    kind: str
    test: str
    message: str


@dataclass
class Result:
    passed: int = 0
    problems: list[Problem] = field(default_factory=list)
    finished: bool = False
    seconds: float = 0
    cpu_seconds: float = 0
    node_starts: int = 0
    # The directory with the output and the temporary files, if there are problems.
    evidence: str = ''
    # The fingerprint of the code that was tested.
    code: str = ''
    # Whether it ran with --long, so that its time is not the usual one.
    long: bool = False

    @property
    def succeeded(self) -> bool:
        return self.finished and not self.problems


def read_events(path: Path, until: float) -> list[Result]:
    """Reads what the Java runner's EventLog has written up to a time, with one result for each class that has begun."""
    results: list[Result] = []
    started = 0.0
    for line in path.read_text().split('\n')[:-1] if path.exists() else []:
        kind, millis, _, test, message = line.split('\t')
        seconds = int(millis) / 1000
        if seconds > until:
            break
        if kind == 'start':
            started = seconds
            results.append(Result(seconds=until - started))
        elif kind == 'end':
            results[-1].seconds = seconds - started
            results[-1].finished = True
        elif kind == 'passed':
            results[-1].passed += 1
        else:
            results[-1].problems.append(Problem(kind, unquote_plus(test), unquote_plus(message)))
    return results


def add_report(result: Result, path: Path) -> None:
    """Adds a report in JUnit's XML format."""
    for case in ElementTree.parse(path).getroot().iter('testcase'):
        problems = [
            Problem(
                SKIPPED if outcome.tag == 'skipped' else FAILED,
                f"{case.get('classname')}.{case.get('name')}",
                (outcome.text or '').strip() or outcome.get('message', ''),
            )
            for outcome in case
            if outcome.tag in ('failure', 'error', 'skipped')
        ]
        result.problems += problems[:1]
        result.passed += not problems


class Journal:
    """The results of a run, saved after each change."""

    def __init__(self, directory: Path, code: str, long: bool) -> None:
        self.directory = directory
        self.code = code
        self.long = long
        self.results: dict[str, Result] = {}
        # The first results of the units that ran a second time after a timeout.
        self.timeouts: dict[str, Result] = {}
        # The failures that a resumed run has replaced, after a change of the code.
        self.replaced: dict[str, Result] = {}
        # The seconds after which the deadline stopped a unit.
        self.stopped: dict[str, float] = {}

    def parts(self) -> dict[str, dict[str, Result]]:
        return {'results': self.results, 'timeouts': self.timeouts, 'replaced': self.replaced}

    def load(self) -> None:
        path = self.directory / 'results.json'
        try:
            stored = json.loads(path.read_text())
            for name, results in self.parts().items():
                for key, fields in stored[name].items():
                    fields['problems'] = [Problem(**each) for each in fields['problems']]
                    results[key] = Result(**fields)
        except (OSError, ValueError, KeyError, TypeError) as error:
            raise UsageError(f'{path} has no results of an earlier run ({error}); start a new run') from error

    def save(self) -> None:
        self.directory.mkdir(parents=True, exist_ok=True)
        temporary = self.directory / 'results.new'
        temporary.write_text(json.dumps(self.parts(), default=asdict))
        temporary.replace(self.directory / 'results.json')

    def add(self, key: str, result: Result) -> None:
        result.code, result.long = self.code, self.long
        if (earlier := self.results.get(key)) and earlier.problems and earlier.code != self.code:
            self.replaced[key] = earlier
        self.results[key] = result
        self.save()

    def retain(self, keys: set[str]) -> None:
        """Forgets the failures of tests that have been removed."""
        for key in set(self.results) - keys:
            if self.results[key].problems and self.results[key].code != self.code:
                self.replaced[key] = self.results.pop(key)

    def is_settled(self, key: str) -> bool:
        """Tests whether a resumed run skips a unit. A failure runs again only after the code has changed."""
        result = self.results.get(key)
        if result is None or result.succeeded and self.long and not result.long:
            return False
        return result.succeeded or bool(result.problems) and result.code == self.code
