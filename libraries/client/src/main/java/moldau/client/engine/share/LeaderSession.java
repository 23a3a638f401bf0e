package moldau.client.engine.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import moldau.base.Endpoint;
import moldau.base.settings.Settings;
import moldau.client.Refused;
import moldau.client.common.TopicIdPartition;
import moldau.client.config.ConnectionSettings;
import moldau.client.config.ConsumerSettings;
import moldau.client.engine.ConsumerContext;
import moldau.client.engine.group.CoordinatorFinder;
import moldau.client.net.BrokerRole;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareAcknowledgeResponse;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.ShareFetchResponse;

/// The share session with one broker, which has the fetched partitions and the session epoch. It runs on the program's
/// thread.
///
/// Requests are pipelined, because a broker handles those of one connection in order.
final class LeaderSession<R> {
    private static final int OPENS = 0;
    private static final int CLOSES = -1;

    private final ConsumerContext context;
    private final String member;
    private final Listener<R> listener;
    final int broker;
    private Endpoint endpoint;
    private Set<TopicIdPartition> known = Set.of();
    private int epoch = OPENS;
    /// Counts lost sessions, so that a late failure from an old session does not end the new one.
    private int life;
    private boolean isFetching;
    private long fetchesAnswered;
    private long notBeforeMs = Long.MIN_VALUE;

    /// Receives the results of requests, on the program's thread.
    interface Listener<R> {
        /// @param failure null if the broker has accepted the acknowledgements
        void acknowledged(InFlightBatch.Acks<R> acks, Refused failure);

        /// A partition has records, or an error.
        void fetched(TopicIdPartition partition, int broker, ShareFetchResponse.Partition row);

        void lockedFor(int ms);

        /// Whether there is memory for a response of this size. This alone is asked on the event loop.
        boolean admits(int responseBytes);

        /// A whole request has failed.
        void failed(Throwable why);

        /// Is called when a share session has ended, so that the broker releases the records acquired in it.
        void lost(int broker);
    }

    LeaderSession(ConsumerContext context, String member, int broker, Listener<R> listener) {
        this.context = context;
        this.member = member;
        this.broker = broker;
        this.listener = listener;
    }

    boolean isFetching() {
        return isFetching;
    }

    /// How many fetches the broker has answered.
    long fetchesAnswered() {
        return fetchesAnswered;
    }

    boolean mayFetch() {
        return !isFetching && context.links().nowMs() >= notBeforeMs;
    }

    /// Sends a ShareFetch request.
    ///
    /// @param waitMs how long the broker may wait for records, capped at `fetch.max.wait.ms`
    /// @param acks the acknowledgements to piggyback, which must not include renewals
    void fetch(Endpoint at, Set<TopicIdPartition> wanted, int recordsMax, int bytesMax, long waitMs,
            List<InFlightBatch.Acks<R>> acks) {
        if (!at.equals(endpoint)) lose();
        endpoint = at;
        List<InFlightBatch.Acks<R>> sent = sendable(acks, Errors.SHARE_SESSION_NOT_FOUND);
        var named = new LinkedHashMap<TopicIdPartition, List<InFlightBatch.Range>>();
        for (TopicIdPartition each : wanted) if (!known.contains(each)) named.put(each, List.of());
        named.putAll(ranges(sent));
        var forgotten = new LinkedHashMap<TopicIdPartition, List<InFlightBatch.Range>>();
        for (TopicIdPartition each : known) forgotten.put(each, List.of());
        forgotten.putAll(named);
        forgotten.keySet().removeAll(wanted);
        known = wanted;
        isFetching = true;
        int during = life;
        sendRequest(fetchRequest(named, forgotten, recordsMax, bytesMax, waitMs), (answer, failure) -> {
            isFetching = false;
            fetched(during, (ShareFetchResponse) answer, failure, wanted, sent);
        });
    }

    private ShareFetchRequest fetchRequest(
            Map<TopicIdPartition, List<InFlightBatch.Range>> named,
            Map<TopicIdPartition, List<InFlightBatch.Range>> forgotten,
            int recordsMax, int bytesMax, long waitMs) {
        Settings settings = context.settings();
        // The broker may have to load the partitions of a new session before it knows whether they have records.
        int waitMsMax = Math.clamp(epoch == OPENS ? Long.MAX_VALUE : waitMs, 0,
                settings.get(ConsumerSettings.FETCH_MAX_WAIT_MS));
        return new ShareFetchRequest(context.groupId(), member, nextEpoch(),
                waitMsMax, settings.get(ConsumerSettings.FETCH_MIN_BYTES), bytesMax, recordsMax, recordsMax,
                (byte) (ShareWorker.isExact(settings) ? 1 : 0), false,
                rows(named, ShareFetchRequest.Topic::new, (index, ranges) -> new ShareFetchRequest.Partition(index,
                        ranges.stream()
                                .map(it -> new ShareFetchRequest.Acknowledgement(it.first(), it.last(),
                                        List.of(it.type())))
                                .toList())),
                rows(forgotten, ShareFetchRequest.ForgottenTopic::new, (index, _) -> index));
    }

