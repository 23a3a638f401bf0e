"""The clients of the load. Each takes steps on a thread of its own, and remembers what it was told."""
import contextlib
import random
import time

from client import Client, TopicPartition
from cluster import Cluster
from ledger import NUMBERS, Ledger, Sent, Transaction
from outcome import COUNTS, NotYet, Refused, Wrong
from wire import batch


class Writer:
    """An idempotent producer of one partition. It repeats what a cut has left without a response."""

    def __init__(self, client: Client, ledger: Ledger) -> None:
        self.ledger = ledger
        self._start_anew(client)

    def _start_anew(self, client: Client) -> None:
        self.producer, self.sequence = client.init_producer(), 0
        self.pending: Sent | None = None
        self.history: list[Sent] = []

    def next_batch(self, dice: random.Random) -> Sent:
        self.pending = self.pending or Sent(self.ledger, dice, self.producer, self.sequence)
        return self.pending

    def step(self, client: Client, dice: random.Random) -> None:
        self.acknowledged(client.send(self.ledger.partition, self.next_batch(dice).data))

    def acknowledged(self, offset: int) -> None:
        sent = self.pending
        sent.acknowledged(offset)
        self.history = self.history[-3000:] + [sent]
        self.sequence += len(sent.rows)
        self.pending = None

    def check(self, client: Client, is_strict: bool, start: int) -> None:
        """The broker must recognize the last batches that it has, and expect the next one."""
        if self.history and self.history[-1].is_lost or self.pending and self.pending.is_lost:
            if self.pending:
                self.ledger.sent.pop(self.pending.number, None)
            self.history, self.pending = [each for each in self.history if each.offset is not None], None
            self.sequence = self.history[-1].sequence + len(self.history[-1].rows) if self.history else 0
        if not is_strict and (not self.history or self.history[-1].offset < start):
            self._start_anew(client)
        for each in self.history[-3:]:
            # A follower whose log ends before its leader's start begins there, and never sees the deleted batches.
            if each.offset < start and len(client.cluster.nodes) > 1:
                continue
            each.acknowledged(client.send(self.ledger.partition, each.data))


class Crowd:
    """Writes to all partitions of a topic in one request, about once a second."""

    def __init__(self, topic: str, writers: list[Writer]) -> None:
        self.topic, self.writers = topic, writers

    def offer(self, client: Client, dice: random.Random) -> None:
        batches = {index: each.next_batch(dice).data for index, each in enumerate(self.writers)}
        for node in client.cluster.nodes:
            with contextlib.suppress(OSError):
                client.offer(node, self.topic, batches)

    def step(self, client: Client, dice: random.Random) -> None:
        self.offer(client, dice)
        # Each writer learns its offset from the response to a retry.
        for each in self.writers:
            each.step(client, dice)
        time.sleep(1)


class Swarm:
    """Writes small batches to several of many partitions in each request, which is what a node's journal is for."""
    PARTITIONS_AT_ONCE = 8

    def __init__(self, topic: str, writers: list[Writer]) -> None:
        self.topic, self.writers = topic, writers

    def step(self, client: Client, dice: random.Random) -> None:
        chosen = dice.sample(range(len(self.writers)), self.PARTITIONS_AT_ONCE)
        batches = {index: self.writers[index].next_batch(dice).data for index in chosen}
        for node in client.cluster.nodes:
            with contextlib.suppress(OSError):
                for index, offset in client.offer(node, self.topic, batches).items():
                    self.writers[index].acknowledged(offset)
                    del batches[index]
            if not batches:
                return
        # These have failed, and a single write tells an outage from a refusal.
        for index in batches:
            self.writers[index].step(client, dice)


