"""Puts real nodes under load, cuts their power, starts them again, and checks all that they have acknowledged."""
import argparse
import random
import signal
import subprocess
import sys
import time
import traceback
from pathlib import Path

import events
from cluster import Cluster
from load import Load
from new_node import cut_a_new_node
from outcome import COUNTS, Refused, Untried, Wrong
from workspace import Workspace

# Logs are rolled, cleaned, uploaded and deleted all the time, so that the cuts meet that work.
BUSY = {
    'log.cleaner.backoff.ms': 200, 'log.retention.check.interval.ms': 300, 'log.initial.task.delay.ms': 200,
    'offsets.topic.segment.bytes': 1 << 20, 'transaction.state.log.segment.bytes': 1 << 20,
    'remote.log.manager.task.interval.ms': 300,
    'group.share.min.record.lock.duration.ms': 3000, 'group.share.record.lock.duration.ms': 3000,
    'group.share.delivery.count.limit': 10, 'group.share.assignment.interval.ms': 0,
    'group.share.initialize.retry.interval.ms': 1000,
}


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser('tests/power/run', description=__doc__)
    parser.add_argument('--cuts', type=int, default=10, help='stop after the event that reaches so many (default: 10)')
    parser.add_argument('--file-system', choices=['ext4', 'xfs', 'btrfs'], default='ext4')
    parser.add_argument('--nodes', type=int, choices=[1, 3], default=1)
    parser.add_argument('--disks', type=int, choices=[1, 2], default=1, help='of each node; replicas move between two')
    parser.add_argument('--durability', choices=['default', 'replicated', 'topics'], default='default',
                        help='moldau.durability is not set, or the nodes have replicated, or the topics override'
                             ' that with fsync')
    parser.add_argument('--intervals', choices=['short', 'default'], default='short',
                        help='of flushes, checkpoints and snapshots in the background (default: short)')
    parser.add_argument('--events', nargs='+', choices=events.ALL, help='only these')
    parser.add_argument('--new-node', action='store_true', help='instead, cut the power of a new secure node once')
    parser.add_argument('--without-journal', action='store_true',
                        help="instead, cut the power once, delete the nodes' journals, and expect a loss")
    parser.add_argument('--seed', type=int, default=random.randrange(10 ** 6),
                        help='repeats the choice of events, but not the timing')
    parser.add_argument('--keep', type=Path, metavar='DIRECTORY', help="for the nodes' logs and disks after a failure")
    return parser.parse_args()


def node_settings(options: argparse.Namespace, dice: random.Random) -> dict[str, object]:
    settings = BUSY if options.durability == 'default' else BUSY | {'moldau.durability': 'replicated'}
    if options.intervals == 'default':
        return settings
    return settings | {
        'log.flush.offset.checkpoint.interval.ms': dice.choice([300, 1000, 1000, 3000]), 'log.roll.ms': 5000,
        'log.segment.delete.delay.ms': dice.choice([0, 1500]), 'metadata.log.segment.ms': 5000,
        'metadata.log.max.record.bytes.between.snapshots': 8000, 'metadata.max.retention.bytes': 20_000,
    }


def prepare(workspace: Workspace, options: argparse.Namespace) -> events.Events:
    dice = random.Random(options.seed)
    cluster = Cluster(workspace, options.nodes, options.disks, node_settings(options, dice))
    cluster.start()
    cluster.await_whole()
    return events.Events(cluster, Load(cluster, dice, options.durability), dice)


def cut_without_journal(happenings: events.Events) -> None:
    """Shows that the other cuts depend on the replay: without it, their audit must fail."""
    cluster, load = happenings.cluster, happenings.load
    load.start()
    happenings.pass_time(2)
    cluster.cut()
    load.halt()
    if not cluster.journal_files():
        raise Wrong('the cut has left no journal')
    for each in cluster.journal_files():
        each.unlink()
    cluster.start()
    cluster.await_whole()
    if not (loss := load.loss()):
        raise Wrong('nothing is lost without the journal, so the load does not depend on it')
    print(f'lost as expected: {loss}')
    COUNTS['losses without the journal'] += 1


def cut_under_load(happenings: events.Events, options: argparse.Namespace) -> None:
    cluster, load, dice, began = happenings.cluster, happenings.load, happenings.dice, time.monotonic()
    choice = options.events or (events.ON_ONE_NODE if options.nodes == 1 else events.ON_SEVERAL_NODES)
    due = ['after_a_minute'] if options.intervals == 'default' and not options.events else []
    while COUNTS['power cuts'] < options.cuts:
        due = due or dice.sample(choice, len(choice))
        event = due.pop()
        print(f'{time.monotonic() - began:5.0f} s  {event}')
        load.start()
        happenings.pass_time(0.5 + dice.random() * 2.5)
        is_everywhere = getattr(happenings, event)()
        load.check(is_strict=options.durability != 'replicated' or not is_everywhere, is_on_disk=options.nodes == 1)
        cluster.expect_no_alarm()


def main() -> int:
    options = arguments()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
    workspace, status = Workspace(options.file_system), 1
    print(f'seed {options.seed}')
    try:
        if options.new_node:
            cut_a_new_node(workspace)
        elif options.without_journal:
            cut_without_journal(prepare(workspace, options))
        else:
            cut_under_load(prepare(workspace, options), options)
        status = 0
    except Untried as why:
        print(f'could not be tried: {why}')
        status = 2
    except (Wrong, Refused):
        traceback.print_exc()
    finally:
        workspace.close(options.keep if status else None)
    counts = ', '.join(f'{count} {what}' for what, count in sorted(COUNTS.items()) if count)
    print(f'{"FAILED" if status else "held"} on {options.file_system} with seed {options.seed}: {counts}')
    return status


if __name__ == '__main__':
    sys.exit(main())
