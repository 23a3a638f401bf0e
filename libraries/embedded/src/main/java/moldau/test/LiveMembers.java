package moldau.test;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import moldau.base.Task;
import moldau.base.fault.Malformed;
import moldau.base.settings.Settings;
import moldau.broker.config.GroupCoordinatorSettings;
import moldau.broker.config.ShareGroupSettings;
import moldau.broker.connection.Apis;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.Request;
import moldau.broker.connection.Responder;
import moldau.wire.WireReader;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.SyncGroupRequest;

/// The group members that send heartbeats to a node. Clients keep the machine's time, so after a leap of the node's
/// clock each of them needs one more heartbeat before its session is judged. All times here are the machine's.
final class LiveMembers {
    /// The default of `heartbeat.interval.ms`. A member of a classic group does not tell the broker its own.
    private static final Duration CLASSIC_INTERVAL = Duration.ofSeconds(3);
    /// A member counts as silent after two intervals and this much, which allows for a busy machine.
    private static final Duration SLACK = Duration.ofSeconds(2);

    private final Map<Member, Heard> heard = new ConcurrentHashMap<>();
    private final long intervalNanos;

    private record Member(String group, String id) {}

    /// @param intervalNanos the member's heartbeat interval, or the longest pause that it was seen to make
    private record Heard(ClientConnection connection, long atNanos, long intervalNanos) {
        boolean isSilent() {
            return System.nanoTime() - atNanos > 2 * intervalNanos + SLACK.toNanos();
        }
    }

    LiveMembers(Settings node) {
        intervalNanos = 1_000_000L * Stream.of(GroupCoordinatorSettings.GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
                GroupCoordinatorSettings.GROUP_STREAMS_HEARTBEAT_INTERVAL_MS,
                ShareGroupSettings.GROUP_SHARE_HEARTBEAT_INTERVAL_MS).mapToInt(node::get).max().orElseThrow();
    }

    /// Whether every member that is not silent has had an answer to a heartbeat that arrived after `nanos`.
    boolean areHeardSince(long nanos) {
        return heard.values().stream().allMatch(each -> each.atNanos - nanos > 0 || each.isSilent());
    }

    /// Wraps `handlers` to record the heartbeats of group members.
    Apis before(Apis handlers) {
        return new Apis() {
            @Override
            public void handle(Request request, Responder responder) {
                handlers.handle(request, noting(request, responder));
            }

            @Override
            public void borrowEnds() {
                handlers.borrowEnds();
            }
        };
    }

    private Responder noting(Request request, Responder responder) {
        long classicNanos = CLASSIC_INTERVAL.toNanos();
        Noting noting = switch (question(request)) {
            case HeartbeatRequest it -> beat(request, responder, it.groupId(), it.memberId(), 0, classicNanos);
            case SyncGroupRequest it -> beat(request, responder, it.groupId(), it.memberId(), 0, classicNanos);
            case ConsumerGroupHeartbeatRequest it ->
                    beat(request, responder, it.groupId(), it.memberId(), it.memberEpoch(), intervalNanos);
            case ShareGroupHeartbeatRequest it ->
                    beat(request, responder, it.groupId(), it.memberId(), it.memberEpoch(), intervalNanos);
            case StreamsGroupHeartbeatRequest it ->
                    beat(request, responder, it.groupId(), it.memberId(), it.memberEpoch(), intervalNanos);
            case LeaveGroupRequest it -> {
                heard.remove(new Member(it.groupId(), it.memberId()));
                it.members().forEach(each -> heard.remove(new Member(it.groupId(), each.memberId())));
                yield null;
            }
            case null, default -> null;
        };
        return noting == null ? responder : noting;
    }

    /// Parses a request about group membership. Returns null for any other request, and for a malformed one, which its
    /// handler rejects.
    private static Object question(Request request) {
        try {
            return switch (request.api()) {
                case HEARTBEAT, SYNC_GROUP, LEAVE_GROUP, CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT,
                        STREAMS_GROUP_HEARTBEAT ->
                        request.api().readRequest(new WireReader(request.body().duplicate()), request.version());
                default -> null;
            };
        } catch (Malformed _) {
            return null;
        }
    }

    /// @param epoch negative for a member that leaves
    private Noting beat(Request request, Responder responder, String group, String id, int epoch, long usualNanos) {
        var member = new Member(group, id);
        if (epoch < 0) {
            heard.remove(member);
            return null;
        }
        long arrivedNanos = System.nanoTime();
        ClientConnection connection = request.client();
        return new Noting(responder, () -> {
            if (connection.isClosed()) return;
            heard.compute(member, (_, before) -> new Heard(connection, arrivedNanos, before == null ? usualNanos
                    : Math.max(before.intervalNanos, arrivedNanos - before.atNanos)));
            connection.whenClosed(this, () -> heard.values().removeIf(each -> each.connection == connection));
        });
    }

    /// A heartbeat counts when it is answered, because the coordinator has renewed the session by then.
    private record Noting(Responder client, Task answered) implements Responder {
        @Override
        public void send(Body body) {
            answered.run();
            client.send(body);
        }

        @Override
        public void nothing() {
            client.nothing();
        }

        @Override
        public void close(String why) {
            client.close(why);
        }

        @Override
        public void whenGone(Task task) {
            client.whenGone(task);
        }
    }
}