class Transactor:
    """Writes to several partitions, and commits an offset. After a cut it either goes on, or starts anew."""
    OFFSET, END = 'offset', 'end'

    def __init__(self, client: Client, name: str, ledgers: list[Ledger], source: TopicPartition | None,
                 batches: range = range(5)) -> None:
        """Without a `source` for its offsets, it uses the protocol of KIP-890 instead."""
        self.name, self.ledgers, self.source, self.batches = name, ledgers, source, batches
        self.transactions: list[Transaction] = []
        self.offset = -1
        self.restart(client)

    def restart(self, client: Client) -> None:
        self.producer = client.init_producer(self.name)
        self.sequences: dict[Ledger, int] = {}
        self.steps: list[Ledger | str] = []
        self.pending: Sent | None = None
        for each in self.transactions:
            if each.state in ('running', 'ending'):
                each.state = 'doubtful' if each.state == 'ending' and each.commits else 'abort'

    def step(self, client: Client, dice: random.Random) -> None:
        if not self.steps:
            self._begin(dice)
        transaction, todo = self.transactions[-1], self.steps[0]
        if todo == self.OFFSET:
            client.commit_in_transaction(self.producer, self.name, self.source, transaction.number)
        elif todo == self.END:
            self._end(client, transaction)
        else:
            self._write(client, dice, todo, transaction)
        self.steps.pop(0)

    def _begin(self, dice: random.Random) -> None:
        self.transactions.append(Transaction(dice.random() < 0.6))
        self.steps = [self.ledgers[0], *dice.choices(self.ledgers, k=dice.choice(self.batches))]
        if self.source:
            self.steps.insert(dice.choice([0, len(self.steps)]), self.OFFSET)
        self.steps.append(self.END)

    def _write(self, client: Client, dice: random.Random, ledger: Ledger, transaction: Transaction) -> None:
        if self.source:
            client.add_partition(self.producer, ledger.partition)
        sent = self.pending or Sent(ledger, dice, self.producer, self.sequences.get(ledger, 0), transaction)
        self.pending = sent
        sent.acknowledged(client.send(ledger.partition, sent.data, self.name, joins=not self.source))
        self.sequences[ledger], self.pending = sent.sequence + len(sent.rows), None

    def _end(self, client: Client, transaction: Transaction) -> None:
        transaction.state = 'ending'
        self.producer = client.end_transaction(self.producer, transaction.commits, bumps_epoch=not self.source)
        transaction.state = 'commit' if transaction.commits else 'abort'
        COUNTS['transactions'] += 1
        if not self.source:
            self.sequences = {}

    def check(self, client: Client) -> None:
        """Each transaction has one outcome in all partitions and in the group's offset."""
        for each in self.transactions:
            if len(set(each.seen.values())) > 1 and each.state != 'free':
                raise NotYet(f'the batches of a transaction of {self.name} are {each.seen}')
        expected = max([self.offset] + [each.number for each in self.transactions if each.outcome() == 'commit'])
        if self.source and (found := client.committed(self.name, self.source)) != expected:
            raise NotYet(f'the offset of {self.name} is {found} instead of {expected}')

    def accept(self, client: Client) -> None:
        for each in self.transactions:
            if each.state == 'doubtful':
                each.state = each.outcome()
        self.transactions = [each for each in self.transactions if each.state in ('running', 'ending')]
        if self.source:
            self.offset = client.committed(self.name, self.source)

    def recover(self, client: Client) -> None:
        """After a loss, starts anew until the coordinator's epoch is ahead of those in the partitions."""
        for each in self.transactions:
            each.state = 'free'
        self.restart(client)
        epochs = [each.epoch for ledger in self.ledgers for each in client.producers(ledger.partition)
                  if each.id == self.producer.id]
        while max(epochs, default=-1) >= self.producer.epoch:
            self.restart(client)


class Committer:
    """Commits rising offsets of a group."""
    GROUP = 'committer'

    def __init__(self, partition: TopicPartition) -> None:
        self.partition = partition
        self.tried = self.acknowledged = self.on_disk = -1

    def step(self, client: Client, _: random.Random) -> None:
        self.tried += 1
        client.commit(self.GROUP, self.partition, self.tried)
        self.acknowledged = self.tried
        COUNTS['offset commits'] += 1

    def check(self, client: Client, is_strict: bool, is_on_disk: bool) -> None:
        found = client.committed(self.GROUP, self.partition)
        if not (self.acknowledged if is_strict else self.on_disk) <= found <= self.tried:
            raise Wrong(f'the group has offset {found}, and {self.acknowledged} was acknowledged')
        self.acknowledged = found
        if is_on_disk:
            self.on_disk = found


