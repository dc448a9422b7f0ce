from scheduler.times import Cost, Times
from scheduler.units import ROTATION, Unit


def unit(name, tier=ROTATION, tags=('system',), module='integration-tests'):
    return Unit(name, tier, module, f'{module}/src/test/java/{name}.java', frozenset(tags), name, ('test',))


def recorded(units, seconds):
    return Times({}, {}).updated(units, {each.key: Cost(seconds, seconds, 0) for each in units})
