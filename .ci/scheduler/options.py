"""Parses the command line of .ci/run."""
import argparse
from collections.abc import Sequence

DESCRIPTION = '''\
Without arguments, runs CI: the README's test command with the linters, the tests in .ci/core, and then the rotation
until minute 60. It installs what is missing, so it needs Debian and root. A skipped test is a failure.
'''
EPILOG = '''\
examples:
  .ci/run --since HEAD               build and test the uncommitted changes
  .ci/run ha fence                   all tests of two subjects in .ci/subjects
  .ci/run FencingTest lint           one class, and the linters
  .ci/run --all --resume             continue an interrupted run
'''


def minutes(text: str) -> float:
    value = float(text)
    if not 0 < value < 1e6:
        raise ValueError(text)
    return value


def parse(arguments: Sequence[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        '.ci/run',
        description=DESCRIPTION,
        epilog=EPILOG,
        allow_abbrev=False,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add('names', nargs='*', metavar='NAME', help="run only this subject, CLASS or CLASS#METHOD, or 'lint' or 'core'")
    add('--since', metavar='COMMIT', help='build what has changed since COMMIT, without packages, and run its tests')
    add('--all', action='store_true', help='add the soak tests, and have no deadline')
    add('--resume', action='store_true', help='skip what the last run has finished')
    add('--minutes', type=minutes, metavar='N', help='the deadline (default: 60 for CI, 5 for --since, otherwise none)')
    add('--long', action='store_true', help='run simulations, fuzzers and loads at full length, which takes hours')
    add('--no-build', action='store_true', help='test what is already built')
    add('--list', action='store_true', help='print the planned tests in their order, without running them')
    add('--record', action='store_true', help='only write the times of the last runs to .ci/times')
    add(
        '-D',
        action='append',
        default=[],
        dest='properties',
        metavar='KEY=VALUE',
        help='a property for Maven and the tests',
    )
    options = parser.parse_intermixed_args(arguments)
    if options.since is not None and (options.names or options.all):
        parser.error('--since selects the tests itself; omit --all and the names')
    if options.all and options.minutes:
        parser.error('--all has no deadline; omit --minutes')
    if options.record and list(arguments) != ['--record']:
        parser.error('--record takes no other arguments; run the tests first')
    return options
