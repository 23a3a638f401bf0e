package moldau.streams.engine.dsl;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.streams.KeyValue;
import moldau.streams.engine.store.Times;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.ValueJoinerWithKey;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.WindowStore;
import moldau.streams.state.WindowStoreIterator;

/// One side of a stream-stream join. It matches each record against the stored records of the other side.
///
/// @param isOuter whether this side's unmatched records produce a result
/// @param otherStore the records of the other side
/// @param unmatchedStore the records of both sides that have no match yet; null if the join buffers none
record StreamJoinSide<K, VThis, VOther, VOut>(
        boolean isLeft, boolean isOuter, JoinWindows windows,
        ValueJoinerWithKey<? super K, ? super VThis, ? super VOther, ? extends VOut> joiner,
        StoreBuilder<?> otherStore, StoreBuilder<?> unmatchedStore, JoinTime.Shared times)
        implements ProcessorSupplier<K, VThis, K, VOut> {
    private long beforeMs() {
        return isLeft ? windows.beforeMs : windows.afterMs;
    }

    private long afterMs() {
        return isLeft ? windows.afterMs : windows.beforeMs;
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return unmatchedStore == null ? Set.of(otherStore) : new LinkedHashSet<>(List.of(otherStore, unmatchedStore));
    }

    @Override
    public Processor<K, VThis, K, VOut> get() {
        return new Joining();
    }

    private final class Joining implements Processor<K, VThis, K, VOut> {
        private ProcessorContext<K, VOut> next;
        private NodeContext task;
        private JoinTime time;
        private long intervalMs;
        private WindowStore<K, VOther> others;
        private KeyValueStore<Unmatched.Key<K>, List<Unmatched.Value<?>>> unmatched;

        @Override
        public void init(ProcessorContext<K, VOut> context) {
            next = context;
            task = (NodeContext) context;
            time = times.of(context.taskId());
            intervalMs = EmitInterval.OUTER_JOINS.ms(context.appConfigs());
            others = context.getStateStore(otherStore.name());
            unmatched = unmatchedStore == null ? null : context.getStateStore(unmatchedStore.name());
            if (unmatched != null) task.defersResults();
        }

        @Override
        public void process(Record<K, VThis> record) {
            long timestamp = record.timestamp();
            time.advance(timestamp);
            if (isOuter && record.key() == null && record.value() != null) {
                emitAlone(record);
                return;
            }
            if (record.key() == null || record.value() == null) {
                task.dropped(Drop.INCOMPLETE);
                return;
            }
            if (unmatched != null && timestamp == time.stream) {
                emitUnmatched(record);
            }
            long until = Math.max(0, Times.sum(timestamp, afterMs()));
            try (WindowStoreIterator<VOther> partners = others.fetch(
                    record.key(), Math.max(0, timestamp - beforeMs()), until)) {
                if (!partners.hasNext() && isOuter) {
                    waitOrEmit(record, until);
                }
                while (partners.hasNext()) {
                    KeyValue<Long, VOther> partner = partners.next();
                    hasPartner(partner.key, record.key());
                    VOut joined = joiner.apply(record.key(), record.value(), partner.value);
                    next.forward(record.withValue(joined)
                            .withTimestamp(Math.max(timestamp, partner.key)));
                }
            }
        }

        private void emitAlone(Record<K, VThis> record) {
            next.forward(record.withValue(joiner.apply(record.key(), record.value(), null)));
        }

        private void waitOrEmit(Record<K, VThis> record, long until) {
            // A record whose window has ended waits too, as long as its partner could come within the grace period.
            if (unmatched == null || Times.sum(until, windows.gracePeriodMs()) < time.stream) {
                emitAlone(record);
                return;
            }
            time.oldestUnmatched = Math.min(time.oldestUnmatched, record.timestamp());
            Unmatched.Key<K> key = new Unmatched.Key<>(record.timestamp(), isLeft, record.key());
            List<Unmatched.Value<?>> before = unmatched.get(key);
            List<Unmatched.Value<?>> values =
                    before == null ? new ArrayList<>() : new ArrayList<>(before);
            values.add(new Unmatched.Value<>(isLeft, record.value()));
            unmatched.put(key, values);
        }

        private void hasPartner(long timestamp, K key) {
            if (unmatched == null) {
                return;
            }
            Unmatched.Key<K> waiting = new Unmatched.Key<>(timestamp, !isLeft, key);
            if (unmatched.get(waiting) != null) {
                unmatched.put(waiting, null);
            }
        }

        /// Emits the unmatched records of both sides whose join window has closed. An entry is deleted only after all
        /// its results are forwarded, so that a crash repeats results instead of losing them.
        private void emitUnmatched(Record<K, VThis> cause) {
            // If no unmatched record is known, oldestUnmatched is Long.MAX_VALUE. The sum then overflows, and the store
            // is scanned.
            if (time.oldestUnmatched + afterMs() + windows.gracePeriodMs() >= time.stream) {
                return;
            }
            long now = next.currentSystemTimeMs();
            if (now < time.nextWallClockMs) {
                return;
            }
            time.nextWallClockMs = now + intervalMs;
            time.oldestUnmatched = Long.MAX_VALUE;
            boolean leftIsOpen = false;
            boolean rightIsOpen = false;
            try (KeyValueIterator<Unmatched.Key<K>, List<Unmatched.Value<?>>> waiting =
                    unmatched.all()) {
                while (waiting.hasNext()) {
                    KeyValue<Unmatched.Key<K>, List<Unmatched.Value<?>>> entry = waiting.next();
                    time.oldestUnmatched = entry.key.timestamp();
                    if (leftIsOpen && rightIsOpen) {
                        break;
                    }
                    if (isOpen(entry.key)) {
                        leftIsOpen |= entry.key.isLeft();
                        rightIsOpen |= !entry.key.isLeft();
                        continue;
                    }
                    entry.value.forEach(value -> emit(cause, entry.key, value));
                    unmatched.put(entry.key, null);
                }
            }
        }

        private boolean isOpen(Unmatched.Key<K> waiting) {
            long reach = waiting.isLeft() ? windows.afterMs : windows.beforeMs;
            return Times.sum(Times.sum(waiting.timestamp(), reach), windows.gracePeriodMs()) >= time.stream;
        }

        @SuppressWarnings("unchecked")
        private void emit(
                Record<K, VThis> cause, Unmatched.Key<K> waiting, Unmatched.Value<?> value) {
            boolean isOwn = value.isLeft() == isLeft;
            VOut alone = joiner.apply(waiting.key(), isOwn ? (VThis) value.value() : null,
                    isOwn ? null : (VOther) value.value());
            next.forward(new Record<>(
                    waiting.key(), alone, waiting.timestamp(), cause.headers()));
        }

        @Override
        public void close() {
            times.close(next.taskId());
        }
    }
}