    private void fetched(
            int during, ShareFetchResponse answer, Throwable failure, Set<TopicIdPartition> wanted,
            List<InFlightBatch.Acks<R>> sent) {
        if (failure != null || answer.errorCode() != Errors.NONE) {
            failed(during, failure != null ? failure : refusal(answer.errorCode(), answer.errorMessage()), sent, false);
            return;
        }
        listener.lockedFor(answer.acquisitionLockTimeoutMs());
        var rows = new HashMap<Place, ShareFetchResponse.Partition>();
        for (var topic : answer.responses()) {
            for (var row : topic.partitions()) rows.put(new Place(topic.topicId(), row.partitionIndex()), row);
        }
        for (InFlightBatch.Acks<R> each : sent) {
            var row = rows.get(Place.of(each.partition()));
            listener.acknowledged(each, row == null ? unanswered(each)
                    : refusal(each, row.acknowledgeErrorCode(), row.acknowledgeErrorMessage()));
        }
        boolean hasRecords = false;
        boolean hasErrors = false;
        for (TopicIdPartition each : wanted) {
            var row = rows.get(Place.of(each));
            if (row == null || row.errorCode() == Errors.NONE && row.acquiredRecords().isEmpty()) continue;
            hasRecords |= row.errorCode() == Errors.NONE;
            hasErrors |= row.errorCode() != Errors.NONE;
            listener.fetched(each, broker, row);
        }
        // A broker returns errors without waiting, so fetching again without a backoff would spin.
        if (hasErrors && !hasRecords) pause();
        else fetchesAnswered++;
    }

    /// Sends a ShareAcknowledge request.
    ///
    /// @param closes whether to close the session, which releases the member's remaining records
    /// @return a future that completes on the program's thread, after the listener was called
    CompletableFuture<Void> acknowledge(List<InFlightBatch.Acks<R>> acks, boolean closes) {
        List<InFlightBatch.Acks<R>> sent = sendable(acks, Errors.NOT_LEADER_OR_FOLLOWER);
        if (epoch == OPENS || sent.isEmpty() && !closes) return CompletableFuture.completedFuture(null);
        var request = new ShareAcknowledgeRequest(context.groupId(), member, closes ? CLOSES : nextEpoch(),
                sent.stream().anyMatch(it -> !it.renewed().isEmpty()),
                rows(ranges(sent), ShareAcknowledgeRequest.Topic::new, (index, ranges) ->
                        new ShareAcknowledgeRequest.Partition(index, ranges.stream()
                                .map(it -> new ShareAcknowledgeRequest.Acknowledgement(it.first(), it.last(),
                                        List.of(it.type())))
                                .toList())));
        int during = life;
        var heard = new CompletableFuture<Void>();
        sendRequest(request, (answer, failure) -> {
            acknowledged(during, (ShareAcknowledgeResponse) answer, failure, sent);
            heard.complete(null);
        });
        if (closes) lose();
        return heard;
    }

    private void acknowledged(
            int during, ShareAcknowledgeResponse answer, Throwable failure, List<InFlightBatch.Acks<R>> sent) {
        if (failure != null || answer.errorCode() != Errors.NONE) {
            failed(during, failure != null ? failure : refusal(answer.errorCode(), answer.errorMessage()), sent, true);
            return;
        }
        var rows = new HashMap<Place, ShareAcknowledgeResponse.Partition>();
        for (var topic : answer.responses()) {
            for (var row : topic.partitions()) rows.put(new Place(topic.topicId(), row.partitionIndex()), row);
        }
        for (InFlightBatch.Acks<R> each : sent) {
            var row = rows.get(Place.of(each.partition()));
            if (!each.renewed().isEmpty()) listener.lockedFor(answer.acquisitionLockTimeoutMs());
            listener.acknowledged(each, row == null
                    ? unanswered(each) : refusal(each, row.errorCode(), row.errorMessage()));
        }
    }

    /// Returns the acknowledgements to send. Without a session they fail instead, because the broker has released their
    /// records.
    private List<InFlightBatch.Acks<R>> sendable(List<InFlightBatch.Acks<R>> acks, short error) {
        if (epoch != OPENS) return acks;
        for (InFlightBatch.Acks<R> each : acks) listener.acknowledged(each, lost(each, error));
        return List.of();
    }

