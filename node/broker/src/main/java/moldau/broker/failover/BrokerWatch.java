package moldau.broker.failover;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.replication.AdaptiveTimeout;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.LeaderPins;
import moldau.state.cluster.Sorted;
import moldau.state.cluster.Symptom;
import moldau.state.cluster.TopicWriters;
import moldau.wire.Errors;
import moldau.wire.conversation.Link;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Observation;
import moldau.wire.message.BrokerHeartbeatResponse;

/// Watches a few peers and this broker itself, four times a second, and puts what it observes into the broker's
/// heartbeats. On the controller's loop.
public final class BrokerWatch {
    private static final int PULSE_MS = 250;
    /// The check interval while the cluster is too small for fast failover.
    private static final int IDLE_PULSE_MS = 1_000;
    /// A timer that fires this late shows that this node was paused, so its peers would wrongly look overdue.
    private static final int OWN_PAUSE_MS = 250;

    private final int self;
    private final String listener;
    private final Link.Way way;
    private final Supplier<ClusterImage> image;
    private final OwnWatch own;
    private final FailoverParts parts;
    private final AdaptiveTimeout delays = new AdaptiveTimeout();
    private final Map<Integer, WatchedPeer> peers = new TreeMap<>();
    private Sorted<Integer, BrokerImage> brokers;
    private boolean isWatching;
    private List<Observation> reported = List.of();
    private long newestFailoverMs;
    private Task onChange;
    private Loop.Timer timer;
    private long dueMs;

    /// @param listener the inter-broker listener
    /// @param way how to connect to other brokers from the controller's loop
    public BrokerWatch(
            int self, String listener, Link.Way way, Supplier<ClusterImage> image, OwnWatch own, FailoverParts parts) {
        this.self = self;
        this.listener = listener;
        this.way = way;
        this.image = image;
        this.own = own;
        this.parts = parts;
    }

    /// @param onChange runs when the controller should hear of something at once
    public void start(Task onChange) {
        this.onChange = onChange;
        parts.pins().setHeartbeatTrigger(() -> way.loop().insist(onChange));
        dueMs = way.clock().nowMs();
        pulse();
    }

    public void stop() {
        if (timer != null) timer.cancel();
        peers.values().forEach(WatchedPeer::close);
        peers.clear();
        isWatching = false;
    }

    /// Whether this broker and enough others take part in fast failover.
    public boolean isWatching() {
        return isWatching;
    }

    /// How long a silence must last at present to be suspicious.
    private long silenceTimeoutMs() {
        return delays.patienceMs(way.clock().nowMs());
    }

    /// Adds this broker's health observations and its pins to a heartbeat.
    ///
    /// @param intervalMs when the next heartbeat will follow
    public BrokerHeartbeatRequest testify(BrokerHeartbeatRequest heartbeat, long intervalMs) {
        reported = observe();
        parts.pins().retainIdempotent(each -> TopicWriters.areUnknown(image.get(), each));
        return parts.pins().addTo(heartbeat, LeaderPins.TOPICS_MAX).withObservations(reported)
                .withNextWithinMs(intervalMs + silenceTimeoutMs())
                .withNewestFailoverMs(newestFailoverMs);
    }

    public void heard(BrokerHeartbeatRequest heartbeat, long sentNanos, BrokerHeartbeatResponse answer) {
        if (answer.errorCode() == Errors.NONE) parts.lease().renew(answer, sentNanos, heartbeat.nextWithinMs());
        parts.pins().wanted(answer.handOver());
        parts.history().heard(answer.failovers());
        for (var each : answer.failovers()) newestFailoverMs = Math.max(newestFailoverMs, each.atMs());
    }

    private void pulse() {
        long nowMs = way.clock().nowMs();
        if (isWatching) delays.saw(nowMs - dueMs, nowMs);
        followImage();
        reportChanges();
        if (isWatching) own.pulse(nowMs);
        peers.forEach((id, each) -> each.pulse(brokers.get(id).fenced(), nowMs));
        int pauseMs = isWatching ? PULSE_MS : IDLE_PULSE_MS;
        dueMs = nowMs + pauseMs;
        timer = way.loop().at(way.clock().nanosIn(pauseMs), this::pulse);
    }

    private void followImage() {
        ClusterImage now = image.get();
        if (now.brokers() == brokers) return;
        brokers = now.brokers();
        isWatching = Watchers.includes(now, self);
        parts.lease().watched(isWatching);
        var before = new TreeMap<>(peers);
        peers.clear();
        for (BrokerImage each : Watchers.watchedBy(now, self)) {
            if (!(each.listener(listener) instanceof BrokerImage.Listener it)) continue;
            var at = new Endpoint(it.host(), it.port());
            boolean isKnown = before.get(each.id()) instanceof WatchedPeer known && known.is(each.epoch(), at);
            peers.put(each.id(), isKnown ? before.remove(each.id())
                    : new WatchedPeer(each.id(), each.epoch(), at, way, delays, this::reportChanges));
        }
        before.values().forEach(WatchedPeer::close);
    }

    private void reportChanges() {
        List<Observation> now = observe();
        parts.lease().deadPeers(now.stream().filter(each -> Symptom.of(each.symptom()) == Symptom.DEAD)
                .map(Observation::brokerId).collect(Collectors.toSet()));
        boolean isSame = now.size() == reported.size();
        for (int i = 0; isSame && i < now.size(); i++) {
            isSame = now.get(i).brokerId() == reported.get(i).brokerId()
                    && now.get(i).symptom() == reported.get(i).symptom();
        }
        if (!isSame) onChange.run();
    }

    private List<Observation> observe() {
        if (!isWatching) return List.of();
        long nowMs = way.clock().nowMs();
        if (nowMs - dueMs >= OWN_PAUSE_MS) {
            own.forget(nowMs);
            for (WatchedPeer each : peers.values()) each.forget(nowMs);
        }
        var found = new ArrayList<Observation>(0);
        if (own.observation(self, brokers.get(self).epoch(), nowMs) instanceof Observation it) found.add(it);
        for (WatchedPeer each : peers.values()) {
            if (each.observation(nowMs) instanceof Observation it) found.add(it);
        }
        return found;
    }
}
