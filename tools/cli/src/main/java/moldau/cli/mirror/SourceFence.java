package moldau.cli.mirror;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.BulkConfigs;
import moldau.client.net.Links;
import moldau.client.net.Wait;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.Response;
import moldau.wire.mirror.TopicMirror;

/// Makes a mirror's topics refuse producers at a source that runs Moldau. A producer that was forgotten in a move then
/// gets an error, instead of writing records that nobody reads.
final class SourceFence {
    static final String OPTION = "--fence-source";

    private final Admin source;
    private final String targetId;
    /// The topics that this command has fenced, or may have.
    private final Set<String> fenced = new TreeSet<>();

    SourceFence(Admin source, Admin target) {
        this.source = source;
        this.targetId = target.describeCluster().clusterId();
    }

    /// Validates that the source supports and permits fencing these topics, and changes nothing.
    void check(Collection<String> topics) {
        values(topics).forEach((broker, values) -> {
            if (values.size() == topics.size()) return;
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the source's broker at " + broker + " runs Apache"
                    + " Kafka or an older release, and cannot refuse producers")
                    .hint("instead", "revoke the permission Write at the source, and leave out " + OPTION);
        });
        alter(topics, targetId, true);
    }

    /// Returns when every broker of the source refuses the producers of these topics.
    void raise(Collection<String> topics) {
        check(topics);
        List<String> open = topics.stream().filter(each -> !fenced.contains(each)).toList();
        fenced.addAll(open);
        alter(open, targetId, false);
        Wait wait = Wait.on(source.links()).upTo(source.links().timeoutMs());
        while (true) {
            Map<Endpoint, List<String>> behind = values(topics);
            behind.values().removeIf(values -> values.stream().allMatch(targetId::equals));
            if (behind.isEmpty()) return;
            Endpoint broker = behind.keySet().iterator().next();
            if (wait.again()) continue;
            throw new Unreachable("the source's broker at " + broker + " has not heard of the fence");
        }
    }

    /// Removes the fence after a failed or cancelled promotion, so that the source's producers can write again.
    void lift() {
        alter(fenced, null, false);
    }

    /// @param value null removes the fence
    private void alter(Collection<String> topics, String value, boolean validateOnly) {
        byte operation = value == null ? Admin.ConfigOp.DELETE : Admin.ConfigOp.SET;
        var changes = new TreeMap<String, List<Admin.ConfigOp>>();
        topics.forEach(each -> changes.put(each, List.of(new Admin.ConfigOp(TopicMirror.MOVED_TO, operation, value))));
        new BulkConfigs(source.links()).alter(Admin.TOPIC, changes, validateOnly).await().all();
    }

    /// Returns each broker's value of the fence setting for each topic. A broker that lacks the setting returns none.
    private Map<Endpoint, List<String>> values(Collection<String> topics) {
        var request = DescribeConfigsRequest.DEFAULT.withResources(topics.stream().map(each ->
                new DescribeConfigsRequest.Resource(Admin.TOPIC, each, List.of(TopicMirror.MOVED_TO))).toList());
        Links links = source.links();
        var asked = new LinkedHashMap<Endpoint, CompletableFuture<Response>>();
        for (Endpoint each : links.brokers()) asked.put(each, links.ask(each, request));
        var values = new LinkedHashMap<Endpoint, List<String>>();
        asked.forEach((broker, answer) -> values.put(broker, values((DescribeConfigsResponse) links.await(answer))));
        return values;
    }

    private static List<String> values(DescribeConfigsResponse answer) {
        answer.results().forEach(each -> Refused.check(
                each.errorCode(), "topic " + each.resourceName() + " at the source", each.errorMessage()));
        return answer.results().stream().flatMap(each -> each.configs().stream())
                .map(DescribeConfigsResponse.Config::value).filter(Objects::nonNull).toList();
    }
}
