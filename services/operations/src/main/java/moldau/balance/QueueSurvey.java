package moldau.balance;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import moldau.base.Endpoint;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.ListConfigResourcesRequest;
import moldau.wire.message.ListConfigResourcesResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Finds the topics of the share groups that have delays, backoff, a time to live or order by key. A partition's leader
/// enforces these, and a broker of Apache Kafka does not.
final class QueueSurvey {
    /// The share group settings that only Moldau enforces, each with the value that turns it off.
    private static final Map<String, String> GUARANTEES = Map.of("moldau.share.not.before.header", "",
            "moldau.share.retry.backoff.ms", "0", "moldau.share.order.by.key", "false", "moldau.share.ttl.ms", "-1");
    /// This topic must stay on Moldau's brokers too, because Apache Kafka's share coordinator forgets finished records
    /// that follow waiting ones.
    private static final String SHARE_STATE = "__share_group_state";

    private final BiFunction<Endpoint, Request, CompletableFuture<Response>> ask;
    private final Endpoint broker;
    private final Set<String> topics = new HashSet<>();
    private boolean isWhole = true;

    /// @param broker one that runs Moldau, because Apache Kafka does not show these settings
    QueueSurvey(BiFunction<Endpoint, Request, CompletableFuture<Response>> ask, Endpoint broker) {
        this.ask = ask;
        this.broker = broker;
    }

    /// Returns which topics may be such queues. If the topics of a group are not known, that is every topic.
    CompletableFuture<Predicate<String>> take() {
        return ask.apply(broker, ListConfigResourcesRequest.DEFAULT.withResourceTypes(List.of(Admin.GROUP)))
                .thenCompose(response -> {
                    var answer = (ListConfigResourcesResponse) response;
                    Refused.check(answer.errorCode(), "the list of groups", null);
                    List<String> keys = GUARANTEES.keySet().stream().sorted().toList();
                    return LayoutSurvey.describe(request -> ask.apply(broker, request), answer.configResources()
                            .stream().map(each -> new DescribeConfigsRequest.Resource(Admin.GROUP, each.resourceName(),
                                    keys)).toList());
                })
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
        return ask.apply(broker, FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(List.of(group)))
                .thenCompose(answer -> {
                    var it = ((FindCoordinatorResponse) answer).coordinators().getFirst();
                    Refused.check(it.errorCode(), "group " + group, it.errorMessage());
                    return ask.apply(new Endpoint(it.host(), it.port()), new DescribeShareGroupOffsetsRequest(
                            List.of(new DescribeShareGroupOffsetsRequest.Group(group, null))));
                })
                .thenAccept(answer -> {
                    var it = ((DescribeShareGroupOffsetsResponse) answer).groups().getFirst();
                    // The jobs of a group that has not consumed yet may wait in any topic.
                    isWhole &= it.errorCode() == Errors.NONE && !it.topics().isEmpty();
                    it.topics().forEach(each -> topics.add(each.topicName()));
                });
    }
}
