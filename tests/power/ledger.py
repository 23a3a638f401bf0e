"""What was sent to a partition and acknowledged, and the check of its log against that.

A check is strict if nothing that was acknowledged may be missing. Otherwise the log may have lost its end, but nothing
that an earlier check has seen after a power cut."""
import itertools
import random
from collections.abc import Sequence
from typing import NoReturn

from client import EARLIEST, OFFSET_OUT_OF_RANGE, Client, Producer, TopicPartition
from outcome import COUNTS, Missing, NotYet, Refused, Wrong
from wire import Batch, Row, batch

NUMBERS = itertools.count(1)
# The checksum and all that it covers.
CHECKED_FROM = 17
USUAL_SIZES = (10, 100, 700, 2500)


class Transaction:
    def __init__(self, commits: bool) -> None:
        self.number, self.commits = next(NUMBERS), commits
        # It is 'doubtful' if its commit has had no response, and 'free' if a power cut without fsync has met it.
        self.state = 'running'
        # The outcome that the logs show, by the number of each batch.
        self.seen: dict[int, str] = {}

    def allows(self, outcome: str) -> bool:
        return outcome in {
            'running': ['open'], 'ending': ['open', 'commit' if self.commits else 'abort'],
            'doubtful': ['commit', 'abort'], 'commit': ['commit'], 'abort': ['abort'],
            'free': ['open', 'commit', 'abort'],
        }[self.state]

    def outcome(self) -> str:
        return self.state if self.state in ('commit', 'abort') else next(iter(self.seen.values()), 'open')


class Sent:
    """A batch whose values begin with its number."""

    def __init__(self, ledger: 'Ledger', dice: random.Random, producer: Producer, sequence: int,
                 transaction: Transaction | None = None) -> None:
        self.number, self.sequence, self.transaction = next(NUMBERS), sequence, transaction
        self.rows = [self._row(index, ledger, dice) for index in range(dice.randint(1, 8))]
        self.data = batch(self.rows, (producer.id, producer.epoch, sequence), transaction is not None)
        self.offset: int | None = None
        self.is_acknowledged = self.has_survived_a_cut = self.is_lost = False
        ledger.sent[self.number] = self

    def _row(self, index: int, ledger: 'Ledger', dice: random.Random) -> Row:
        value = b'%d:%d:' % (self.number, index) + b'v' * dice.choice(ledger.sizes)
        if not ledger.is_compacted:
            return None, value
        return b'k%d' % dice.randrange(150), None if index and dice.random() < 0.2 else value

    def acknowledged(self, offset: int) -> None:
        if self.offset not in (None, offset):
            raise Wrong(f'batch {self.number} was stored at {self.offset}, and its retry got {offset}')
        self.offset, self.is_acknowledged = offset, True
        COUNTS['batches'] += 1


def table_of(log: list[Batch]) -> dict[bytes, bytes]:
    """What a read_committed consumer makes of a compacted log."""
    latest = {key: value for each in log if not each.is_control and not each.is_dropped for key, value in each.rows()}
    return {key: value for key, value in latest.items() if value}


class Ledger:
    def __init__(self, topic: str, index: int, is_compacted: bool = False, expires: bool = False,
                 sizes: Sequence[int] = USUAL_SIZES) -> None:
        """Each record's value gets one of the `sizes`."""
        self.sizes = sizes
        self.partition, self.is_compacted, self.expires = TopicPartition(topic, index), is_compacted, expires
        self.sent: dict[int, Sent] = {}
        # DeleteRecords was asked for, and has confirmed, these starts.
        self.asked_start = self.confirmed_start = 0
        # No later check depends on the batches before this offset.
        self.settled_end = 0
        # For a compacted log, the keys and values before that offset.
        self.table: dict[bytes, bytes | None] = {}

    def fail(self, words: str, kind: type[Wrong] = Wrong) -> NoReturn:
        raise kind(f'{self.partition}: {words}')


