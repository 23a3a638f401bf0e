package moldau.console.api;

import static moldau.http.CallerClients.ifAllowed;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.http.CallerClients;
import moldau.http.Refusal;
import moldau.status.GroupView;
import moldau.status.Outage;
import moldau.status.Retention;
import moldau.status.TopicView;
import moldau.status.WrittenAt;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// The cached views of topics and groups, which a caller's pages share. During an [Outage] no page waits for a view: it
/// gets what the console's own broker knows, and the rest is marked as unknown.
final class Views {
    /// How long views keep being refreshed after the last request. This is longer than the time range of their charts.
    private static final long LINGER_MS = 5 * 60_000;
    /// How long to wait for a result before checking for an outage. A page can ping the brokers, wait this long twice,
    /// and still respond within a second.
    private static final long PATIENCE_MS = 200;

    private final CallerClients cluster;
    private final BrokerReachability reachability;
    private final CachedView<TopicView> topics;
    private final CachedView<GroupView> groups;

    Views(CallerClients cluster, NodeMemory memory) {
        this.cluster = cluster;
        this.reachability = new BrokerReachability(cluster, memory);
        var writtenAt = new WrittenAt(cluster::recordTimes);
        topics = new CachedView<>(TopicView.AXIS.stepMs(), before ->
                TopicView.next(cluster.admin(), cluster.quickAdmin(), outage(), before),
                TopicView::isWhole).lingers(LINGER_MS);
        var retention = new Retention();
        groups = new CachedView<>(GroupView.AXIS.stepMs(), before ->
                GroupView.next(cluster.admin(), writtenAt, retention, topics.get(), outage(), before),
                GroupView::isWhole).lingers(LINGER_MS);
    }

    Outage outage() {
        return reachability.outage();
    }

    /// Runs a query that depends on other nodes. Returns null if an outage delays it.
    <T> T unlessOutage(Supplier<T> question) {
        return unless(() -> outage().isAny(), question);
    }

    /// Like [#unlessOutage], but also gives up if a partition has no leader, which can block requests to a coordinator.
    <T> T unlessOutage(TopicView known, Supplier<T> question) {
        return unless(() -> outage().isAny() || known.hasLeaderless(), question);
    }

    private static <T> T unless(BooleanSupplier isHeldUp, Supplier<T> question) {
        var answer = new FutureTask<>(question::get);
        Thread.ofVirtual().start(answer);
        try {
            while (true) {
                try {
                    return answer.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    if (isHeldUp.getAsBoolean()) return null;
                }
            }
        } catch (InterruptedException _) {
            throw Unreachable.interrupted();
        } catch (ExecutionException e) {
            boolean mayPass = e.getCause() instanceof Unreachable
                    || e.getCause() instanceof Refused refused && Errors.retriable(refused.code());
            if (mayPass && isHeldUp.getAsBoolean()) return null;
            if (e.getCause() instanceof Error error) throw error;
            throw (RuntimeException) e.getCause();
        } finally {
            answer.cancel(true);
        }
    }

    TopicView topics() {
        return orOutline(unlessOutage(topics::get));
    }

    /// Returns the topics with their sizes and end offsets, as far as the leaders respond.
    TopicView wholeTopics() {
        return orOutline(unlessOutage(topics::whole));
    }

    private TopicView orOutline(TopicView view) {
        if (view != null) return view;
        topics.refreshSoon();
        return TopicView.outline(cluster.quickAdmin());
    }

    GroupView groups() {
        return groups(topics());
    }

    GroupView groups(TopicView known) {
        GroupView view = unlessOutage(known, groups::get);
        return view != null ? view : GroupView.unknown(groups.soon());
    }

    /// Returns the id of a broker that is expected to respond.
    String anyBroker() {
        List<Integer> brokers = outage().responding(topics().brokers());
        if (brokers.isEmpty()) throw new Refusal(503, "no broker responds at its advertised address");
        return Integer.toString(brokers.getFirst());
    }

    /// Computes one section of a page. If the caller is not authorized or an outage delays it, returns the reason
    /// instead.
    Map<String, Object> part(Supplier<Map<String, Object>> part) {
        try {
            return Objects.requireNonNullElse(unlessOutage(() -> ifAllowed(part)),
                    Map.of("unavailable", Outage.NO_RESPONSE));
        } catch (Refused e) {
            if (e.code() != Errors.UNSUPPORTED_VERSION) throw e;
            return Map.of("unavailable", "Not shown: " + e.words() + '.');
        }
    }

    /// As [#part], for a part that only the active controller knows.
    Map<String, Object> partOfController(Supplier<Map<String, Object>> part) {
        return outage().hasNoController() ? Map.of("unavailable", Outage.NO_CONTROLLER) : part(part);
    }

    /// Returns the partitions of a topic whose leaders are expected to respond.
    List<TopicPartition> reachable(MetadataResponse.Topic topic) {
        return TopicView.led(List.of(topic), outage());
    }

    /// Returns the partitions whose leaders are expected to respond, of all topics that the caller may see.
    List<TopicPartition> reachable() {
        return TopicView.led(cluster.quickAdmin().topics().list(), outage());
    }

    /// Returns the cached view of the groups, or null if there is none after a short wait.
    GroupView groupsSoon() {
        return groups.soon();
    }

    /// Invalidates the cached views after a change through this console, so that the next request shows the change.
    void forget() {
        topics.forget();
        groups.forget();
    }
}
