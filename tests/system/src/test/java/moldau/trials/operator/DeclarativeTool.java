package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import moldau.base.sim.Chance;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.inventory.CarriedSettings;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.AlterConfigsRequest;
import moldau.wire.message.AlterConfigsResponse;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeConfigsResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.mirror.TopicMirror;

/// A tool that enforces its own list of settings on every topic of a cluster, also in the middle of a command.
///
/// It declares an index interval, which it keeps changing, and the values that a topic has for the settings that
/// decide about its records, as the manual asks for. It removes all else that is listed as the topic's own.
final class DeclarativeTool {
    private static final String INDEX_INTERVAL = "index.interval.bytes";
    private static final byte SET_ON_TOPIC = 1;
    /// The rounds begin a millisecond apart, and slow down until they cover the longest commands.
    private static final long PAUSE_NANOS_MAX = 4_000 * Workplace.MILLI;

    private final Workplace at;
    private final OperatedSite site;
    private final Chance chance;
    private final Links links;
    /// Counts the starts and stops, so that a round that was planned before one of them is dropped.
    private int shift;
    private int unanswered;

    enum Way {
        /// Sets what differs and deletes the rest by IncrementalAlterConfigs, as the Topic Operator does.
        STRIMZI,
        /// Replaces all settings by AlterConfigs, as the Kafka provider does.
        TERRAFORM;

        Request request(String topic, Map<String, String> own, Map<String, String> declared) {
            if (this == TERRAFORM) {
                var all = declared.entrySet().stream()
                        .map(it -> new AlterConfigsRequest.Config(it.getKey(), it.getValue())).toList();
                return AlterConfigsRequest.DEFAULT.withResources(
                        List.of(new AlterConfigsRequest.Resource(AdminConfigs.TOPIC, topic, all)));
            }
            var changes = Stream.concat(own.keySet().stream(), declared.keySet().stream()).distinct()
                    .filter(key -> !Objects.equals(own.get(key), declared.get(key)))
                    .map(key -> new IncrementalAlterConfigsRequest.Config(key,
                            declared.containsKey(key) ? ConfigOp.SET : ConfigOp.DELETE, declared.get(key)));
            return IncrementalAlterConfigsRequest.DEFAULT.withResources(
                    List.of(new IncrementalAlterConfigsRequest.Resource(AdminConfigs.TOPIC, topic, changes.toList())));
        }
    }

    DeclarativeTool(Workplace at, OperatedSite site) {
        this.at = at;
        this.site = site;
        this.chance = new Chance(at.universe.seed(), "declarative tool of " + site, 0);
        this.links = site.admin.openAnother(Map.of("bootstrap.servers", site.at(OperatedSite.OPEN_PORT))).links();
    }

    static Map<String, String> own(List<DescribeConfigsResponse.Config> described) {
        return CarriedSettings.values(described.stream().filter(it -> it.configSource() == SET_ON_TOPIC).toList());
    }

    static short error(Response response) {
        return response instanceof AlterConfigsResponse it ? it.responses().getFirst().errorCode()
                : ((IncrementalAlterConfigsResponse) response).responses().getFirst().errorCode();
    }

    /// Lets rounds run until [#stop].
    ///
    /// @param changesSettings whether the operator is about to change declared settings. A replacement that crosses
    ///     such a change would undo it, as on any Kafka cluster.
    void start(boolean changesSettings) {
        plan(++shift, !changesSettings, Workplace.MILLI);
    }

    void stop() {
        shift++;
        awaitAnswers();
    }

    /// Runs a whole round in each way, while the operator does nothing.
    void enforceNow() {
        awaitAnswers();
        for (Way each : Way.values()) {
            round(each);
            awaitAnswers();
        }
    }

    private void awaitAnswers() {
        assertTrue(at.universe.runUntil(() -> unanswered == 0, 60_000 * Workplace.MILLI), "the tool gets no answer");
    }

    private void plan(int ofShift, boolean mayReplace, long pauseNanos) {
        at.universe.after(chance.below(2 * pauseNanos), () -> {
            if (ofShift != shift) return;
            if (unanswered == 0) round(mayReplace && chance.below(2) == 0 ? Way.TERRAFORM : Way.STRIMZI);
            plan(ofShift, mayReplace, Math.min(PAUSE_NANOS_MAX, 3 * pauseNanos));
        });
    }

    private void round(Way way) {
        var topics = Workplace.TOPICS.keySet().stream().flatMap(each -> Stream.of(each, each + "-old"))
                .filter(site::has).map(each -> new DescribeConfigsRequest.Resource(AdminConfigs.TOPIC, each, null))
                .toList();
        if (topics.isEmpty()) return;
        ask(DescribeConfigsRequest.DEFAULT.withResources(topics), answer -> ((DescribeConfigsResponse) answer)
                .results().stream().filter(each -> each.errorCode() == Errors.NONE)
                .forEach(each -> enforce(each, way)));
    }

    private void enforce(DescribeConfigsResponse.Resource topic, Way way) {
        Map<String, String> own = own(topic.configs());
        Map<String, String> all = CarriedSettings.values(topic.configs());
        assertTrue(own.keySet().stream().noneMatch(each -> each.startsWith("moldau.")), "the tool reads " + own);
        var declared = new TreeMap<>(own);
        declared.keySet().retainAll(CarriedSettings.OF_RECORDS);
        declared.put(INDEX_INTERVAL, Integer.toString(4_000 + chance.below(100)));
        ask(way.request(topic.resourceName(), own, declared), answer -> {
            if (error(answer) == Errors.UNKNOWN_TOPIC_OR_PARTITION) return;
            assertEquals(Errors.NONE, error(answer), () -> way + " is refused at " + site + ": " + answer);
            if (all.containsKey(TopicMirror.NAME)) at.saw(way + " met a mirrored topic");
            if (all.containsKey(TopicMirror.PROMOTED_AT)) at.saw(way + " met a promoted topic");
            if (all.containsKey(TopicMirror.MOVED_TO)) at.saw(way + " met a fence");
            if (all.containsKey(TopicState.RESTORE_FROM)) at.saw(way + " met a restore");
        });
    }

    /// A future would swallow what a check throws, so the answer is looked at outside of it.
    private void ask(Request request, Consumer<Response> then) {
        unanswered++;
        var answer = links.ask(links.bootstrap().getFirst(), request);
        answer.whenComplete((_, _) -> at.universe.after(0, () -> {
            unanswered--;
            then.accept(answer.join());
        }));
    }
}
