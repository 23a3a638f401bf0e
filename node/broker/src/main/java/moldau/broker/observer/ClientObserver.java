package moldau.broker.observer;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.MemoryBudget;
import moldau.base.Task;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.ConnectionWatcher;
import moldau.broker.connection.Request;
import moldau.broker.metrics.LastingFailure;
import moldau.replication.leader.WriteKind;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.LeaderPins;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.Api;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.ListOffsetsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.ShareFetchResponse;
import moldau.wire.observer.ObservedText;
import moldau.wire.observer.TopicFingerprint;
import moldau.wire.observer.UseKind;

/// Counts who writes and reads on this broker. Handlers call it on the event loop of their request. No method that
/// they call throws: a bug turns the observer off, and the request goes on.
public final class ClientObserver implements ConnectionWatcher {

    private static final long OUTDATED_WARNING_MS = 600_000;

    /// What became of one batch of a Produce request.
    public interface Write {

        /// Null if there is no such topic.
        TopicImage topic();

        int bytes();

        /// Is 0 for a batch that was refused, or that the log already had.
        long newRecords();

        short acks();

        WriteKind kind();

        short error();
    }

    /// What a consumer's fetch has found in one partition.
    public interface Read {

        /// Null if the topic's id is not known.
        String topic();

        int partition();

        long offset();

        /// The start of the log; -1 if the fetch did not get as far as the log.
        long startOffset();

        int recordBytes();

        short error();
    }

    private record Outdated(String request, long atMs) {}

    private final ObserverSwitch state;
    private final Clock clock;
    private final Function<Loop, ClusterImage> images;
    private final ClientTable table;
    private final AtomicLong positionRoom;
    private final ToldOffsets told = new ToldOffsets();
    private final AtomicLong readerIds = new AtomicLong();
    private volatile Outdated outdated;

    /// @param images returns the current metadata of an event loop
    public ClientObserver(ObserverSwitch state, Clock clock, MemoryBudget memory, Function<Loop, ClusterImage> images) {
        this.state = state;
        this.clock = clock;
        this.images = images;
        this.table = new ClientTable(memory.observedClientBytes(), clock.nowMs());
        this.positionRoom = new AtomicLong(memory.observedPositionBytes());
    }

    public void produced(Request request, List<? extends Write> writes) {
        if (!state.isOn()) return;
        try {
            long nowMs = request.arrivedNanos() / 1_000_000;
            ConnectionTrace trace = trace(request.client());
            ClientRow row = trace.row(request, table, nowMs);
            for (int i = 0; i < writes.size(); i++) {
                TopicImage topic = writes.get(i).topic();
                if (topic == null) {
                    table.refused(row, "Produce: " + Errors.name(writes.get(i).error()), nowMs);
                    continue;
                }
                ClientUse use = table.use(row, UseKind.WRITES, topic.name(), topic.id(), nowMs);
                use.wrote(writes.get(i), nowMs);
                trace.used(request, use);
            }
            // The records of a producer that has gone meanwhile are in the log all the same.
            if (request.client().isClosed()) trace.leave(table, nowMs);
        } catch (RuntimeException | Error bug) {
            state.failed(bug);
        }
    }

    public void listedOffsets(Request request, List<ListOffsetsResponse.Topic> topics) {
        observe(request, () -> {
            ClientIdentity client = ClientIdentity.of(request);
            for (ListOffsetsResponse.Topic topic : topics) {
                topic.partitions().forEach(it -> told.add(client, topic.name(), it.partitionIndex(), it.offset()));
            }
        });
    }