class Audit:
    """One reading of a partition. Its constructor raises Wrong if that contradicts the ledger."""

    def __init__(self, ledger: Ledger, client: Client, is_strict: bool, dice: random.Random) -> None:
        self.ledger, self.client, self.partition = ledger, client, ledger.partition
        self.start, self.log, self.end = self._read()
        self._check_offsets()
        self.first_open = self._find_outcomes()
        self.found = self._identify()
        self.lost = self._check_losses(is_strict)
        self.table: dict[bytes, bytes | None] = {}
        self.stable = client.offset(self.partition, is_committed=True)
        if not ledger.is_compacted:
            self._check_transactions(is_strict)
            self._check_committed_reads(dice)
            self._check_searches(dice)

    def _read(self) -> tuple[int, list[Batch], int]:
        while True:
            start = self.client.offset(self.partition, EARLIEST)
            try:
                return start, self.client.read(self.partition, start), self.client.offset(self.partition)
            except Refused as refusal:
                if refusal.args[0] != OFFSET_OUT_OF_RANGE or not self.ledger.expires:
                    raise

    def _check_offsets(self) -> None:
        ledger = self.ledger
        if self.end != (self.log[-1].last + 1 if self.log else self.start):
            ledger.fail('its end has moved', NotYet)
        if self.start < ledger.confirmed_start:
            ledger.fail(f'it starts at {self.start}, although a deletion up to {ledger.confirmed_start} was confirmed')
        if self.start > ledger.asked_start and not ledger.expires:
            ledger.fail(f'it starts at {self.start}, and only {ledger.asked_start} records were to be deleted')
        expected = self.start
        for each in self.log:
            if not each.is_intact:
                ledger.fail(f'the checksum at {each.base} is wrong')
            if each.base < expected and expected > self.start or each.base > expected and not ledger.is_compacted:
                ledger.fail(f'offset {each.base} comes instead of {expected}')
            expected = each.last + 1

    def _find_outcomes(self) -> int:
        """Returns the first offset of a transaction without a marker, or the end."""
        unfinished: dict[int, list[Batch]] = {}
        for each in self.log:
            if each.is_control:
                for ended in unfinished.pop(each.producer_id, []):
                    ended.outcome = 'commit' if each.commits else 'abort'
            elif each.is_transactional:
                unfinished.setdefault(each.producer_id, []).append(each)
        return min((each[0].base for each in unfinished.values()), default=self.end)

    def _identify(self) -> dict[int, Batch]:
        ledger, found = self.ledger, {}
        for each in self.log:
            value = None if each.is_control else next((value for _, value in each.rows() if value), None)
            if value is None:
                continue
            number = int(value.split(b':')[0])
            if number in found:
                ledger.fail(f'batch {number} is at {found[number].base} and at {each.base}')
            found[number] = each
            sent = ledger.sent.get(number)
            if sent is None and ledger.is_compacted and each.base < ledger.settled_end:
                continue
            if sent is None or not ledger.is_compacted and each.data[CHECKED_FROM:] != sent.data[CHECKED_FROM:]:
                ledger.fail(f'batch {number} at {each.base} is unknown or has changed')
            if sent.offset not in (None, each.base):
                ledger.fail(f'batch {number} is at {each.base}, and was at {sent.offset}')
            sent.offset = each.base
        return found

    def _check_losses(self, is_strict: bool) -> list[Sent]:
        last = max((each.base for each in self.log if not each.is_control and each.count), default=-1)
        lost = [each for each in self.ledger.sent.values()
                if each.offset is not None and each.offset + len(each.rows) > self.start
                and each.number not in self.found and not (self.ledger.is_compacted and each.offset < self.end)]
        for each in lost:
            if is_strict and each.is_acknowledged or each.has_survived_a_cut or each.offset < last:
                self.ledger.fail(f'{len(lost)} batches are missing, such as {each.number} at offset {each.offset}, and'
                                 f' the log has {self.start} to {self.end}', Wrong if each.offset < last else Missing)
        return lost

    def _check_transactions(self, is_strict: bool) -> None:
        for number, each in self.found.items():
            transaction = self.ledger.sent[number].transaction
            if transaction is None:
                continue
            if is_strict and not transaction.allows(each.outcome):
                self.ledger.fail(f'the batch at {each.base} is {each.outcome}, and its transaction is'
                                 f' {transaction.state}', NotYet if each.outcome == 'open' else Wrong)
            transaction.seen[number] = each.outcome
        if max(self.stable, self.start) != max(self.first_open, self.start):
            self.ledger.fail(f'the stable offset is {self.stable}, and the markers say {self.first_open}', NotYet)

    def _check_committed_reads(self, dice: random.Random) -> None:
        """The indexes of aborted transactions must agree with the markers, wherever a consumer begins."""
        if self.stable <= self.start or not any(each.is_transactional for each in self.log):
            return
        read = self.client.read(self.partition, self.start, True)
        for _ in range(6):
            read += self.client.read(self.partition, dice.randrange(self.start, self.stable), True, 20_000, fetches=2)
        outcomes = {each.base: each.outcome for each in self.log if not each.is_control}
        for each in read:
            if each.base in outcomes and each.is_dropped != (outcomes[each.base] == 'abort'):
                self.ledger.fail(f'a consumer {"drops" if each.is_dropped else "gets"} the batch at {each.base}, and'
                                 f' its marker says {outcomes[each.base]}')

    def _check_searches(self, dice: random.Random) -> None:
        """The indexes of offsets and times must lead to the right batches."""
        if self.ledger.expires:
            return
        for each in dice.sample(self.log, min(8, len(self.log))) + self.log[-2:]:
            fetched = self.client.fetch(self.partition, each.last, size=1).batches[0]
            if fetched.base != each.base:
                self.ledger.fail(f'a fetch at {each.last} returns the batch at {fetched.base}')
            by_time = max(self.start, self.client.offset(self.partition, each.time))
            first = max(self.start, next(other.base for other in self.log if other.time >= each.time))
            if by_time != first:
                self.ledger.fail(f'a search for the time of {each.base} returns {by_time} instead of {first}')

    def check_table(self) -> None:
        """For a compacted log. It comes after the other audits, which show the outcomes of the transactions."""
        stored = sorted((each for each in self.ledger.sent.values() if each.offset is not None),
                        key=lambda each: each.offset)
        self.table = dict(self.ledger.table)
        for each in stored:
            outcome = each.transaction.outcome() if each.transaction else 'commit'
            if each.offset >= self.stable and each.transaction and outcome != 'open':
                self.ledger.fail(f'the transaction at {each.offset} has ended elsewhere', NotYet)
            if each.offset < min(self.stable, self.end) and outcome == 'commit':
                self.table.update(each.rows)
        read = table_of(self.client.read(self.partition, self.start, True))
        if odd := [key for key in {*self.table, *read} if self.table.get(key) != read.get(key)]:
            self.ledger.fail(f'the values of {len(odd)} keys are wrong, such as that of {odd[0]!r}', NotYet)

    def check_replica(self, node: int) -> None:
        # A follower may have made a deletion that was never confirmed. Without fsync, the log may now end before that.
        start = min(max(self.start, self.ledger.asked_start), self.end)
        try:
            copy = self.client.read(self.partition, start, True, node=node)
        except Refused as refusal:
            self.ledger.fail(f'node {node} refuses a fetch: {refusal!r}', NotYet)
        if self.ledger.is_compacted:
            is_same = table_of(copy) == {key: value for key, value in self.table.items() if value}
        else:
            is_same = [(each.data, each.is_dropped) for each in copy] == [
                (each.data, each.outcome == 'abort') for each in self.log
                if start <= each.last and each.base < self.first_open and start < self.first_open]
        if not is_same:
            self.ledger.fail(f'the replica on node {node} differs from the leader', NotYet)

    def accept(self, is_on_disk: bool) -> None:
        """Makes what was read the ground of later audits. If it `is_on_disk`, it has just survived a power cut."""
        ledger = self.ledger
        for each in self.lost:
            COUNTS['acknowledged batches lost without fsync'] += each.is_acknowledged
            del ledger.sent[each.number]
            each.offset, each.is_acknowledged, each.is_lost = None, False, True
        for each in [each for each in ledger.sent.values() if each.offset is not None]:
            each.has_survived_a_cut |= is_on_disk
            is_in_table = ledger.is_compacted and each.has_survived_a_cut and each.offset < self.stable
            if is_in_table or each.offset + len(each.rows) <= self.start:
                del ledger.sent[each.number]
        if not ledger.is_compacted:
            ledger.settled_end = self.first_open
        elif is_on_disk:
            ledger.table, ledger.settled_end = self.table, self.stable
