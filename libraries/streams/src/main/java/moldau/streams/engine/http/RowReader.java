package moldau.streams.engine.http;

import java.util.ArrayList;
import java.util.List;
import moldau.streams.KeyValue;
import moldau.streams.engine.store.StoreCodec;
import moldau.streams.errors.StateStoreMigratedException;
import moldau.streams.processor.StateStore;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionStore;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.WindowStore;

/// Reads rows from the local partitions of any built-in type of store.
final class RowReader {
    private final List<StateStore> partitions;
    private final StoreCodec<?, ?> meaning;

    /// @param partitions at least one
    RowReader(List<StateStore> partitions) {
        this.partitions = partitions;
        this.meaning = StoreCodec.of(partitions.getFirst());
        if (meaning == null) throw custom(partitions.getFirst().name());
    }

    static QueryRefusal custom(String store) {
        return new QueryRefusal(501,
                "store " + store + " is a custom store; only the library's stores can be queried over HTTP");
    }

    StoreCodec<?, ?> meaning() {
        return meaning;
    }

    boolean hasWindows() {
        return partitions.getFirst() instanceof WindowStore || partitions.getFirst() instanceof SessionStore;
    }

    Object key(String text) {
        return key(meaning, text);
    }

    /// @throws QueryRefusal if the text cannot be parsed as a key of the store
    static Object key(StoreCodec<?, ?> meaning, String text) {
        try {
            return meaning.key(text);
        } catch (Exception unreadable) {
            throw new QueryRefusal(400, "'" + text + "' is not a valid key for the store: " + unreadable.getMessage());
        }
    }

    /// Returns the rows of a key: one row, or one for each of its windows.
    @SuppressWarnings("unchecked")
    List<StoreRow> of(Object key, StoreRequest asked) {
        List<StoreRow> rows = new ArrayList<>();
        for (StateStore each : partitions) {
            switch (each) {
                case KeyValueStore<?, ?> it -> add(rows, key, ((KeyValueStore<Object, ?>) it).get(key));
                case VersionedKeyValueStore<?, ?> it -> {
                    var typed = (VersionedKeyValueStore<Object, ?>) it;
                    add(rows, key, asked.until() == Long.MAX_VALUE
                            ? typed.get(key) : typed.get(key, asked.until()));
                }
                default -> add(rows, range(each, key, key, asked), asked.limit());
            }
        }
        return whole(rows);
    }

    /// Returns all rows, or those in the requested key range.
    List<StoreRow> all(StoreRequest asked) {
        Object from = asked.from() == null ? null : key(asked.from());
        Object to = asked.to() == null ? null : key(asked.to());
        List<StoreRow> rows = new ArrayList<>();
        for (StateStore each : partitions) add(rows, range(each, from, to, asked), asked.limit());
        return whole(rows);
    }

    /// Fails if a partition was closed during the read, because it may then have appeared empty.
    private List<StoreRow> whole(List<StoreRow> rows) {
        for (StateStore each : partitions) {
            if (!each.isOpen()) throw new StateStoreMigratedException("a partition of " + each.name() + " was closed");
        }
        return rows;
    }

    /// @param from null for no bound
    @SuppressWarnings("unchecked")
    private static KeyValueIterator<?, ?> range(StateStore store, Object from, Object to, StoreRequest asked) {
        return switch (store) {
            case KeyValueStore<?, ?> it -> ((KeyValueStore<Object, ?>) it).range(from, to);
            case WindowStore<?, ?> it ->
                    ((WindowStore<Object, ?>) it).fetch(from, to, asked.since(), asked.until());
            case SessionStore<?, ?> it ->
                    ((SessionStore<Object, ?>) it).findSessions(from, to, asked.since(), asked.until());
            default -> throw new QueryRefusal(400, "store " + store.name() + " is read by key: add /KEY");
        };
    }

    private static void add(List<StoreRow> rows, Object key, Object element) {
        if (element != null) rows.add(StoreRow.of(key, element));
    }

    private static void add(List<StoreRow> rows, KeyValueIterator<?, ?> found, int limit) {
        try (found) {
            while (rows.size() < limit && found.hasNext()) {
                KeyValue<?, ?> entry = found.next();
                rows.add(StoreRow.of(entry.key, entry.value));
            }
        }
    }
}
