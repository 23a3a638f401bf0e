package moldau.cli.mirror;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.base.Endpoint;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.net.Wait;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.mirror.TopicMirror;

/// Makes a mirror's topics refuse producers at a source that runs Moldau. A producer that was forgotten in a move then
/// gets an error, instead of writing records that nobody reads.
final class SourceFence {
    static final String OPTION = "--fence-source";
    static final String LEAVE_OPEN = "--leave-source-open";

    private final ClusterAdmin source;
    private final String targetId;
    /// The topics that this command has fenced, or may have.
    private final Set<String> fenced = new TreeSet<>();

    SourceFence(ClusterAdmin source, ClusterAdmin target) {
        this.source = source;
        this.targetId = target.nodes().describe().clusterId();
    }

    /// Whether all brokers of the source run Moldau.
    boolean isKnownTo(Collection<String> topics) {
        return values(topics).values().stream().allMatch(values -> values.size() == topics.size());
    }

    /// Validates that the source supports and permits fencing these topics, and changes nothing.
    void check(Collection<String> topics) {
        values(topics).forEach((broker, values) -> {
            if (values.size() == topics.size()) return;
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the source's broker at " + broker + " runs Apache"
                    + " Kafka or an older release, and cannot refuse producers")
                    .hint("instead", "revoke the permission Write at the source, and leave out " + OPTION);
        });
        try {
            alter(topics, targetId, true);
        } catch (Refused refused) {
            throw Failure.of(Exit.FAILED, MirrorCommand.FAILED, "the source cannot be closed to producers: "
                    + refused.getMessage())
                    .hint("the source's user needs", "AlterConfigs on the topics")
                    .hint("if its producers are stopped", "add " + LEAVE_OPEN);
        }
    }

    /// Returns when every broker of the source refuses the producers of these topics.
    void raise(Collection<String> topics) {
        check(topics);
        List<String> open = topics.stream().filter(each -> !fenced.contains(each)).toList();
        fenced.addAll(open);
        alter(open, targetId, false);
        Wait wait = source.waiting().upTo(source.timeoutMs());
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
        byte operation = value == null ? ConfigOp.DELETE : ConfigOp.SET;
        var changes = new TreeMap<String, List<ConfigOp>>();
        topics.forEach(each -> changes.put(each, List.of(new ConfigOp(TopicMirror.MOVED_TO, operation, value))));
        source.configs().alter(AdminConfigs.TOPIC, changes, validateOnly).await().all();
    }

    /// Returns each broker's value of the fence setting for each topic. A broker that lacks the setting returns none.
    private Map<Endpoint, List<String>> values(Collection<String> topics) {
        return source.configs().describeRequest(AdminConfigs.TOPIC, topics, List.of(TopicMirror.MOVED_TO))
                .map(SourceFence::fences).toEachAddress(source.nodes().addresses().values()).await().all();
    }

    private static List<String> fences(List<DescribeConfigsResponse.Resource> results) {
        results.forEach(each -> Refused.check(
                each.errorCode(), "topic " + each.resourceName() + " at the source", each.errorMessage()));
        return results.stream().flatMap(each -> each.configs().stream())
                .map(DescribeConfigsResponse.Config::value).filter(Objects::nonNull).toList();
    }
}