    /// @param isCommit whether the request was a ShareAcknowledge, for which Kafka's client reports a lost session as
    ///     NOT_LEADER_OR_FOLLOWER
    private void failed(int during, Throwable why, List<InFlightBatch.Acks<R>> sent, boolean isCommit) {
        if (during == life) lose();
        short error = why instanceof Refused refused ? refused.code() : Errors.NETWORK_EXCEPTION;
        boolean isLost = error == Errors.SHARE_SESSION_NOT_FOUND || error == Errors.INVALID_SHARE_SESSION_EPOCH;
        for (InFlightBatch.Acks<R> each : sent) {
            listener.acknowledged(each, isLost
                    ? lost(each, isCommit ? Errors.NOT_LEADER_OR_FOLLOWER : error)
                    : refusal(each, error, why.getMessage()));
        }
        if (!isLost) pause();
        if (!isLost && error != Errors.SHARE_SESSION_LIMIT_REACHED && (!isCommit || CoordinatorFinder.passes(why))) {
            listener.failed(why);
        }
    }

    private void lose() {
        listener.lost(broker);
        life++;
        epoch = OPENS;
        known = Set.of();
    }

    private void pause() {
        notBeforeMs = context.links().nowMs() + context.backoffMs();
    }

    private int nextEpoch() {
        int now = epoch;
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return now;
    }

    private void sendRequest(Request request, BiConsumer<Response, Throwable> heard) {
        // The request may be queued behind a fetch that waits at the broker.
        long timeoutMs = (long) context.settings().get(ConnectionSettings.REQUEST_TIMEOUT_MS)
                + context.settings().get(ConsumerSettings.FETCH_MAX_WAIT_MS);
        context.links().ask(role(), request, Short.MAX_VALUE, timeoutMs, listener::admits)
                .whenComplete((answer, failure) -> context.inbox().add(() -> heard.accept(answer, failure)));
    }

    /// Giving up a request ends the session, whose records are then delivered again. So a broker that still leads one
    /// of the partitions is waited for, and meanwhile the others are fetched from their new leaders.
    private BrokerRole role() {
        Endpoint at = endpoint;
        Set<TopicIdPartition> partitions = known;
        return context.leaders().role(at,
                _ -> partitions.stream().noneMatch(each -> context.leaders().isLedAt(each.topicPartition(), at)));
    }

    private record Place(Uuid topicId, int index) {
        static Place of(TopicIdPartition partition) {
            return new Place(wire(partition), partition.partition());
        }
    }

    private static Uuid wire(TopicIdPartition partition) {
        return new Uuid(partition.topicId().getMostSignificantBits(), partition.topicId().getLeastSignificantBits());
    }

    private static <R> Map<TopicIdPartition, List<InFlightBatch.Range>> ranges(List<InFlightBatch.Acks<R>> acks) {
        var all = new LinkedHashMap<TopicIdPartition, List<InFlightBatch.Range>>();
        for (var each : acks) all.computeIfAbsent(each.partition(), _ -> new ArrayList<>()).addAll(each.ranges());
        for (List<InFlightBatch.Range> each : all.values()) {
            each.sort(Comparator.comparingLong(InFlightBatch.Range::first));
        }
        return all;
    }

    private static <T, P> List<T> rows(
            Map<TopicIdPartition, List<InFlightBatch.Range>> all, BiFunction<Uuid, List<P>, T> topic,
            BiFunction<Integer, List<InFlightBatch.Range>, P> partition) {
        var byTopic = new LinkedHashMap<Uuid, List<P>>();
        all.forEach((each, ranges) ->
                byTopic.computeIfAbsent(wire(each),
                        _ -> new ArrayList<>()).add(partition.apply(each.partition(), ranges)));
        return byTopic.entrySet().stream().map(each -> topic.apply(each.getKey(), each.getValue())).toList();
    }

    private Refused refusal(short error, String words) {
        return new Refused(error, "group " + context.groupId(), words);
    }

    private static Refused refusal(InFlightBatch.Acks<?> of, short error, String words) {
        return error == Errors.NONE ? null : new Refused(error, of.partition().topicPartition().toString(), words);
    }

    private static Refused lost(InFlightBatch.Acks<?> of, short error) {
        return refusal(of, error, "the share session with the broker that delivered these records was lost; they will"
                + " be delivered again");
    }

    private static Refused unanswered(InFlightBatch.Acks<?> of) {
        return refusal(of, Errors.UNKNOWN_SERVER_ERROR,
                "the broker's response does not mention these acknowledgements");
    }
}
