"""How a trial fails, what it counts, and how it waits."""
import collections
import time
from collections.abc import Callable

COUNTS: collections.Counter[str] = collections.Counter()


class Wrong(Exception):
    """The product has broken a promise."""


class NotYet(Wrong):
    """As Wrong, unless it passes within a few seconds."""


class Missing(NotYet):
    """A log lacks acknowledged batches at its end."""


class Untried(Exception):
    """The trial could not be set up."""


class Refused(Exception):
    """A broker has answered with an error code that no retry has ended."""


def within(seconds: float, holds: Callable[[], object]) -> bool:
    """Returns whether the condition comes true in time. Nodes that refuse or cannot be reached count as false."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            if holds():
                return True
        except (OSError, Refused):
            pass
        if time.monotonic() > deadline:
            return False
        time.sleep(0.15)


def need(seconds: float, holds: Callable[[], object], what: str) -> None:
    if not within(seconds, holds):
        raise Untried(f'waited in vain for {what}')
