package moldau.cli.mirror;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.Endpoint;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.net.Wait;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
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
        for (Endpoint broker : source.links().brokers()) {
            if (values(broker, topics).size() == topics.size()) continue;
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the source's broker at " + broker + " runs Apache"
                    + " Kafka or an older release, and cannot refuse producers")
                    .hint("instead", "revoke the permission Write at the source, and leave out " + OPTION);
        }
        for (String each : topics) source.alterConfigs(Admin.TOPIC, each, change(Admin.ConfigOp.SET, targetId), true);
    }

    /// Returns when every broker of the source refuses the producers of these topics.
    void raise(Collection<String> topics) {
        check(topics);
        for (String each : topics) {
            if (fenced.add(each)) source.alterConfigs(Admin.TOPIC, each, change(Admin.ConfigOp.SET, targetId));
        }
        Wait wait = Wait.on(source.links()).upTo(source.links().timeoutMs());
        for (Endpoint broker : source.links().brokers()) {
            if (!wait.until(() -> values(broker, topics).stream().allMatch(targetId::equals))) {
                throw new Unreachable("the source's broker at " + broker + " has not heard of the fence");
            }
        }
    }

    /// Removes the fence after a failed or cancelled promotion, so that the source's producers can write again.
    void lift() {
        for (String each : fenced) source.alterConfigs(Admin.TOPIC, each, change(Admin.ConfigOp.DELETE, null));
    }

    private static List<Admin.ConfigOp> change(byte operation, String value) {
        return List.of(new Admin.ConfigOp(TopicMirror.MOVED_TO, operation, value));
    }

    /// Returns one broker's value of the fence setting for each topic. A broker that lacks the setting returns none.
    private List<String> values(Endpoint broker, Collection<String> topics) {
        var request = DescribeConfigsRequest.DEFAULT.withResources(topics.stream().map(each ->
                new DescribeConfigsRequest.Resource(Admin.TOPIC, each, List.of(TopicMirror.MOVED_TO))).toList());
        var answer = (DescribeConfigsResponse) source.links().await(source.links().ask(broker, request));
        answer.results().forEach(each -> Refused.check(
                each.errorCode(), "topic " + each.resourceName() + " at the source", each.errorMessage()));
        return answer.results().stream().flatMap(each -> each.configs().stream())
                .map(DescribeConfigsResponse.Config::value).filter(Objects::nonNull).toList();
    }
}
