"""Prints the outcome of a run."""
import textwrap
from collections.abc import Sequence
from pathlib import Path

from . import evidence
from .plan import Group
from .results import SKIPPED, Journal, Result

# The machine that ran CI may be gone when somebody reads this, so the ends of the first logs are printed too.
MAX_LOGS, LOG_LINES = 9, 40


def print_problems(key: str, result: Result) -> None:
    for problem in result.problems:
        print(f'\n{problem.kind}: {key}: {problem.test}\n{textwrap.indent(problem.message.rstrip(), "    ")}')
    if result.evidence:
        print(f'Output, homes and logs: {result.evidence}')


def print_logs(results: Sequence[Result]) -> None:
    directories = dict.fromkeys(Path(result.evidence) for result in results if result.evidence)
    logs = [path for directory in directories for path in evidence.logs(directory) if path.name == 'quorate.log']
    for path in logs[:MAX_LOGS]:
        print(f'\n---- {path}\n{evidence.tail(path, LOG_LINES)}')


def print_summary(journal: Journal, groups: Sequence[Group], remarks: Sequence[str], errors: Sequence[str]) -> bool:
    """Returns whether the run has succeeded. The last line has the totals."""
    results = journal.results
    print_logs([result for result in results.values() if result.problems])
    print('\n==== Summary')
    for group in groups:
        if missing := [unit.key for unit in group.units if unit.key not in results]:
            print(
                textwrap.fill(
                    f"Did not fit ({group.title}, {len(missing)}): {' '.join(missing)}",
                    160,
                    subsequent_indent='    ',
                    break_long_words=False,
                )
            )
    for key, seconds in journal.stopped.items():
        print(f'Stopped at the deadline after {seconds:.0f} s: {key}')
    for key, result in journal.replaced.items():
        print(f'\nFailed before the code was changed; make sure that the change has fixed it: {key}')
        print_problems(key, result)
    for key, result in journal.timeouts.items():
        print(f'\nTimed out, and ran again alone: {key}')
        print_problems(key, result)
    for key, result in results.items():
        print_problems(key, result)
    if earlier := sum(result.code != journal.code for result in results.values()):
        print(f'{earlier} of the {len(results)} results are from before the last change of the code.')
    if any(unit.key not in results for group in groups if group.required for unit in group.units):
        errors = [*errors, 'The run was stopped before the tests that must always run had ended.']
    print('', *remarks, *errors, sep='\n')
    kinds = [problem.kind for result in results.values() for problem in result.problems]
    skipped = kinds.count(SKIPPED)
    passed = sum(result.passed for result in results.values())
    print(f'{passed} passed, {len(kinds) - skipped + len(errors)} failed, {skipped} skipped')
    return not kinds and not errors
