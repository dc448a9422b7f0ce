"""Builds the project and schedules its tests; see docs/contributing.md."""


class UsageError(Exception):
    """An argument or a file in .ci is invalid. The message names it and the remedy."""
