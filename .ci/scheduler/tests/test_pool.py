import contextlib
import io
import tempfile
import unittest
from pathlib import Path

from scheduler.plan import Group
from scheduler.pool import Pool
from scheduler.results import FAILED, SKIPPED, TIMEOUT, Journal, Problem, Result
from scheduler.summary import print_summary
from scheduler.units import CORE

from .fixtures import recorded, unit

SECONDS = 100


class FakeJob:
    """Runs its units one after the other in simulated time."""

    def __init__(self, test, units):
        self.test, self.units, self.started = test, units, test.now
        self.overran = self.cancelled = False
        self.outcomes = [(test.outcomes.get(each.name) or [None]).pop(0) for each in units]
        self.seconds = test.durations.get(units[0].name, SECONDS)

    def is_running(self):
        return not self.cancelled and not self.overran and self.test.now < self.started + self.seconds * len(self.units)

    def cancel(self):
        self.cancelled = True

    def abort(self):
        self.overran, self.outcomes = True, [TIMEOUT]

    def collect(self):
        return {
            each: Result(
                1,
                [Problem(kind, 'test', 'message') for kind in (kinds or '').split()],
                not self.cancelled and not self.overran,
            )
            for each, kinds in zip(self.units, self.outcomes)
        }


class PoolTest(unittest.TestCase):
    def setUp(self):
        self.now, self.outcomes, self.durations, self.starts = 0, {}, {}, []
        self.journal = Journal(Path(self.enterContext(tempfile.TemporaryDirectory())), 'code', False)

    def run_pool(self, *groups, deadline=10_000, cutoff=99_999):
        def start(units):
            self.starts.append(('+'.join(each.name for each in units), len(pool.running)))
            return FakeJob(self, units)

        def pause(_):
            self.now += 1

        times = recorded([each for group in groups for each in group.units], SECONDS)
        pool = Pool(start, times, self.journal, 2, lambda *_: None, deadline, cutoff, now=lambda: self.now, pause=pause)
        pool.run(groups)
        with contextlib.redirect_stdout(io.StringIO()) as output:
            succeeded = print_summary(self.journal, groups, [], [])
        return succeeded, output.getvalue()

    def names(self):
        return ' '.join(name for name, _ in self.starts)

    def test_two_units_of_one_class_never_run_together(self):
        self.run_pool(Group('core', [unit('A', CORE)], True), Group('turn', [unit('A'), unit('B')]))
        self.assertEqual(self.names(), 'A B A')

    def test_what_does_not_fit_is_listed_and_is_no_failure(self):
        succeeded, output = self.run_pool(Group('turn', [unit(name) for name in 'ABCDEF']), deadline=250)
        self.assertTrue(succeeded)
        self.assertEqual(self.names(), 'A B C D')
        self.assertIn('Did not fit (turn, 2): E F', output)

    def test_the_deadline_stops_the_rotation_but_not_the_core(self):
        self.durations = {'Core': 500, 'A': 500}
        succeeded, output = self.run_pool(
            Group('core', [unit('Core', CORE)], True), Group('turn', [unit('A')]), deadline=200
        )
        self.assertTrue(succeeded)
        self.assertEqual(list(self.journal.results), ['Core:core'])
        self.assertIn('Did not fit (turn, 1): A', output)

    def test_a_failure_before_the_deadline_counts(self):
        self.durations, self.outcomes = {'A': 500}, {'A': [FAILED]}
        self.assertFalse(self.run_pool(Group('turn', [unit('A')]), deadline=200)[0])
        self.assertLess(self.now, 205)

    def test_a_timeout_runs_once_more_alone_and_is_listed(self):
        self.outcomes = {'A': [f'{TIMEOUT} {SKIPPED}']}
        succeeded, output = self.run_pool(Group('turn', [unit(name) for name in 'ABC']))
        self.assertTrue(succeeded)
        self.assertEqual(self.starts[-1], ('A', 0))
        self.assertIn('Timed out, and ran again alone: A', output)

    def test_a_repeat_takes_its_time_from_the_rotation(self):
        self.outcomes = {'A': [TIMEOUT]}
        self.assertTrue(self.run_pool(Group('turn', [unit(name) for name in 'ABCDEFGH']), deadline=350)[0])
        self.assertEqual(self.names(), 'A B C D A')

    def test_a_second_timeout_fails(self):
        self.outcomes = {'A': [TIMEOUT, TIMEOUT]}
        self.assertFalse(self.run_pool(Group('turn', [unit('A')]))[0])
        self.assertEqual(self.names(), 'A A')

    def test_more_than_two_timeouts_fail(self):
        self.outcomes = {name: [TIMEOUT] for name in 'ABC'}
        self.assertFalse(self.run_pool(Group('turn', [unit(name) for name in 'ABC']))[0])

    def test_assertions_seeds_and_safety_tests_never_run_again(self):
        self.outcomes = {'Asserts': [f'{TIMEOUT} {FAILED}'], 'Seed': [TIMEOUT], 'Safety': [TIMEOUT]}
        units = [unit('Asserts'), unit('Seed', tags=['slow']), unit('Safety', tags=['system', 'safety'])]
        self.assertFalse(self.run_pool(Group('turn', units))[0])
        self.assertEqual(self.names(), 'Asserts Seed Safety')

    def test_a_hang_is_stopped(self):
        self.durations = {'A': 99_999}
        self.assertFalse(self.run_pool(Group('core', [unit('A', tags=['slow'])], True))[0])
        self.assertLess(self.now, 1000)

    def test_a_core_that_does_not_end_fails_at_the_cutoff(self):
        core = Group('core', [unit(name, CORE) for name in 'ABCDEFGH'], True)
        self.assertFalse(self.run_pool(core, deadline=100, cutoff=150)[0])
        self.assertLess(self.now, 155)

    def test_a_failure_that_a_resumed_run_replaces_is_still_shown(self):
        self.outcomes = {'A': [FAILED], 'Removed': [FAILED]}
        self.run_pool(Group('turn', [unit('A'), unit('Removed')]))
        self.journal.code = 'changed'
        self.journal.retain({'A'})
        succeeded, output = self.run_pool(Group('turn', [unit('A')]))
        self.assertTrue(succeeded)
        self.assertRegex(output, '(?s)Failed before.*: Removed.*Failed before.*: A')

    def test_classes_that_share_a_cluster_share_a_jvm(self):
        shared = ['system', 'shares-cluster']
        self.run_pool(Group('turn', [unit('A', tags=shared), unit('B'), unit('C', tags=shared)]))
        self.assertEqual(self.names(), 'A+C B')

    def test_nothing_runs_beside_a_class_that_saturates_the_machine(self):
        self.run_pool(Group('turn', [unit('A'), unit('Busy', tags=['system', 'alone']), unit('B')]))
        self.assertEqual(self.starts, [('A', 0), ('Busy', 0), ('B', 0)])

    def test_a_resumed_run_repeats_a_failure_only_after_a_change(self):
        self.outcomes = {'B': [FAILED]}
        self.run_pool(Group('turn', [unit(name) for name in 'ABC']), deadline=150)
        for code, settled in ('code', [True, True, False]), ('changed', [True, False, False]):
            resumed = Journal(self.journal.directory, code, False)
            resumed.load()
            self.assertEqual([resumed.is_settled(name) for name in 'ABC'], settled)
