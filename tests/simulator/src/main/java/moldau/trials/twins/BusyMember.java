package moldau.trials.twins;

import java.util.List;
import java.util.Map;
import moldau.base.settings.Settings;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.client.config.AdminSettings;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.ConsumerGroupHeartbeatResponse;

/// A member of a consumer group that, like many libraries, sends no heartbeats while its application is busy.
final class BusyMember {
    static final String GROUP = "workers";

    private static final long BEAT_NANOS = 2 * TwinAdmin.SECOND;

    final SimHost host;
    private final Universe universe;
    private final TwinCluster cluster;
    private final Links links;
    private int epoch;
    private int expulsions;
    private long busyUntilNanos;
    private long acceptedNanos = -1;

    BusyMember(Universe universe, TwinCluster cluster, String name) {
        this.universe = universe;
        this.cluster = cluster;
        this.host = universe.host(name);
        // With a longer backoff than the default, our client does not say that it reconnects at once.
        var settings = Map.of("bootstrap.servers", cluster.bootstrap(), "reconnect.backoff.ms", "500");
        this.links = Links.of(host.boot(1), Settings.parse(AdminSettings.TABLE, settings).orThrow(), 60_000);
        universe.after(0, this::beat);
    }

    private void beat() {
        if (universe.nowNanos() < busyUntilNanos) {
            universe.after(busyUntilNanos - universe.nowNanos(), this::beat);
            return;
        }
        var request = ConsumerGroupHeartbeatRequest.DEFAULT.withGroupId(GROUP).withMemberId(host.name())
                .withMemberEpoch(epoch).withRebalanceTimeoutMs(300_000).withSubscribedTopicNames(List.of("jobs"))
                .withTopicPartitions(List.of());
        links.ask(cluster.leader(CoordinatorTopics.OFFSETS, 0), request).whenComplete((answer, _) -> {
            if (answer instanceof ConsumerGroupHeartbeatResponse it) heard(it);
            universe.after(BEAT_NANOS, this::beat);
        });
    }

    private void heard(ConsumerGroupHeartbeatResponse answer) {
        if (answer.errorCode() == Errors.NONE) {
            epoch = answer.memberEpoch();
            acceptedNanos = universe.nowNanos();
        } else if (answer.errorCode() == Errors.UNKNOWN_MEMBER_ID || answer.errorCode() == Errors.FENCED_MEMBER_EPOCH) {
            epoch = 0;
            expulsions++;
        }
    }

    void work(long nanos) {
        busyUntilNanos = universe.nowNanos() + nanos;
    }

    boolean isAcceptedSince(long nanos) {
        return acceptedNanos >= nanos;
    }

    int expulsions() {
        return expulsions;
    }
}
