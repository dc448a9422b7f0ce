import os
import tempfile
import unittest
from pathlib import Path

from scheduler.job import Job
from scheduler.pool import may_repeat
from scheduler.results import read_events
from scheduler.units import ROTATION, Unit


class JobTest(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        os.mkfifo(self.directory / 'fifo')

    def start(self, script):
        self.unit = Unit(
            'script', ROTATION, str(self.directory), '', frozenset({'system'}), command=('sh', '-c', script)
        )
        return Job([self.unit], self.directory / 'job', [])

    def test_a_detached_process_ends_with_its_job_and_success_leaves_nothing(self):
        job = self.start(
            'touch $TMPDIR/file; setsid -f sh -c "echo \\$\\$ >fifo; exec tail -f /dev/null"; cat fifo >pid'
        )
        self.assertTrue(job.collect()[self.unit].succeeded)
        self.assertFalse(Path('/proc', (self.directory / 'pid').read_text().strip()).exists())
        self.assertFalse(job.temporary.exists())

    def test_a_failure_keeps_its_files_and_output(self):
        result = self.start('echo kept >$TMPDIR/quorate.log; echo reason; exit 3').collect()[self.unit]
        self.assertEqual([(each.test, each.message) for each in result.problems], [('exit status 3', 'reason')])
        self.assertEqual(Path(result.evidence, 'files/quorate.log').read_text(), 'kept\n')

    def test_a_cancelled_job_has_no_result(self):
        job = self.start('echo >fifo; exec tail -f /dev/null')
        (self.directory / 'fifo').read_text()
        job.cancel()
        result = job.collect()[self.unit]
        self.assertEqual((result.finished, result.problems), (False, []))

    def test_a_crash_report_fails_a_job_that_has_passed(self):
        self.assertFalse(self.start('touch $TMPDIR/hs_err_1.log').collect()[self.unit].succeeded)

    def test_events_after_the_stop_do_not_count(self):
        events = self.directory / 'events'
        lines = ('start', 1), ('passed', 2), ('end', 3), ('start', 4), ('failed', 6), ('end', 7)
        events.write_text(''.join(f'{kind}\t{second}000\tSameClass\t\t\n' for kind, second in lines))
        outcomes = [(result.finished, len(result.problems)) for result in read_events(events, 5)]
        self.assertEqual(outcomes, [(True, 0), (False, 0)])
        self.assertEqual(len(read_events(events, 9)[1].problems), 1)

    def test_a_timeout_after_a_crash_is_not_repeated(self):
        for log, repeated in ('waiting', True), ('java.lang.AssertionError: two tokens', False):
            with self.subTest(log):
                self.setUp()
                job = self.start(f'echo "{log}" >$TMPDIR/quorate.log; echo >fifo; exec tail -f /dev/null')
                (self.directory / 'fifo').read_text()
                job.abort()
                self.assertEqual(may_repeat(self.unit, job.collect()[self.unit]), repeated)
