"""Reads the line-based files in .ci."""
from collections.abc import Iterator
from pathlib import Path

from . import UsageError


def rows(path: Path) -> Iterator[tuple[str, list[str]]]:
    """Yields the place and the words of each line that has any. A word that starts with # begins a comment."""
    try:
        text = path.read_text(encoding='utf-8-sig')
    except (OSError, UnicodeError) as error:
        raise UsageError(f'{path} cannot be read ({error}); restore it from Git') from error
    for number, line in enumerate(text.splitlines(), 1):
        words = line.split()
        end = next((index for index, word in enumerate(words) if word.startswith('#')), len(words))
        if end:
            yield f'{path}:{number}', words[:end]


def rotation_number(path: Path) -> int:
    words = [word for _, row in rows(path) for word in row]
    if len(words) != 1 or not words[0].isdecimal():
        raise UsageError(f'{path} must contain one number that is not negative')
    return int(words[0])
