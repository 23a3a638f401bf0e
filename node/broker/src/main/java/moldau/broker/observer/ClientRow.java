package moldau.broker.observer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.observer.UseKind;

/// One client in the [ClientTable], whose lock guards all changes. Requests find their counters without that lock.
final class ClientRow {

    private static final int HEAP_BYTES = 560;
    private static final ClientUse[] NONE = {};

    final long number;
    final ClientIdentity identity;
    final Set<ConnectionTrace> connections = new LinkedHashSet<>(2);
    long closedMs;
    String refusal = "";
    long refusals;
    long refusedMs;

    /// By the name of the topic or group. An array is replaced, and never changed.
    private final Map<String, ClientUse[]> uses = new ConcurrentHashMap<>(2);

    ClientRow(long number, ClientIdentity identity) {
        this.number = number;
        this.identity = identity;
    }

    /// Returns null if there is none.
    ClientUse use(UseKind kind, String name) {
        for (ClientUse each : uses.getOrDefault(name, NONE)) if (each.kind == kind) return each;
        return null;
    }

    void add(ClientUse use) {
        uses.put(use.name,
                Stream.concat(Stream.of(uses.getOrDefault(use.name, NONE)), Stream.of(use)).toArray(ClientUse[]::new));
    }

    void remove(ClientUse use) {
        uses.computeIfPresent(use.name, (_, all) ->
                all.length == 1 ? null : Stream.of(all).filter(each -> each != use).toArray(ClientUse[]::new));
    }

    List<ClientUse> uses() {
        return uses.values().stream().flatMap(Stream::of).toList();
    }

    /// Leaves out the uses.
    int heapBytes() {
        return HEAP_BYTES + identity.heapBytes();
    }

    /// Leaves out the uses and the readers.
    DescribeClusterResponse.Client describe(long nowMs) {
        return new DescribeClusterResponse.Client(identity.user(), identity.clientId(), identity.host(),
                identity.listener(), identity.software().name(), identity.software().version(), identity.isNode(),
                identity == ClientIdentity.OTHERS, connections.size(), refusal, refusals,
                refusals == 0 ? -1 : Math.max(0, nowMs - refusedMs), List.of(), List.of(), List.of());
    }
}
