package moldau.wire.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.message.ApiVersionsResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.FindCoordinatorResponse;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

class OlderBrokersTest {
    private static Fitting fit(Request request, int newest) {
        return OlderBrokers.fit(request, Map.of(request.api(),
                new ApiVersionsResponse.ApiVersion(request.api().key(), (short) 0, (short) newest)));
    }

    /// Requires that the older version can express every request that is sent.
    private static Response ask(Request request, int newest, Response... responses) {
        var fitting = (Fitting.Replaced) fit(request, newest);
        assertEquals(responses.length, fitting.requests().size());
        fitting.requests().forEach(each -> each.write(new WireWriter().begin(), newest));
        return fitting.join().apply(List.of(responses));
    }

    @Test
    void severalCoordinatorsAreFoundOneByOne() {
        var request = FindCoordinatorRequest.DEFAULT.withCoordinatorKeys(List.of("a", "b"));

        var found = (FindCoordinatorResponse) ask(request, 3, FindCoordinatorResponse.DEFAULT.withNodeId(1),
                FindCoordinatorResponse.DEFAULT.withNodeId(2));

        assertEquals(List.of("a1", "b2"), found.coordinators().stream().map(it -> it.key() + it.nodeId()).toList());
        assertNull(fit(request, 4));
    }

    @Test
    void stableOffsetsAreAskedForOnlyWhereTheBrokerKnowsThem() {
        var request = OffsetFetchRequest.DEFAULT.withRequireStable(true)
                .withGroups(List.of(OffsetFetchRequest.Group.DEFAULT.withGroupId("a")));

        Response found = ask(request, 5, OffsetFetchResponse.DEFAULT.withErrorCode(Errors.NOT_COORDINATOR));

        assertEquals(List.of(new OffsetFetchResponse.Group("a", List.of(), Errors.NOT_COORDINATOR)),
                ((OffsetFetchResponse) found).groups());
        assertTrue(((OffsetFetchRequest) ((Fitting.Replaced) fit(request, 7)).requests().getFirst()).requireStable());
    }

    @Test
    void aPositionThatWouldBeTakenForATimeIsRefused() {
        Map.of(-3L, "3.0", -4L, "3.5", -5L, "3.9", -6L, "4.2").forEach((position, release) -> {
            var request = ListOffsetsRequest.DEFAULT.withTopics(List.of(
                    new ListOffsetsRequest.Topic("t", List.of(new ListOffsetsRequest.Partition(0, -1, position)))));

            assertEquals(release, ((Fitting.Impossible) fit(request, 6)).release());
        });
    }

    @Test
    void usersOfZooKeeperHaveTheirOwnNames() {
        var listed = DescribeUserScramCredentialsResponse.DEFAULT.withResults(Stream.of("bob%40corp", "%C3%A9", "5%")
                .map(DescribeUserScramCredentialsResponse.User.DEFAULT::withUser).toList());

        var found = (DescribeUserScramCredentialsResponse) ask(DescribeUserScramCredentialsRequest.DEFAULT, 0, listed);

        assertEquals(List.of("bob@corp", "é", "5%"), found.results().stream().map(it -> it.user()).toList());
    }

    @Test
    void statesOfGroupsAreSpelledAsTheBrokerComparesThem() {
        var request = ListGroupsRequest.DEFAULT.withStatesFilter(List.of("empty", "PREPARINGREBALANCE", "assigning"));

        assertEquals(List.of(request.withStatesFilter(List.of("Empty", "PreparingRebalance", "assigning"))),
                ((Fitting.Replaced) fit(request.withTypesFilter(List.of("Classic")), 4)).requests());
    }
}
