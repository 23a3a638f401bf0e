package moldau.balance;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsResponse;

/// Finds the topics of the share groups that have delays, backoff, a time to live or order by key. A partition's leader
/// enforces these, and a broker of Apache Kafka does not.
final class QueueSurvey {
    /// The share group settings that only Moldau enforces, each with the value that turns it off.
    private static final Map<String, String> GUARANTEES = Map.of("moldau.share.not.before.header", "",
            "moldau.share.retry.backoff.ms", "0", "moldau.share.order.by.key", "false", "moldau.share.ttl.ms", "-1");
    /// This topic must stay on Moldau's brokers too, because Apache Kafka's share coordinator forgets finished records
    /// that follow waiting ones.
    private static final String SHARE_STATE = "__share_group_state";

    private final ClusterAdmin admin;
    private final BrokerRoute route;
    private final Endpoint broker;
    private final Set<String> topics = new HashSet<>();
    private boolean isWhole = true;

    /// @param broker one that runs Moldau, because Apache Kafka does not show these settings
    QueueSurvey(ClusterAdmin admin, BrokerRoute route, Endpoint broker) {
        this.admin = admin;
        this.route = route;
        this.broker = broker;
    }

    /// Returns which topics may be such queues. If the topics of a group are not known, that is every topic.
    CompletableFuture<Predicate<String>> take() {
        List<String> keys = GUARANTEES.keySet().stream().sorted().toList();
        var survey = new SettingsSurvey(admin, request -> route.ask(broker, request));
        return route.ask(broker, admin.configs().listRequest(List.of(AdminConfigs.GROUP)))
                .thenCompose(answer -> survey.of(AdminConfigs.GROUP,
                        AdminConfigs.listed(answer).stream().map(AdminConfigs.Resource::name).toList(), keys))
                .thenCompose(groups -> {
                    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
                    for (DescribeConfigsResponse.Resource each : groups) {
                        if (!LayoutSurvey.asksFor(GUARANTEES, each)) continue;
                        done = done.thenCompose(_ -> addTopics(each.resourceName()));
                    }
                    return done;
                })
                .handle((_, failure) -> {
                    RuntimeException cause = failure == null ? null : BalanceClient.cause(failure);
                    if (cause != null && !(cause instanceof Refused || cause instanceof Unreachable)) throw cause;
                    return cause == null && isWhole ? topics::contains : _ -> true;
                });
    }

    private CompletableFuture<Void> addTopics(String group) {
        topics.add(SHARE_STATE);
        return route.ask(broker, admin.groups().coordinatorRequest(group))
                .thenCompose(at -> route.ask(at, admin.shareOffsets().describeRequest(group)))
                .thenAccept(it -> {
                    // The jobs of a group that has not consumed yet may wait in any topic.
                    isWhole &= it.errorCode() == Errors.NONE && !it.topics().isEmpty();
                    it.topics().forEach(each -> topics.add(each.topicName()));
                });
    }
}
