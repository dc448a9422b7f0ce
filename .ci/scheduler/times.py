"""Holds .ci/times: what each unit costs, and in which turn of the rotation it runs."""
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

from . import UsageError
from .files import rows
from .units import FAST, Unit

# The sum of the times in one turn. Two processors need 15 minutes for it, which a new machine has after the core.
TURN_SECONDS = 1800
# A longer unit of the rotation would not fit into that time.
MAX_UNIT_SECONDS = 840
TIMES_FILE = Path('.ci/times')
HEADER = '''\
# Written by ".ci/run --record". The scheduler orders the tests by these figures.
# turn  seconds  CPU seconds  node starts  unit
'''


@dataclass(frozen=True)
class Cost:
    seconds: int
    cpu_seconds: int
    node_starts: int

    @property
    def load(self) -> float:
        """The share of a processor that is reserved. A test that mostly waits gets half of one."""
        return 0.5 if self.cpu_seconds < 0.3 * self.seconds else 1


UNKNOWN = Cost(60, 60, 0)
UNKNOWN_FAST = Cost(1, 1, 0)


class Times:
    def __init__(self, costs: dict[str, Cost], turns: dict[str, int]) -> None:
        self.costs = costs
        self.turns = turns

    @staticmethod
    def read(path: Path) -> 'Times':
        times = Times({}, {})
        for place, words in rows(path):
            if not re.fullmatch(r'(-|[0-9]+)( [0-9]+){3} \S+', ' '.join(words)):
                raise UsageError(
                    f'{place}: expected TURN SECONDS CPU-SECONDS NODE-STARTS UNIT; correct or remove the line'
                )
            times.costs[words[4]] = Cost(*map(int, words[1:4]))
            if words[0] != '-':
                times.turns[words[4]] = int(words[0])
        return times

    def write(self, path: Path) -> None:
        keys = sorted(self.costs, key=lambda key: (self.turns.get(key, 0), key.partition(':')[2], key))
        path.write_text(
            HEADER
            + ''.join(
                f"{self.turns.get(key, '-'):>6} {cost.seconds:8} {cost.cpu_seconds:12} {cost.node_starts:12}  {key}\n"
                for key, cost in zip(keys, map(self.costs.__getitem__, keys))
            )
        )

    def cost(self, unit: Unit) -> Cost:
        return self.costs.get(unit.key, UNKNOWN_FAST if unit.tier == FAST else UNKNOWN)

    def seconds(self, units: Iterable[Unit]) -> int:
        return sum(self.cost(unit).seconds for unit in units)

    def cycle(self, number: int) -> list[int]:
        """Returns the turns, beginning with the one that a rotation number selects."""
        turns = sorted(set(self.turns.values()))
        start = number % len(turns) if turns else 0
        return turns[start:] + turns[:start]

    def too_long(self) -> list[str]:
        return sorted(key for key in self.turns if self.costs[key].seconds > MAX_UNIT_SECONDS)

    def updated(self, units: Iterable[Unit], measured: Mapping[str, Cost], prune: bool = True) -> 'Times':
        """Merges measurements, and can drop other units than these. A unit keeps its turn unless that overflows."""
        known = {**self.costs, **measured}
        kept = {unit.key for unit in units if unit.key in known and unit.tier != FAST}
        result = Times({key: known[key] for key in (kept if prune else kept | set(self.costs))}, {})
        used: dict[int, int] = {}

        def place(key: str, turn: int) -> bool:
            total = used.get(turn, 0) + known[key].seconds
            if turn in used and total > TURN_SECONDS:
                return False
            used[turn], result.turns[key] = total, turn
            return True

        keys = sorted((key for key in result.costs if ':' not in key), key=lambda key: (-known[key].seconds, key))
        homeless = [key for key in keys if key not in self.turns or not place(key, self.turns[key])]
        # By name, so that classes which share a cluster or mostly wait tend to share a turn.
        for key in sorted(homeless):
            turn = 1
            while not place(key, turn):
                turn += 1
        return result
