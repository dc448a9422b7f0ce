"""Decides the order of the units. The pool starts them in that order while time remains."""
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from .times import Times
from .units import CORE, FAST, ROTATION, Unit

# Idle processors and noise make a turn take longer than the sum of its times suggests.
TURN_RESERVE = 1.2


@dataclass(frozen=True)
class Group:
    """Units of equal priority."""

    title: str
    units: list[Unit]
    # Whether they run regardless of the deadline.
    required: bool = False


def longest_first(units: Iterable[Unit], times: Times) -> list[Unit]:
    return sorted(units, key=lambda unit: (-times.cost(unit).seconds, unit.key))


def shortest_first(units: Iterable[Unit], times: Times) -> list[Unit]:
    return sorted(units, key=lambda unit: (unit.tier != FAST, times.cost(unit).seconds, unit.key))


def core_and_rotation(
    units: Sequence[Unit], affected: Sequence[Sequence[Unit]], times: Times, number: int, processor_seconds: float
) -> list[Group]:
    """Puts new and changed tests before the selected turn, but only as many as leave time for all of that turn."""
    core = longest_first((unit for unit in units if unit.tier == CORE), times)
    rotation = [unit for unit in units if unit.tier == ROTATION]
    cycle = times.cycle(number)
    turns = {
        turn: longest_first((unit for unit in rotation if times.turns.get(unit.key) == turn), times) for turn in cycle
    }
    due = turns[cycle[0]] if cycle else []
    # A machine that is too slow for a whole turn omits another part of it in each cycle.
    shift = number // len(cycle) % 3 * len(due) // 3 if cycle else 0
    due = due[shift:] + due[:shift]

    new = [unit for unit in rotation if unit.key not in times.turns]
    # Among equally close tests, those whose turn comes soonest have gone longest without a run.
    changed = new + [unit for group in affected for turn in cycle for unit in turns[turn] if unit in group]
    budget = processor_seconds - times.seconds(core) - TURN_RESERVE * times.seconds(due)
    first = []
    for unit in changed:
        if unit in due:
            first.append(unit)
        elif times.cost(unit).seconds <= budget:
            first.append(unit)
            budget -= times.cost(unit).seconds

    groups = [Group('core', core, required=True), Group('changed', first)]
    groups += [Group(f'turn {turn}', due) for turn in cycle[:1]]
    groups += [Group('changed', changed)]
    groups += [Group(f'turn {turn}', turns[turn]) for turn in cycle[1:]]
    return without_repetitions(groups)


def without_repetitions(groups: Iterable[Group]) -> list[Group]:
    seen: set[Unit] = set()
    result = []
    for group in groups:
        if units := [unit for unit in group.units if unit not in seen]:
            seen.update(units)
            result.append(Group(group.title, units, group.required))
    return result
