package moldau.streams.engine.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.UnknownStateStoreException;
import moldau.streams.processor.StateStore;
import moldau.streams.state.HostInfo;

/// Builds the responses to store queries, and forwards queries for remote partitions to their instances.
final class StoreResponses {
    private final QueryableInstance shown;
    private final PeerInstances peers;

    StoreResponses(QueryableInstance shown, PeerInstances peers) {
        this.shown = shown;
        this.peers = peers;
    }

    byte[] stores() {
        return RowJson.written(json -> {
            json.writeStartObject();
            json.writeStringProperty("application", shown.applicationId());
            json.writeArrayPropertyStart("stores");
            for (String each : shown.stores()) json.writeString(each);
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    /// Returns a reader of the store's local partitions, or null if they are unavailable.
    private RowReader here(String store, boolean includesStale) {
        return reader(() -> shown.here(store, includesStale));
    }

    private static RowReader reader(Supplier<List<StateStore>> partitions) {
        try {
            return new RowReader(partitions.get());
        } catch (UnknownStateStoreException unknown) {
            throw new QueryRefusal(404, unknown.getMessage());
        } catch (InvalidStateStoreException elsewhere) {
            return null;
        }
    }

    /// Answers a query for a range. Each partition comes from exactly one instance.
    byte[] all(String store, StoreRequest asked, QueryHop hop) {
        if (shown.isEverywhere(store)) return rows(needed(store, here(store, asked.includesStale())), List.of(), asked);
        if (!hop.partitions().isEmpty()) {
            return rows(needed(store, here(store, hop.partitions(), asked)), List.of(), asked);
        }
        Map<HostInfo, Set<Integer>> shares = shares(store);
        Set<Integer> own = shares.remove(shown.self());
        RowReader here = own == null ? null : needed(store, here(store, own, asked));
        List<byte[]> more = new ArrayList<>();
        // An instance of the previous release names no partitions, and wants only those of this one.
        if (hop.count() == 0) shares.forEach((host, its) -> more.add(checked(peers.ask(host, hop.last(its)))));
        return rows(here, more, asked);
    }

    /// @param here null if this instance has no part in the answer
    private static byte[] rows(RowReader here, List<byte[]> more, StoreRequest asked) {
        return RowJson.rows(here == null ? List.of() : here.all(asked), here == null ? null : here.meaning(), more,
                asked.limit());
    }

    private RowReader here(String store, Set<Integer> partitions, StoreRequest asked) {
        return reader(() -> shown.here(store, partitions, asked.includesStale()));
    }

    private static RowReader needed(String store, RowReader reader) {
        if (reader == null) throw nowhere(store);
        return reader;
    }

    private Map<HostInfo, Set<Integer>> shares(String store) {
        try {
            return shown.shares(store);
        } catch (UnknownStateStoreException unknown) {
            throw new QueryRefusal(404, unknown.getMessage());
        } catch (InvalidStateStoreException incomplete) {
            throw nowhere(store);
        }
    }

    /// Answers a query for one key with its row, or with the list of its windows.
    byte[] one(String store, String text, StoreRequest asked, QueryHop hop) {
        boolean isNamed = !hop.partitions().isEmpty();
        RowReader here = isNamed ? here(store, hop.partitions(), asked) : here(store, asked.includesStale());
        if (here == null) {
            // Forward to any instance that has a partition of the store. It can serialize the key and find its owner.
            if (hop.count() > 0 || shown.others(store).isEmpty()) throw nowhere(store);
            return checked(peers.ask(shown.others(store).iterator().next(), hop.next()));
        }
        Object key = here.key(text);
        if (isNamed || shown.isEverywhere(store)) {
            if (written(here, key, asked) instanceof byte[] found) return found;
            throw missing(store, text);
        }
        byte[] bytes = here.meaning().keyBytes(key);
        HostInfo holder = shown.holder(store, bytes);
        boolean isElsewhere = holder != null && !holder.equals(shown.self());
        if (!isElsewhere || asked.includesStale()) {
            RowReader own = reader(() -> shown.here(store, bytes, asked.includesStale()));
            if (own != null) {
                return written(own, key, asked) instanceof byte[] found ? found : search(store, text, asked, hop);
            }
        }
        if (!isElsewhere || hop.count() >= QueryHop.COUNT_MAX) throw nowhere(store);
        return checked(peers.ask(holder, hop.next()));
    }

    /// Looks in all partitions for a key that is not where Java's producers put it. librdkafka hashes keys in another
    /// way, and a program may choose any partition. The key is missing only if every partition has been read.
    private byte[] search(String store, String text, StoreRequest asked, QueryHop hop) {
        RuntimeException failure = null;
        for (Map.Entry<HostInfo, Set<Integer>> share : shares(store).entrySet()) {
            try {
                RowReader here = here(store, share.getValue(), asked);
                if (here != null || share.getKey().equals(shown.self())) {
                    if (written(needed(store, here), here.key(text), asked) instanceof byte[] found) return found;
                    continue;
                }
                PeerInstances.Answer answer = peers.ask(share.getKey(), hop.last(share.getValue()));
                if (answer.status() != 404) return checked(answer);
            } catch (QueryRefusal | PeersRefusal unread) {
                // Another instance may yet have the key.
                failure = unread;
            }
        }
        throw failure != null ? failure : missing(store, text);
    }

    /// @return null if the partitions lack the key
    private static byte[] written(RowReader here, Object key, StoreRequest asked) {
        List<StoreRow> rows = here.of(key, asked);
        if (rows.isEmpty()) return null;
        if (here.hasWindows()) return RowJson.rows(rows, here.meaning(), List.of(), asked.limit());
        return RowJson.written(json -> RowJson.write(json, rows.getFirst(), here.meaning()));
    }

    private static QueryRefusal missing(String store, String text) {
        return new QueryRefusal(404, "store " + store + " has no " + text);
    }

    private static byte[] checked(PeerInstances.Answer answer) {
        if (answer.status() == 200) return answer.body();
        throw new PeersRefusal(answer);
    }

    /// An error response from another instance, which is passed to the client unchanged.
    static final class PeersRefusal extends RuntimeException {
        private static final long serialVersionUID = 1;
        final transient PeerInstances.Answer answer;

        PeersRefusal(PeerInstances.Answer answer) {
            super(null, null, false, false);
            this.answer = answer;
        }
    }

    static QueryRefusal nowhere(String store) {
        return new QueryRefusal(503, "store " + store + " is not available in full now: the group is rebalancing, a"
                + " partition is being restored, or other instances have no application.server");
    }
}
