package moldau.streams.engine.http;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.errors.UnknownStateStoreException;
import moldau.streams.processor.StateStore;
import moldau.streams.state.HostInfo;

/// Answers what is asked of stores. What other instances have is asked of them.
final class StorePages {
    /// One to an instance that knows the store, and one to who has the key.
    private static final int HOPS_MAX = 2;

    private final ShownInstance shown;
    private final PeerInstances peers;

    StorePages(ShownInstance shown, PeerInstances peers) {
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

    /// The partitions of a store that are here; null if they cannot be read.
    private RowReader here(String store, boolean withCopies) {
        return reader(() -> shown.here(store, withCopies));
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

    /// @param path as it came, for others
    /// @param hops behind the question: another instance asks for what is here only
    byte[] all(String store, StoreRequest asked, String path, int hops) {
        RowReader here = share(store, asked.withCopies());
        List<byte[]> more = new ArrayList<>();
        if (hops == 0 && !shown.isEverywhere(store)) {
            for (HostInfo each : shown.others(store)) more.add(checked(peers.ask(each, path, 1)));
        }
        return RowJson.rows(here == null ? List.of() : here.all(asked), here == null ? null : here.meaning(), more,
                asked.limit());
    }

    /// What this instance adds to a range; null if nothing. Each partition must come from exactly one instance.
    private RowReader share(String store, boolean withCopies) {
        try {
            List<StateStore> partitions =
                    shown.isEverywhere(store) ? shown.here(store, withCopies) : shown.share(store, withCopies);
            return partitions.isEmpty() ? null : new RowReader(partitions);
        } catch (UnknownStateStoreException unknown) {
            throw new QueryRefusal(404, unknown.getMessage());
        } catch (InvalidStateStoreException incomplete) {
            throw nowhere(store);
        }
    }

    /// What there is of a key: a row, or the list of its windows.
    byte[] one(String store, String text, StoreRequest asked, String path, int hops) {
        RowReader here = here(store, asked.withCopies());
        if (here == null) {
            // Whoever has a part of the store knows what its keys are made of, and who has this one.
            if (hops > 0 || shown.others(store).isEmpty()) throw nowhere(store);
            return checked(peers.ask(shown.others(store).iterator().next(), path, 1));
        }
        Object key = here.key(text);
        if (shown.isEverywhere(store)) return written(store, text, here, here.of(key, asked), asked);
        byte[] bytes = here.meaning().keyBytes(key);
        HostInfo holder = shown.holder(store, bytes);
        boolean isElsewhere = holder != null && !holder.equals(shown.self());
        if (!isElsewhere || asked.withCopies()) {
            List<StoreRow> rows = here.of(key, asked);
            if (!rows.isEmpty()) return written(store, text, here, rows, asked);
            // Only the key's own partition can say that there is no such key.
            RowReader own = reader(() -> shown.here(store, bytes, asked.withCopies()));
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

    /// Another instance said no; its words go on as they are.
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
