import tempfile
import unittest
from pathlib import Path

from scheduler import UsageError
from scheduler.files import rotation_number
from scheduler.plan import core_and_rotation
from scheduler.subjects import Subjects
from scheduler.times import MAX_UNIT_SECONDS, TURN_SECONDS, Cost, Times
from scheduler.units import CONSOLE_TESTS, CORE, FAST, ROTATION, SOAK, Core, Method, divide

from .fixtures import recorded, unit

UNITS = [unit(f'T{number:02}') for number in range(30)]
PER_TURN = 6
TIMES = recorded(UNITS, TURN_SECONDS // PER_TURN)


def order(groups):
    return [each for group in groups for each in group.units]


class RotationTest(unittest.TestCase):
    def test_every_unit_gets_its_turn_even_if_everything_has_changed(self):
        seconds = 2 * TURN_SECONDS
        reached = set()
        for number in range(7, 7 + len(UNITS) // PER_TURN):
            planned = order(core_and_rotation(UNITS, [UNITS[::-1]], TIMES, number, seconds))
            self.assertCountEqual(planned, UNITS)
            reached.update(planned[: 2 * PER_TURN])
        self.assertEqual(reached, set(UNITS))

    def test_the_turn_fits_after_the_changed_units(self):
        groups = core_and_rotation(UNITS, [UNITS[PER_TURN:]], TIMES, 0, 2 * TURN_SECONDS)
        self.assertEqual([group.title for group in groups[:3]], ['changed', 'turn 1', 'changed'])
        self.assertLessEqual(TIMES.seconds(order(groups[:2])), 2 * TURN_SECONDS)

    def test_core_and_new_units_come_first_and_only_the_core_is_required(self):
        core, new = unit('Promise', CORE), unit('New')
        groups = core_and_rotation([*UNITS, new, core], [[UNITS[-1]]], TIMES, 1, 9999)
        self.assertEqual(order(groups)[:4], [core, new, UNITS[-1], UNITS[PER_TURN]])
        self.assertEqual([group.title for group in groups if group.required], ['core'])

    def test_new_units_do_not_displace_the_turn(self):
        new = [unit(f'New{number}') for number in range(100)]
        self.assertEqual(order(core_and_rotation(new + UNITS, [], TIMES, 0, TURN_SECONDS))[:PER_TURN], UNITS[:PER_TURN])

    def test_a_slow_machine_reaches_all_of_a_turn_within_three_cycles(self):
        reached = {each for number in (0, 5, 10) for each in order(core_and_rotation(UNITS, [], TIMES, number, 0))[:2]}
        self.assertEqual(reached, set(UNITS[:PER_TURN]))

    def test_a_new_unit_lengthens_the_cycle_and_moves_no_other(self):
        new = unit('A')
        times = TIMES.updated([*UNITS, new], {new.key: Cost(10, 10, 0)})
        self.assertEqual(times.turns, {**TIMES.turns, new.key: 6})

    def test_only_a_unit_of_the_rotation_can_be_too_long(self):
        units = [unit('Long'), unit('Fits'), unit('Kernel', SOAK)]
        measured = {each.key: Cost(MAX_UNIT_SECONDS + (each.name != 'Fits'), 1, 0) for each in units}
        self.assertEqual(TIMES.updated(units, measured).too_long(), ['Long'])

    def test_a_name_selects_all_shards_of_the_browser_tests_or_one(self):
        def named(name):
            return [each.name for each in CONSOLE_TESTS if each.is_named(name)]

        self.assertEqual(named('console.browser'), ['console.browser-1', 'console.browser-2', 'console.browser-3'])
        self.assertEqual(named('console.browser-2'), ['console.browser-2'])

    def test_a_turn_that_overflows_passes_units_on(self):
        times = TIMES.updated(UNITS[:PER_TURN], {UNITS[3].key: Cost(TURN_SECONDS, 1, 0)})
        self.assertEqual(sorted(times.turns.values()), [1, 2, 2, 2, 2, 2])
        self.assertEqual(len(times.costs), PER_TURN)


def method(class_name, name, *tags, ordered=False):
    return Method('m', 'org.quorate.' + class_name, name, ordered, frozenset(tags))


class UnitsTest(unittest.TestCase):
    def test_each_method_has_one_tier(self):
        methods = [
            method('a.T', 'fast'),
            method('a.T', 'promise', 'system'),
            method('a.T', 'other', 'system'),
            method('a.T', 'seed', 'slow', 'regression'),
            method('a.T', 'kernel', 'system', 'soak'),
        ]
        tiers = {each.tier: each.methods for each in divide(methods, Core(1, {'T#promise': ''}))}
        self.assertEqual(tiers, {FAST: ('fast',), CORE: ('promise', 'seed'), ROTATION: ('other',), SOAK: ('kernel',)})

    def test_the_rotation_runs_all_steps_of_an_ordered_class(self):
        methods = [method('a.T', name, 'system', ordered=True) for name in ('first', 'second')]
        tiers = {each.tier: each.methods for each in divide(methods, Core(1, {'T#first': ''}))}
        self.assertEqual(tiers, {CORE: ('first',), ROTATION: ('first', 'second')})

    def test_a_core_line_must_name_one_class_that_needs_it(self):
        methods = [method('a.T', 'x', 'system'), method('b.T', 'x', 'system'), method('a.Fast', 'x')]
        for selector, message in ('T#renamed', 'no test'), ('T', 'ambiguous'), ('Fast', 'fast or soak'):
            with self.assertRaisesRegex(UsageError, f'core:3: .*{message}'):
                Core(1, {selector: 'core:3'}).check(methods)


class FilesTest(unittest.TestCase):
    def file(self, text):
        path = Path(self.enterContext(tempfile.TemporaryDirectory()), 'file')
        path.write_bytes(text.encode())
        return path

    def test_ordinary_variations_read_like_a_clean_file(self):
        core = Core.read(self.file('\ufeffmax-node-starts\t7 # why\r\n\r\n  T#method  # promise\r\n'))
        self.assertEqual((core.max_node_starts, list(core.selectors)), (7, ['T#method']))

    def test_errors_name_the_place(self):
        for read, text, message in (
            (Core.read, 'max-node-starts 1\nT x', 'file:2'),
            (Core.read, 'T', 'max-node'),
            (Times.read, '1 x 1 1 T', 'file:1'),
            (rotation_number, '-1', 'one number'),
        ):
            with self.assertRaisesRegex(UsageError, message):
                read(self.file(text))

    def test_times_survive_their_file(self):
        times, path = recorded([unit('A'), unit('B', CORE)], 5), self.file('')
        times.write(path)
        self.assertEqual(vars(Times.read(path)), vars(times))

    def test_changes_select_tests_by_closeness(self):
        subjects = Subjects(self.file('ha bundles/ha/ Failover\nring bundles/ring/ Ring'))
        own, other = unit('OwnTest', module='bundles/ha/manager'), unit('OtherTest', module='bundles/ring/totem')
        failover, ring = unit('FailoverTest'), unit('RingTest')
        changed = ['bundles/ha/manager/src/main/java/Manager.java', ring.source, 'bundles/ring/totem/README.md']
        self.assertEqual(subjects.affected([own, other, failover, ring], changed), [[ring], [own], [failover]])
        with self.assertRaisesRegex(UsageError, 'LostTest.java belongs to no subject'):
            subjects.check([unit('LostTest').source])