    /// A Metadata request has named these topics. Those that the client may not describe come to [#denied].
    public void lookedUp(Request request, List<MetadataResponse.Topic> topics, boolean allowsCreation) {
        observe(request, () -> {
            long nowMs = clock.nowMs();
            ConnectionTrace trace = trace(request.client());
            long found = TopicFingerprint.of(
                    topics.stream().filter(each -> each.errorCode() == Errors.NONE).map(MetadataResponse.Topic::name));
            trace.lookups.found(request.correlationId(), found, allowsCreation, nowMs);
            topics.stream().filter(each -> each.errorCode() != Errors.NONE).findFirst()
                    .ifPresent(it -> trace.lookups.missed(request.correlationId(), it.name(), it.errorCode(), nowMs));
            // A listing finds a connection only through its client's row.
            if (trace.lookups.hasMissed()) trace.row(request, table, nowMs);
        });
    }

    /// A consumer's fetch begins to read, and may wait.
    public void fetching(Request request, boolean committedOnly) {
        if (!isObserved(request)) return;
        try {
            long nowMs = request.arrivedNanos() / 1_000_000;
            ConnectionTrace trace = trace(request.client());
            trace.row(request, table, nowMs);
            if (trace.positions == null) {
                trace.positions = new FetchPositions(readerIds.incrementAndGet(), positionRoom, told, nowMs);
            }
            trace.positions.asked(committedOnly, nowMs);
        } catch (RuntimeException | Error bug) {
            state.failed(bug);
        }
    }

    public void fetched(Request request, List<? extends Read> reads) {
        if (!isObserved(request)) return;
        try {
            ConnectionTrace trace = trace(request.client());
            // The observer may have been turned on while the fetch waited.
            if (trace.positions == null) return;
            long nowMs = clock.nowMs();
            for (int from = 0; from < reads.size(); ) from = fetchedTopic(request, trace, reads, from, nowMs);
            trace.positions.answered();
        } catch (RuntimeException | Error bug) {
            state.failed(bug);
        }
    }

    /// Counts the consecutive partitions of one topic, and returns the index behind them.
    private int fetchedTopic(Request request, ConnectionTrace trace, List<? extends Read> reads, int from, long nowMs) {
        String name = reads.get(from).topic();
        long bytes = 0;
        short error = Errors.NONE;
        int to = from;
        for (; to < reads.size() && Objects.equals(name, reads.get(to).topic()); to++) {
            bytes += reads.get(to).recordBytes();
            if (reads.get(to).error() != Errors.NONE) error = reads.get(to).error();
        }
        if (name != null && images.apply(request.loop()).topic(name) instanceof TopicImage topic) {
            ClientRow row = trace.row(request, table, nowMs);
            ClientUse use = table.use(row, UseKind.READS, topic.name(), topic.id(), nowMs);
            use.used(bytes, error, nowMs);
            trace.used(request, use);
            trace.positions.read(row.identity, topic, reads, from, to, nowMs);
        }
        return to;
    }

    /// @param topics those of the member's session, which include the quiet ones
    public void shareFetched(Request request, Iterable<Uuid> topics, ShareFetchResponse response) {
        observe(request, () -> {
            for (Uuid each : topics) shareRead(request, each, 0, Errors.NONE);
            for (ShareFetchResponse.Topic topic : response.responses()) {
                for (ShareFetchResponse.Partition each : topic.partitions()) {
                    int bytes = each.records() == null ? 0 : each.records().remaining();
                    shareRead(request, topic.topicId(), bytes, each.errorCode());
                }
            }
        });
    }

    private void shareRead(Request request, Uuid topicId, int bytes, short error) {
        if (images.apply(request.loop()).topic(topicId) instanceof TopicImage topic) {
            count(request, UseKind.READS, topic.name(), topicId, bytes, error);
        }
    }

    /// The request is a join or a heartbeat.
    public void actsAsMember(Request request, String group) {
        observe(request, () -> count(request, UseKind.JOINS, group, Uuid.ZERO, 0, Errors.NONE));
    }

