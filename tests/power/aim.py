"""aim.py PID change|open PATTERN DIRECTORY...: freezes a process soon after it changes or opens a file of that name.

A change is a creation, a rename or a deletion. If none comes, it freezes the process all the same, and ends with 1. It
is a process of its own, because the threads of the load would delay it."""
import ctypes
import os
import random
import re
import select
import signal
import sys
import time
from typing import NamedTuple


class Target(NamedTuple):
    inotify_mask: int
    patience_seconds: float
    delay_seconds_max: float


TARGETS = {'change': Target(0x3c0, 4, 0.005), 'open': Target(0x20, 30, 0.4)}


def comes(target: Target, pattern: re.Pattern[bytes], directories: list[str]) -> bool:
    libc = ctypes.CDLL(None)
    changes = libc.inotify_init()
    for each in directories:
        libc.inotify_add_watch(changes, each.encode(), target.inotify_mask)
    deadline = time.monotonic() + target.patience_seconds
    while time.monotonic() < deadline and select.select([changes], [], [], max(0, deadline - time.monotonic()))[0]:
        if pattern.search(os.read(changes, 1 << 16)):
            return True
    return False


if __name__ == '__main__':
    chosen = TARGETS[sys.argv[2]]
    is_hit = comes(chosen, re.compile(sys.argv[3].encode()), sys.argv[4:])
    if sys.argv[2] == 'open' or random.random() < 0.5:
        time.sleep(random.random() ** 3 * chosen.delay_seconds_max)
    os.kill(int(sys.argv[1]), signal.SIGSTOP)
    sys.exit(not is_hit)
