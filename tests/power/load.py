"""A mixed load on all that a power cut can harm, and its check afterwards."""
import random
import threading
import time
from pathlib import Path
from typing import Protocol

from client import Client, Halted, TopicPartition
from cluster import Cluster, port
from jobs import Queue
from ledger import USUAL_SIZES, Audit, Ledger
from outcome import COUNTS, Missing, NotYet, Wrong
from workers import Churner, Committer, Crowd, HastyWriter, Mover, Swarm, Transactor, Trimmer, Writer

OFFSETS, TRANSACTIONS = TopicPartition('__consumer_offsets', 0), TopicPartition('__transaction_state', 0)
# These partitions get their records at the same moment, so more segments come due than a node rolls at once.
# Only rolls with a segment.ms of a second or more are paced.
CROWD = 64
SWARM = 48
# A node puts less than 128 KiB for a partition into its journal, and flushes the segment for more.
TINY_SIZES, FLOOD_SIZES, MIXED_SIZES = (10, 60), (12_000,), USUAL_SIZES * 25 + (140_000,)
SETTLING_SECONDS = 60
LOCAL_RETENTION_MS = 500


class Worker(Protocol):
    def step(self, client: Client, dice: random.Random) -> None: ...


class Load:
    def __init__(self, cluster: Cluster, dice: random.Random, durability: str) -> None:
        self.cluster, self.dice, self.client = cluster, dice, Client(cluster)
        self.replicas = min(3, len(cluster.nodes))
        self.is_running, self.is_lossy = False, durability == 'replicated'
        self.threads: list[threading.Thread] = []
        self.failures: list[Exception] = []
        of_topics: dict[str, object] = {'moldau.durability': 'fsync'} if durability == 'topics' else {}
        self._create_topics(of_topics)
        self._create_workers(of_topics)
        self._warm_up()

    def _create_topics(self, durability: dict[str, object]) -> None:
        small = {'segment.bytes': 1 << 20}
        compacted = {'cleanup.policy': 'compact', 'segment.ms': 400, 'min.cleanable.dirty.ratio': 0.01,
                     'delete.retention.ms': 1500 if self.replicas == 1 else 15_000}
        tiered = {'remote.storage.enable': 'true', 'local.retention.ms': LOCAL_RETENTION_MS, 'segment.ms': 300}
        for name, partitions, settings in [
            ('plain', 1, small), ('rolling', 1, {'segment.ms': 250}), ('paid', 2, {**small, 'segment.ms': 2500}),
            ('large', 1, {}), ('expiring', 1, {'segment.ms': 150, 'retention.bytes': 200_000}), ('table', 2, compacted),
            ('tiered', 1, tiered), ('jobs', 1, small), ('crowd', CROWD, {'segment.ms': 1000}),
            ('hasty', 3, {**small, 'retention.bytes': 1 << 20}), ('swarm', SWARM, {}),
            ('flood', 1, {'segment.bytes': 16 << 20, 'file.delete.delay.ms': 0}),
        ]:
            if error := self.client.create_topic(name, partitions, self.replicas, {**durability, **settings}):
                raise Wrong(f'the topic {name} was not created: error {error}')

    def _create_workers(self, durability: dict[str, object]) -> None:
        client = self.client
        plain, rolling, tiered = (Ledger(each, 0) for each in ('plain', 'rolling', 'tiered'))
        large, flood = Ledger('large', 0, sizes=MIXED_SIZES), Ledger('flood', 0, sizes=FLOOD_SIZES)
        self.swarm = [Ledger('swarm', each, sizes=TINY_SIZES) for each in range(SWARM)]
        paid, table = [Ledger('paid', each) for each in (0, 1)], [Ledger('table', each, True) for each in (0, 1)]
        expiring, crowd = Ledger('expiring', 0, expires=True), [Ledger('crowd', each) for each in range(CROWD)]
        self.tiered, self.crowd = tiered, crowd
        self.replicated = [plain, rolling, large, *paid, *table, *self.swarm[:4]]
        self.ledgers = [*self.replicated, tiered, expiring, flood, *self.swarm[4:], *crowd]
        alone = [Writer(client, each) for each in (plain, plain, rolling, expiring, table[0], paid[1], large, tiered)]
        crowded, swarming = [Writer(client, each) for each in crowd], [Writer(client, each) for each in self.swarm]
        self.crowd_writer, self.flood_writer = Crowd('crowd', crowded), Writer(client, flood)
        self.writers = [*alone, *crowded, *swarming, self.flood_writer]
        self.transactors = [
            Transactor(client, 'old', [*paid, rolling] + [table[1]] * (not self.is_lossy), TopicPartition('hasty', 0)),
            Transactor(client, 'new', [paid[1], paid[0], large, tiered], None),
            Transactor(client, 'slow', [paid[0], large, rolling], plain.partition, range(20, 120)),
        ]
        self.committer, self.churner = Committer(plain.partition), Churner(self.replicas, durability)
        self.queue = Queue(client, TopicPartition('jobs', 0))
        self.workers: list[Worker] = [
            *alone, self.crowd_writer, *self.transactors, self.committer, self.churner, self.queue,
            HastyWriter('hasty', 3), Trimmer([plain, rolling, large, tiered, flood, *paid]), Trimmer(crowd),
            Swarm('swarm', swarming), Trimmer(self.swarm),
        ]
        if len(self.cluster.directories(1)) > 1:
            self.workers.append(Mover(self.cluster, [each.partition for each in self.replicated]
                                      + [OFFSETS, TRANSACTIONS]))

    def _warm_up(self) -> None:
        """The internal topics come to exist."""
        for each in self.transactors:
            each.step(self.client, self.dice)
            each.step(self.client, self.dice)
        self.committer.step(self.client, self.dice)
        self.queue.step(self.client, self.dice)
        self.check(is_strict=True, is_on_disk=False)

    def start(self) -> None:
        self.is_running = True
        self.threads = [threading.Thread(target=self._work, args=(each, random.Random(self.dice.random())), daemon=True)
                        for each in self.workers]
        for each in self.threads:
            each.start()

    def _work(self, worker: Worker, dice: random.Random) -> None:
        client = Client(self.cluster, lambda: not self.is_running, patience=10 ** 6)
        try:
            while self.is_running:
                worker.step(client, dice)
                time.sleep(dice.random() * 0.024 * len(self.cluster.nodes))
        except Halted:
            pass
        except Exception as failure:
            failure.add_note(f'in the {type(worker).__name__} {getattr(worker, "name", "")}')
            self.failures.append(failure)

    def halt(self) -> None:
        self.is_running = False
        for each in self.threads:
            each.join()

    def flood(self, size_bytes: int) -> None:
        """Writes so much in batches that go through the journal, beside the other load."""
        while size_bytes > 0:
            size_bytes -= len(self.flood_writer.next_batch(self.dice).data)
            self.flood_writer.step(self.client, self.dice)

    def postpone_rolls(self) -> bool:
        """Lets the crowd's segments come due, and writes to them. Returns whether a roll is still postponed then."""
        self.crowd_writer.step(self.client, self.dice)
        actives = {each: self._active_segment(each) for each in self.crowd}
        due = [each for each in self.crowd if actives[each].stat().st_size]
        self.crowd_writer.offer(self.client, self.dice)
        return any(self._active_segment(each) == actives[each] for each in due)

    def _segments(self, ledger: Ledger) -> dict[int, Path]:
        """The files of the first node, by their base offsets."""
        return {int(each.stem): each for disk in self.cluster.disks[1]
                for each in disk.path.glob(f'data/{ledger.partition}/*.log')}

    def _active_segment(self, ledger: Ledger) -> Path:
        return max(self._segments(ledger).items())[1]

    def check(self, is_strict: bool, is_on_disk: bool) -> None:
        """If all `is_on_disk`, what the logs have now has survived a power cut on every replica."""
        if self.failures:
            raise self.failures[0]
        client = self.client
        client.leaders.clear()
        self._restart_clients(is_strict)
        audits = self._settled_audits(is_strict)
        self.committer.check(client, is_strict, is_on_disk)
        for each in self.transactors:
            each.accept(client)
        for each in audits.values():
            each.accept(is_on_disk)
        for each in self.writers:
            each.check(client, is_strict, audits[each.ledger].start)
        self._count_situations(audits)

    def loss(self) -> Missing | None:
        """Returns how the audit of the swarm fails, if it still does after the logs have had time to open."""
        time.sleep(2)
        try:
            for each in self.swarm:
                Audit(each, self.client, True, self.dice)
        except Missing as loss:
            return loss
        return None

    def _restart_clients(self, is_strict: bool) -> None:
        for each in self.transactors:
            if not is_strict:
                each.recover(self.client)
            elif self.dice.random() < 0.4:
                each.restart(self.client)
        if not is_strict:
            self.queue.forget()
            self._end_hanging_transactions()

    def _settled_audits(self, is_strict: bool) -> dict[Ledger, Audit]:
        """Markers and followers may take a moment."""
        deadline = time.monotonic() + SETTLING_SECONDS
        while True:
            try:
                self.queue.check(self.client)
                return self._audits(is_strict)
            except NotYet:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.3)

    def _audits(self, is_strict: bool) -> dict[Ledger, Audit]:
        audits = {each: Audit(each, self.client, is_strict, self.dice) for each in self.ledgers}
        for ledger, audit in audits.items():
            if ledger.is_compacted:
                audit.check_table()
        for each in self.transactors if is_strict else []:
            each.check(self.client)
        self.churner.check(self.client, is_strict)
        replicas = Cluster.partitions(self.client.connection())
        for each in self.replicated if self.replicas > 1 else []:
            for node in replicas[each.partition].assigned:
                audits[each].check_replica(node)
        return audits

    def _count_situations(self, audits: dict[Ledger, Audit]) -> None:
        """The summary shows by these that the checks have met the tier and paced rolls."""
        local_start = min(self._segments(self.tiered), default=0)
        COUNTS['batches read from the tier'] += sum(each.last < local_start for each in audits[self.tiered].log)
        for ledger in self.crowd:
            bases = self._segments(ledger)
            COUNTS['batches read from overdue segments'] += sum(each.base not in bases for each in audits[ledger].log)

    def _end_hanging_transactions(self) -> None:
        """Every producer has started anew, so what stays open hangs. `moldau doctor` must name all of that."""
        def open_transactions() -> list:
            partitions = {ledger.partition for each in self.transactors for ledger in each.ledgers} | {OFFSETS}
            return [(partition, each) for partition in partitions for each in self.client.producers(partition)
                    if each.transaction_start >= 0]

        if not open_transactions():
            return
        _, said = self.cluster.workspace.run('moldau', 'doctor', '-b', f'127.0.0.1:{port(1)}', '--timeout', 30)
        for partition, each in open_transactions():
            command = f'--topic {partition.topic} --partition {partition.index} --start-offset {each.transaction_start}'
            if command + '\n' not in said:
                raise Wrong(f'doctor does not name the hanging transaction of {each} in {partition}:\n{said}')
            self.client.abort_hanging(partition, each)
            COUNTS['hanging transactions named by doctor'] += 1