    @Override
    public void denied(Request request, AclOperation operation, ResourceType type, String name) {
        observe(request, () -> {
            if (request.api() == Api.METADATA && type == ResourceType.TOPIC) {
                trace(request.client()).lookups
                        .missed(request.correlationId(), name, Errors.TOPIC_AUTHORIZATION_FAILED, clock.nowMs());
            }
            UseKind kind = kindOfDenied(request.api(), operation, type);
            if (kind == UseKind.JOINS) {
                count(request, kind, name, Uuid.ZERO, 0, Errors.GROUP_AUTHORIZATION_FAILED);
            } else if (kind != null) {
                Uuid id = images.apply(request.loop()).topic(name) instanceof TopicImage it ? it.id() : Uuid.ZERO;
                count(request, kind, name, id, 0, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (type == ResourceType.TRANSACTIONAL_ID || request.api() == Api.INIT_PRODUCER_ID) {
                refuse(request, request.api().apiName() + ": " + type + "_AUTHORIZATION_FAILED");
            }
        });
    }

    /// Returns null for a denial that keeps no producer or consumer from its work, and for one that is counted from
    /// the response to a fetch.
    private static UseKind kindOfDenied(Api api, AclOperation operation, ResourceType type) {
        if (type == ResourceType.GROUP) {
            return operation == AclOperation.READ || api == Api.FIND_COORDINATOR ? UseKind.JOINS : null;
        }
        if (type != ResourceType.TOPIC || api == Api.FETCH || api == Api.SHARE_FETCH) return null;
        return switch (operation) {
            case WRITE -> UseKind.WRITES;
            case READ -> UseKind.READS;
            case DESCRIBE -> UseKind.DESCRIBES;
            default -> null;
        };
    }

    @Override
    public void outdated(Request request) {
        observe(request, () -> {
            refuse(request, request + " is too old");
            outdated = new Outdated(request.toString(), clock.nowMs());
        });
    }

    @Override
    public void throttled(Request request, int ms) {
        observe(request, () -> trace(request.client()).throttled(ms, clock.nowMs()));
    }

    @Override
    public void closed(ClientConnection connection) {
        state.run(() -> {
            ConnectionTrace trace = trace(connection);
            trace.leave(table, clock.nowMs());
            if (trace.positions != null) trace.positions.close();
        });
    }

    private boolean isObserved(Request request) {
        return state.isOn() && !request.client().isClosed();
    }

    private void observe(Request request, Task task) {
        if (isObserved(request)) state.run(task);
    }

    private void count(Request request, UseKind kind, String name, Uuid topicId, long bytes, short error) {
        long nowMs = clock.nowMs();
        ConnectionTrace trace = trace(request.client());
        ClientUse use = table.use(trace.row(request, table, nowMs), kind, ObservedText.of(name), topicId, nowMs);
        use.used(bytes, error, nowMs);
        trace.used(request, use);
    }

    private void refuse(Request request, String why) {
        table.refused(trace(request.client()).row(request, table, clock.nowMs()), why, clock.nowMs());
    }

    private static ConnectionTrace trace(ClientConnection connection) {
        return connection.attachment(ConnectionTrace.class, ConnectionTrace::new);
    }

    public DescribeClusterResponse.ClientPage page(
            DescribeClusterRequest.ClientQuery query, ClusterImage image, int nodeId) {
        if (!state.isOn()) return DescribeClusterResponse.ClientPage.DEFAULT;
        return new ClientListing(query, image, LeaderPins.of(image, nodeId), clock.nowMs()).page(table)
                .withObservedMs(Math.min(state.observedMs(), ClientTable.KEPT_MS));
    }

    /// Returns a warning if a client was lately refused for its protocol version. On any thread.
    public Optional<LastingFailure> warning(int node) {
        return Optional.ofNullable(outdated).filter(it -> clock.nowMs() - it.atMs < OUTDATED_WARNING_MS)
                .map(it -> new LastingFailure(LastingFailure.Kind.CLIENT_TOO_OLD, "",
                        "Node " + node + " refuses a client whose protocol is too old", "It sent " + it.request
                        + ", which Kafka 4.0 has removed. Find it with moldau clients, and upgrade it or raise the"
                        + " protocol version in its settings."));
    }
}
