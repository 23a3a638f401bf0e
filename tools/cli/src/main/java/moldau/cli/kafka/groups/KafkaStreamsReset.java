package moldau.cli.kafka.groups;

import java.io.PrintStream;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.cli.kafka.tool.Tool;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Terminal;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription;
import moldau.status.StreamsTopics;
import moldau.wire.Errors;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;

/// `kafka-streams-application-reset.sh`: resets a Streams application's input offsets, and deletes its internal topics.
public final class KafkaStreamsReset {
    private static final List<String> SCENARIOS = List.of(
            "--to-offset", "--to-datetime", "--by-duration", "--to-earliest", "--to-latest", "--from-file",
                    "--shift-by");

    private final Terminal terminal;
    private final PrintStream out;
    private final Arguments given;
    private final ClusterAdmin admin;
    private final String id;
    private final boolean isDry;

    private KafkaStreamsReset(Terminal terminal, Arguments given, ClusterAdmin admin) {
        this.terminal = terminal;
        this.out = terminal.out();
        this.given = given;
        this.admin = admin;
        this.id = given.get("--application-id", "");
        this.isDry = given.has("--dry-run");
    }

    private static Grammar grammar() {
        return new Grammar("kafka-streams-application-reset.sh --application-id ID [--input-topics a,b] [--dry-run]",
                Grammar.Voice.KAFKAS)
                .value("--application-id", "id", "REQUIRED: the application.id of the application")
                .connection("--bootstrap-server", "host:port,...",
                        "the brokers to connect to (default: localhost:9092)")
                .connection("--command-config", "file", "a properties file with client settings, such as TLS and SASL")
                .connection("--config-file", "file", "an older name of --command-config")
                .value("--input-topics", "a,b", "the input topics to reset (default position: the earliest offset)")
                .value("--intermediate-topics", "a,b", "the intermediate topics, which are skipped to their end")
                .value("--internal-topics", "a,b", "the internal topics to delete (default: all of the application's)")
                .flag("--to-earliest", "reset to the earliest offset").flag("--to-latest", "reset to the latest offset")
                .value("--to-offset", "offset", "reset to this offset")
                .value("--shift-by", "count", "move the offsets by this number, which can be negative")
                .value("--to-datetime", "time", "reset to this time, such as 2026-11-01T00:00:00.000")
                .value("--by-duration", "duration", "reset to this long before now, such as P1DT2H")
                .value("--from-file", "file", "reset to the offsets in a CSV file of topic,partition,offset")
                .flag("--force", "first remove the remaining members from the group")
                .flag("--dry-run", "show what would be done, and change nothing")
                .flag("--help", "show this help");
    }

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Tool.readAny(terminal, grammar(), words);
        if (given == null) return Exit.OK;
        Tool.needs(given, "--application-id");
        for (String each : SCENARIOS) {
            Tool.conflicts(given, each, SCENARIOS.stream().filter(other -> !other.equals(each)).toArray(String[]::new));
        }
        var settings = Tool.settings(given, given.has("--command-config") ? "--command-config" : "--config-file");
        try (var cluster = new ClusterClients(given.get("--bootstrap-server", "localhost:9092"), settings)) {
            cluster.patient(terminal.err(), -1);
            return new KafkaStreamsReset(terminal, given, cluster.admin()).reset() ? Exit.OK : Exit.FAILED;
        } catch (Refused | Unreachable | IllegalArgumentException e) {
            terminal.err().println("ERROR: " + Tool.words(e));
            return Exit.FAILED;
        }
    }

    private List<String> listed(String option) {
        return given.all(option).stream().flatMap(each -> Stream.of(each.split(","))).map(String::trim)
                .filter(each -> !each.isEmpty()).toList();
    }

    /// @return whether all topics that were named exist
    private boolean reset() {
        List<String> topics = admin.topics().list().stream().map(MetadataResponse.Topic::name).toList();
        SortedSet<String> internal = internal(topics);
        empty();
        if (isDry) {
            out.println("----Dry run displays the actions which will be performed when running Streams Reset Tool----");
        }
        boolean areAllThere = seek(topics);
        out.println("Deleting " + (given.has("--internal-topics") ? "specified" : "inferred") + " internal topics "
                + internal);
        if (!isDry) admin.topics().deleteAll(internal).all();
        out.println("Done.");
        return areAllThere;
    }

    /// Returns the internal topics to delete. It is called before any change, so that a wrong name changes nothing.
    private SortedSet<String> internal(List<String> topics) {
        SortedSet<String> internal = StreamsTopics.of(id,
                admin.groups().list(List.of(), List.of()).stream().map(ListGroupsResponse.Group::groupId).toList(),
                        topics);
        internal.removeAll(listed("--input-topics"));
        internal.removeAll(listed("--intermediate-topics"));
        if (!given.has("--internal-topics")) return internal;
        for (String each : listed("--internal-topics")) {
            if (internal.contains(each)) continue;
            throw new IllegalArgumentException(each + " is not an internal topic of " + id
                    + "; its internal topics are " + internal);
        }
        return new TreeSet<>(listed("--internal-topics"));
    }

    private void empty() {
        List<String> members;
        try {
            members = admin.groups().describe(id).members().stream().map(GroupDescription.Member::id).toList();
        } catch (Refused refused) {
            if (refused.code() == Errors.GROUP_ID_NOT_FOUND) return;
            throw refused;
        }
        if (members.isEmpty()) return;
        if (!given.has("--force")) {
            throw new IllegalArgumentException("Consumer group '" + id + "' is still active and has these members: "
                    + members + ". Stop all instances, or use --force to remove members that have already stopped.");
        }
        out.println("Force deleting all active members in the group: " + id);
        if (!isDry) admin.groups().remove(id, members);
    }

    private boolean seek(List<String> existing) {
        List<String> inputs = listed("--input-topics");
        List<String> between = listed("--intermediate-topics");
        if (inputs.isEmpty() && between.isEmpty()) {
            out.println("No input or intermediate topics specified. Skipping seek.");
            return true;
        }
        if (!inputs.isEmpty()) out.println("Reset-offsets for input topics " + inputs);
        if (!between.isEmpty()) out.println("Seek-to-end for intermediate topics " + between);
        List<TopicPartition> read = partitions("input", "Topic: ", inputs, existing);
        List<TopicPartition> passed = partitions("intermediate", "Topic:", between, existing);
        var offsets = new TreeMap<TopicPartition, Long>();
        if (!read.isEmpty()) {
            offsets.putAll(targets(read));
            out.println("Following input topics offsets will be reset to (for consumer group " + id + ")");
            offsets.forEach((each, offset) ->
                    out.println("Topic: " + each.topic() + " Partition: " + each.partition() + " Offset: " + offset));
        }
        if (!passed.isEmpty()) {
            offsets.putAll(admin.offsets().at(passed, AdminOffsets.LATEST));
            out.println("Following intermediate topics offsets will be reset to end (for consumer group " + id + ")");
            for (TopicPartition each : passed) out.println("Topic: " + each.topic());
        }
        if (!isDry && !offsets.isEmpty()) admin.groupOffsets().commit(id, offsets);
        if (!offsets.isEmpty()) out.println("Done.");
        return existing.containsAll(inputs) && existing.containsAll(between);
    }

    /// Returns the partitions of the topics that exist, and prints each missing topic with the prefix `label`.
    private List<TopicPartition> partitions(String kind, String label, List<String> topics, List<String> existing) {
        if (!existing.containsAll(topics)) out.println("Following " + kind + " topics are not found, skipping them");
        for (String each : topics) if (!existing.contains(each)) out.println(label + each);
        return admin.topics().allPartitions(topics.stream().filter(existing::contains).toList());
    }

    private SortedMap<TopicPartition, Long> targets(List<TopicPartition> partitions) {
        if (SCENARIOS.stream().noneMatch(given::has)) return admin.offsets().at(partitions, AdminOffsets.EARLIEST);
        var reset = new OffsetReset(given, admin, OffsetReset.Kind.STREAMS);
        if (!given.has("--from-file")) return reset.fromOptions(terminal, id, partitions).planned();
        SortedMap<TopicPartition, Long> offsets = reset.fromFile(id).planned();
        offsets.keySet().retainAll(partitions);
        return offsets;
    }
}