class Trimmer:
    """Deletes records that have been checked."""

    def __init__(self, ledgers: list[Ledger]) -> None:
        self.ledgers = ledgers

    def step(self, client: Client, dice: random.Random) -> None:
        time.sleep(0.1)
        ledger = dice.choice(self.ledgers)
        if ledger.settled_end > ledger.asked_start:
            ledger.asked_start = dice.choice([ledger.settled_end, dice.randint(ledger.asked_start, ledger.settled_end)])
            ledger.confirmed_start = client.delete_records(ledger.partition, ledger.asked_start)
            COUNTS['deletions of records'] += 1


class Churner:
    """Creates and deletes topics of a few names. Each must have the records of its own life only."""
    PREFIX = 'brief'

    def __init__(self, replicas: int, settings: dict[str, object]) -> None:
        self.replicas, self.settings = replicas, settings
        self.values: dict[str, bytes] = {}
        self.acknowledged: dict[str, int] = {}
        self.doubtful: set[str] = set()

    def step(self, client: Client, dice: random.Random) -> None:
        time.sleep(0.15)
        name = self.PREFIX + str(dice.randrange(3))
        if name in self.doubtful or client.is_halted():
            return
        self.doubtful.add(name)
        with contextlib.suppress(OSError, Refused):
            if name not in self.values:
                self._create(client, name)
            elif not client.delete_topic(name):
                del self.values[name]
                self.doubtful.discard(name)
                COUNTS['topics deleted'] += 1

    def _create(self, client: Client, name: str) -> None:
        self.values[name], self.acknowledged[name] = b'%d' % next(NUMBERS), 0
        if client.create_topic(name, 2, self.replicas, self.settings):
            return
        self.doubtful.discard(name)
        client.leaders.clear()
        # A broker that has not heard of the deletion yet would take the records for the earlier topic.
        time.sleep(0.3 if self.replicas > 1 else 0)
        for _ in range(3):
            client.send(TopicPartition(name, 1), batch([(None, self.values[name])]))
            self.acknowledged[name] += 1

    def check(self, client: Client, is_strict: bool) -> None:
        there = {topic for topic, _ in Cluster.partitions(client.connection()) if topic.startswith(self.PREFIX)}
        if there - self.doubtful != set(self.values) - self.doubtful:
            raise NotYet(f'there are the topics {sorted(there)} instead of {sorted(self.values)}')
        for name in there:
            values = [value for each in client.read(TopicPartition(name, 1), 0) for _, value in each.rows()]
            if set(values) - {self.values[name]} or is_strict and len(values) < self.acknowledged[name]:
                raise NotYet(f'{name} has {values}, and not {self.acknowledged[name]} times {self.values[name]!r}')
            self.acknowledged[name] = len(values)
        self.values = {name: value for name, value in self.values.items() if name in there}
        self.doubtful = set()


class HastyWriter:
    """Writes with acks=1, so that leaders have records which are not committed. Nothing is expected of them."""

    def __init__(self, topic: str, partitions: int) -> None:
        self.topic, self.partitions = topic, partitions

    def step(self, client: Client, dice: random.Random) -> None:
        client.send(TopicPartition(self.topic, dice.randrange(self.partitions)), batch([(None, b'x' * 900)]), acks=1)


class Mover:
    """Moves replicas between the disks of a node."""

    def __init__(self, cluster: Cluster, partitions: list[TopicPartition]) -> None:
        self.cluster, self.partitions = cluster, partitions

    def step(self, client: Client, dice: random.Random) -> None:
        time.sleep(0.25)
        node = dice.choice(self.cluster.nodes)
        with contextlib.suppress(OSError):
            error = client.move(node, dice.choice(self.partitions), dice.choice(self.cluster.directories(node)))
            COUNTS['moves between disks'] += not error
