package moldau.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.ListConfigResourcesRequest;
import moldau.wire.message.ListConfigResourcesResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

/// Which topics stay off Apache Kafka's brokers for the sake of the share group `workers`.
class QueueSurveyTest {
    private static final List<String> ALL = List.of("jobs", "other", "__share_group_state");

    private final Map<String, String> settings = new HashMap<>(Map.of("moldau.share.ttl.ms", "-1"));
    private List<String> consumed = List.of("jobs");
    private short settingsError = Errors.NONE;

    private Response answer(Request request) {
        return switch (request) {
            case ListConfigResourcesRequest _ -> ListConfigResourcesResponse.DEFAULT.withConfigResources(
                    List.of(new ListConfigResourcesResponse.ConfigResource("workers", AdminConfigs.GROUP)));
            case DescribeConfigsRequest _ -> DescribeConfigsResponse.DEFAULT.withResults(List.of(
                    DescribeConfigsResponse.Resource.DEFAULT.withResourceName("workers").withErrorCode(settingsError)
                            .withConfigs(settings.entrySet().stream().map(each -> DescribeConfigsResponse.Config.DEFAULT
                                    .withName(each.getKey()).withValue(each.getValue())).toList())));
            case FindCoordinatorRequest _ -> FindCoordinatorResponse.DEFAULT.withCoordinators(
                    List.of(FindCoordinatorResponse.Coordinator.DEFAULT.withHost("localhost").withPort(1)));
            default -> DescribeShareGroupOffsetsResponse.DEFAULT.withGroups(List.of(
                    DescribeShareGroupOffsetsResponse.Group.DEFAULT.withTopics(consumed.stream()
                            .map(DescribeShareGroupOffsetsResponse.Topic.DEFAULT::withTopicName).toList())));
        };
    }

    private List<String> guarded() {
        var route = new BrokerRoute() {
            @Override
            public <V> CompletableFuture<V> ask(Endpoint broker, AdminRequest<V> request) {
                return request.sendBy(it -> CompletableFuture.completedFuture(answer(it)));
            }
        };
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", "localhost:1"))) {
            var survey = new QueueSurvey(admin, route, new Endpoint("localhost", 1));
            return ALL.stream().filter(survey.take().join()).toList();
        }
    }

    @Test
    void onlyTheTopicsOfAGroupWithAGuaranteeAreGuarded() {
        assertEquals(List.of(), guarded());

        settings.put("moldau.share.order.by.key", "true");
        assertEquals(List.of("jobs", "__share_group_state"), guarded());
    }

    @Test
    void whatIsNotKnownGuardsEveryTopic() {
        settingsError = Errors.GROUP_AUTHORIZATION_FAILED;
        assertEquals(ALL, guarded());

        settingsError = Errors.NONE;
        settings.put("moldau.share.not.before.header", "due");
        consumed = List.of();
        assertEquals(ALL, guarded());
    }
}
