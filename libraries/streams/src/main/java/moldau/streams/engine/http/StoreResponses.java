package moldau.streams.engine.http;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.UnknownStateStoreException;
import moldau.streams.processor.StateStore;
import moldau.streams.state.HostInfo;

/// Builds the responses to store queries, and forwards queries for remote partitions to their instances.
final class StoreResponses {
    /// A query is forwarded at most twice: to any instance that has the store, and then to the key's owner.
    private static final int HOPS_MAX = 2;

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

    /// @param path the original request's path, for forwarding
    /// @param hops how often the query has been forwarded; a forwarded query reads only local partitions
    byte[] all(String store, StoreRequest asked, String path, int hops) {
        RowReader here = share(store, asked.includesStale());
        List<byte[]> more = new ArrayList<>();
        if (hops == 0 && !shown.isEverywhere(store)) {
            for (HostInfo each : shown.others(store)) more.add(checked(peers.ask(each, path, 1)));
        }
        return RowJson.rows(here == null ? List.of() : here.all(asked), here == null ? null : here.meaning(), more,
                asked.limit());
    }

    /// Returns a reader of the partitions that this instance contributes to a range query, or null if there are none.
    /// Each partition must come from exactly one instance.
    private RowReader share(String store, boolean includesStale) {
        try {
            List<StateStore> partitions =
                    shown.isEverywhere(store) ? shown.here(store, includesStale) : shown.share(store, includesStale);
            return partitions.isEmpty() ? null : new RowReader(partitions);
        } catch (UnknownStateStoreException unknown) {
            throw new QueryRefusal(404, unknown.getMessage());
        } catch (InvalidStateStoreException incomplete) {
            throw nowhere(store);
        }
    }

    /// Answers a query for one key with its row, or with the list of its windows.
    byte[] one(String store, String text, StoreRequest asked, String path, int hops) {
        RowReader here = here(store, asked.includesStale());
        if (here == null) {
            // Forward to any instance that has a partition of the store. It can serialize the key and find its owner.
            if (hops > 0 || shown.others(store).isEmpty()) throw nowhere(store);
            return checked(peers.ask(shown.others(store).iterator().next(), path, 1));
        }
        Object key = here.key(text);
        if (shown.isEverywhere(store)) return written(store, text, here, here.of(key, asked), asked);
        byte[] bytes = here.meaning().keyBytes(key);
        HostInfo holder = shown.holder(store, bytes);
        boolean isElsewhere = holder != null && !holder.equals(shown.self());
        if (!isElsewhere || asked.includesStale()) {
            List<StoreRow> rows = here.of(key, asked);
            if (!rows.isEmpty()) return written(store, text, here, rows, asked);
            // The key may be reported as missing only if its own partition was read.
            RowReader own = reader(() -> shown.here(store, bytes, asked.includesStale()));
            if (own != null) return written(store, text, own, own.of(key, asked), asked);
        }
        if (!isElsewhere || hops >= HOPS_MAX) throw nowhere(store);
        return checked(peers.ask(holder, path, hops + 1));
    }

    private static byte[] written(String store, String text, RowReader here, List<StoreRow> rows, StoreRequest asked) {
        if (rows.isEmpty()) throw new QueryRefusal(404, "store " + store + " has no " + text);
        if (here.hasWindows()) return RowJson.rows(rows, here.meaning(), List.of(), asked.limit());
        return RowJson.written(json -> RowJson.write(json, rows.getFirst(), here.meaning()));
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
