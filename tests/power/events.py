"""The ways in which nodes lose their power. Each event begins under load, and ends with a whole cluster without load.

It returns whether all nodes have been without power at the same time, or so soon after each other that records without
fsync may be lost."""
import random
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

from cluster import Cluster, port
from load import Load
from outcome import COUNTS, within

ON_ONE_NODE = ['all_at_once', 'all_at_once', 'aimed', 'aimed', 'aimed', 'aimed', 'during_the_start', 'after_a_kill',
               'during_a_stop', 'after_a_stop', 'after_a_restart', 'during_postponed_rolls', 'after_a_flood',
               'during_the_replay']
ON_SEVERAL_NODES = ['all_at_once', 'all_at_once', 'aimed', 'staggered', 'staggered', 'one', 'one_after_another',
                    'one_while_the_others_crash', 'during_the_start', 'during_a_stop', 'during_postponed_rolls',
                    'after_a_flood', 'during_the_replay']
ALL = sorted({*ON_ONE_NODE, *ON_SEVERAL_NODES, 'after_a_minute'})
FILES_IN_CHANGE = [r'log\.swap'] * 3 + [r'log\.cleaned', r'\.rolled', 'resume-point', r'log\.deleted', '-delete',
                                        r'\.snapshot', r'\.checkpoint', 'brief', 'moldau-key', 'moldau-key']


class Events:
    def __init__(self, cluster: Cluster, load: Load, dice: random.Random) -> None:
        self.cluster, self.load, self.dice = cluster, load, dice

    def pass_time(self, seconds: float) -> None:
        """Meanwhile, some of what the nodes have written reaches their disks."""
        deadline = time.monotonic() + seconds
        while (left := deadline - time.monotonic()) > 0:
            time.sleep(min(left, self.dice.random() / 2))
            if self.dice.random() < 0.5:
                self.dice.choice(self.cluster.disks[self._any_node()]).write_back(self.dice)

    def _any_node(self) -> int:
        return self.dice.choice(self.cluster.nodes)

    def _shuffled_nodes(self) -> list[int]:
        return self.dice.sample(self.cluster.nodes, len(self.cluster.nodes))

    def _bring_back(self, *nodes: int) -> None:
        self.cluster.start(*nodes)
        self.cluster.await_whole()

    def all_at_once(self) -> bool:
        self.cluster.cut()
        self.load.halt()
        self._bring_back()
        return True

    def after_a_minute(self) -> bool:
        """With the default intervals, only so long a life has flushes and checkpoints in the background."""
        self.pass_time(60 + self.dice.random() * 15)
        return self.all_at_once()

    def aimed(self) -> bool:
        """The cut comes in the middle of a change of files, often just after the file system has committed it."""
        node = self._any_node()
        roots = [Path(each) for each in self.cluster.directories(node)]
        pattern = self.dice.choice(FILES_IN_CHANGE + ['-future', '-delete'] * 3 * (len(roots) > 1))
        directories = roots + [each for root in roots for each in root.iterdir() if each.is_dir()]
        COUNTS['cuts in a change of files'] += self._freeze(node, 'change', pattern, directories)
        return self.all_at_once()

    def _freeze(self, node: int, target: str, pattern: str, directories: list[Path]) -> bool:
        """Returns whether the node was frozen at its target."""
        aim = [sys.executable, '-S', Path(__file__).with_name('aim.py'), str(self.cluster.processes[node].pid)]
        is_hit = subprocess.call([*aim, target, pattern, *directories]) == 0
        for each in self.cluster.disks[node]:
            if self.dice.random() < 0.7:
                each.commit_journal()
        return is_hit

    def after_a_flood(self) -> bool:
        """The nodes write enough to free journal files and use them again. The cut may come in the middle of that."""
        self.load.flood(self.dice.randint(20 << 20, 100 << 20))
        return self.all_at_once()

    def during_the_replay(self) -> bool:
        """The second cut comes while a node writes its journal back, or while it deletes the journal afterwards."""
        self.cluster.cut()
        self.load.halt()
        self.cluster.start()
        node = self._any_node()
        if files := self.cluster.journal_files(node):
            target = self.dice.choice(['open', 'open', 'change'])
            COUNTS['cuts in a replay'] += self._freeze(node, target, 'moldau-journal', [files[0].parent])
        return self.all_at_once()

    def during_postponed_rolls(self) -> bool:
        """Only a node that could roll faster than its pace postpones rolls. One that has just started is too slow for
        that under the whole load, so the crowd goes on alone."""
        self.load.halt()
        COUNTS['cuts in postponed rolls'] += any(self.load.postpone_rolls() for _ in range(8))
        time.sleep(self.dice.random() ** 2 / 4)
        return self.all_at_once()

    def during_the_start(self) -> bool:
        self.cluster.cut()
        self.load.halt()
        self.cluster.start()
        within(60, lambda: socket.create_connection(('127.0.0.1', port(1) + 1)).close() or True)
        time.sleep(self.dice.random() * 0.8)
        return self.all_at_once()

    def after_a_kill(self) -> bool:
        self.cluster.kill()
        self._bring_back()
        self.pass_time(self.dice.random())
        return self.all_at_once()

    def during_a_stop(self) -> bool:
        self.cluster.signal(signal.SIGTERM)
        time.sleep(self.dice.random() ** 2 / 2)
        return self.all_at_once()

    def after_a_stop(self) -> bool:
        """A single node has flushed everything by then. Of several, some may have been killed without a quorum."""
        self.cluster.stop()
        return self.all_at_once() and len(self.cluster.nodes) > 1

    def after_a_restart(self) -> bool:
        self.cluster.stop()
        self._bring_back()
        self.pass_time(self.dice.random())
        return self.all_at_once()

    def one(self) -> bool:
        return self._in_turn([self._any_node()])

    def one_after_another(self) -> bool:
        return self._in_turn(self._shuffled_nodes())

    def _in_turn(self, nodes: list[int]) -> bool:
        for node in nodes:
            self.cluster.cut(node)
            self.pass_time(self.dice.random() * 2)
            self._bring_back(node)
            self.pass_time(self.dice.random() / 2)
        self.load.halt()
        return len(self.cluster.nodes) == 1

    def one_while_the_others_crash(self) -> bool:
        self.cluster.signal(signal.SIGSTOP)
        self.cluster.cut(self._any_node())
        self.cluster.kill()
        self.load.halt()
        self._bring_back()
        return len(self.cluster.nodes) == 1

    def staggered(self) -> bool:
        for node in self._shuffled_nodes():
            self.cluster.cut(node)
            self.pass_time(self.dice.random() * 1.5)
        self.load.halt()
        for node in self._shuffled_nodes():
            time.sleep(self.dice.random() * 3)
            self.cluster.start(node)
        self.cluster.await_whole()
        return True
