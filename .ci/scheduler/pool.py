"""Runs the planned units side by side until the deadline, and repeats those that only timed out."""
import math
import time
from collections.abc import Callable, Sequence
from typing import Protocol

from .plan import Group
from .results import FAILED, TIMEOUT, Journal, Result
from .times import Times
from .units import SOAK, Unit

MAX_REPEATS = 2
# A unit is considered to hang after this multiple of its recorded time, but not before the minimum. The minimum allows
# for the first use of a container root or a release, which is built then.
HANG_FACTOR, HANG_MIN_SECONDS, HANG_UNKNOWN_SECONDS = 4, 600, 1800
# A unit starts only if this multiple of its recorded time remains.
FIT_FACTOR = 1.1


class Running(Protocol):
    units: Sequence[Unit]
    started: float
    overran: bool
    cancelled: bool

    def is_running(self) -> bool:
        ...

    def cancel(self) -> None:
        ...

    def abort(self) -> None:
        ...

    def collect(self) -> dict[Unit, Result]:
        ...


def may_repeat(unit: Unit, result: Result) -> bool:
    """An assertion, a crash or a seed never gets a second chance, and neither does a wait that could hide one."""
    kinds = {problem.kind for problem in result.problems}
    return TIMEOUT in kinds and FAILED not in kinds and 'system' in unit.tags and 'safety' not in unit.tags


class Pool:
    def __init__(
        self,
        start: Callable[[Sequence[Unit]], Running],
        times: Times,
        journal: Journal,
        processors: int,
        report: Callable[[Unit, Result], None],
        deadline: float = math.inf,
        cutoff: float = math.inf,
        unlimited: bool = False,
        now: Callable[[], float] = time.time,
        pause: Callable[[float], None] = time.sleep,
    ) -> None:
        self.start, self.times, self.journal, self.processors = start, times, journal, processors
        self.report, self.deadline, self.unlimited, self.now, self.pause = report, deadline, unlimited, now, pause
        # When even the required units are stopped.
        self.cutoff = cutoff
        self.queue: list[tuple[Unit, Group]] = []
        self.running: dict[Running, Group] = {}
        self.repeats: list[Unit] = []

    def run(self, groups: Sequence[Group]) -> None:
        self.queue = [(unit, group) for group in groups for unit in group.units]
        try:
            self.drain()
            for unit in list(self.repeats):
                self.repeat(unit)
        finally:
            self.queue = []
            for job in self.running:
                job.cancel()
            for job in list(self.running):
                self.finish(job)

    def drain(self) -> None:
        while self.admit() or self.running:
            for job, group in list(self.running.items()):
                if not job.is_running():
                    self.finish(job)
                elif job.cancelled or job.overran:
                    continue
                elif self.now() > min(job.started + self.hang_seconds(job.units), self.cutoff):
                    job.abort()
                elif self.remaining() < 0 and not group.required:
                    job.cancel()
            self.pause(0.2)

    def remaining(self) -> float:
        """Returns the seconds until the deadline, less the time for the pending repeats."""
        return self.deadline - self.now() - FIT_FACTOR * self.times.seconds(self.repeats)

    def hang_seconds(self, units: Sequence[Unit]) -> float:
        if self.unlimited:
            return math.inf
        known = all(unit.key in self.times.costs for unit in units)
        if not known and any(unit.tier == SOAK for unit in units):
            return math.inf
        return max(HANG_FACTOR * self.times.seconds(units), HANG_MIN_SECONDS if known else HANG_UNKNOWN_SECONDS)

    def load(self, unit: Unit) -> float:
        return self.processors if 'alone' in unit.tags else self.times.cost(unit).load

    def admit(self) -> bool:
        """Starts the first unit that fits, with those of its group that can share the JVM, if a processor is free."""
        if sum(max(map(self.load, job.units)) for job in self.running) + 1 > self.processors:
            return False
        if self.now() > self.cutoff:
            return False
        # The units of one class would bind the same addresses.
        busy = {unit.name for job in self.running for unit in job.units}
        batch: list[tuple[Unit, Group]] = []
        for unit, group in (entry for entry in self.queue if entry[0].name not in busy):
            if batch and (group is not batch[0][1] or unit.batch != batch[0][0].batch):
                continue
            if (
                group.required
                or FIT_FACTOR * self.times.seconds([unit, *(each for each, _ in batch)]) <= self.remaining()
            ):
                batch.append((unit, group))
        if batch and self.running and 'alone' in batch[0][0].tags:
            return False
        if batch:
            units = [unit for unit, _ in batch]
            self.queue = [entry for entry in self.queue if entry[0] not in units]
            self.running[self.start(units)] = batch[0][1]
        return bool(batch)

    def finish(self, job: Running) -> None:
        group = self.running.pop(job)
        results = job.collect()
        for unit, result in results.items():
            if result.finished or result.problems:
                self.journal.add(unit.key, result)
                self.report(unit, result)
            else:
                self.journal.stopped[unit.key] = result.seconds
            if (
                may_repeat(unit, result)
                and unit.key not in self.journal.timeouts
                and len(self.journal.timeouts) + len(self.repeats) < MAX_REPEATS
                and FIT_FACTOR * self.times.cost(unit).seconds <= self.remaining()
            ):
                self.repeats.append(unit)
        if not job.cancelled:  # the JVM may have died before it reached these
            self.queue[:0] = [(unit, group) for unit in job.units if unit not in results]

    def repeat(self, unit: Unit) -> None:
        """Runs a unit alone. Its first result stands unless the second run has one."""
        self.repeats.remove(unit)
        self.journal.timeouts[unit.key] = self.journal.results[unit.key]
        self.journal.save()
        self.queue = []
        self.running[self.start([unit])] = Group('repeat', [unit])
        self.drain()
