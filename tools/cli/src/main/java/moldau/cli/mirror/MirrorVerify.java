package moldau.cli.mirror;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import moldau.base.Printable;
import moldau.base.fault.Malformed;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.net.StoredBatches;
import moldau.status.MirrorStatus;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.OffsetForLeaderEpochResponse;
import moldau.wire.message.Response;
import moldau.wire.mirror.TopicMirror;

/// `moldau mirror verify`: reads both clusters, and compares what they have at each offset.
final class MirrorVerify {
    private static final int ATTEMPTS = 3;

    private final Admin source;
    private final Admin target;
    private final Table table = new Table("PARTITION", "OFFSETS", "EQUAL", "RESULT");
    private int partitions;
    private int different;

    private MirrorVerify(Admin source, Admin target) {
        this.source = source;
        this.target = target;
    }

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, SourceOptions.grammar("moldau mirror verify NAME [--topic TOPIC]")
                .value("--topic", "name", "compare only this topic; can be repeated")
                .flag(MirrorSwitch.ACCEPT_LEFT_OUT, "succeed if the records agree, whatever is left out"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a mirror");
        return SourceOptions.atTarget(terminal, given, cluster -> {
            MirrorStatus status = MirrorCommand.status(cluster.admin(), name);
            try (Admin source = SourceOptions.open(status.definition().sourceText(), SourceOptions.client(given))) {
                return new MirrorVerify(source, cluster.admin()).verify(
                        terminal, status, given.all("--topic"), given.has(MirrorSwitch.ACCEPT_LEFT_OUT));
            }
        });
    }

    private int verify(Terminal terminal, MirrorStatus status, List<String> only, boolean acceptsLeftOut) {
        List<MetadataResponse.Topic> all = target.topics();
        Map<String, String> promotedAt = MirrorStatus.topicSetting(target, all, TopicMirror.PROMOTED_AT);
        Map<String, String> sourceIds = MirrorStatus.topicSetting(target, all, TopicMirror.SOURCE_ID);
        Map<String, String> policies = MirrorStatus.topicSetting(target, all, "cleanup.policy");
        var topics = new TreeSet<>(status.topics());
        if (status.definition().phase().isOver()) {
            for (MetadataResponse.Topic each : source.topics()) {
                boolean isFromThere = Pattern.matches(status.definition().topics(), each.name())
                        && (each.topicId().isZero() || each.topicId().toString().equals(sourceIds.get(each.name())));
                if (isFromThere && promotedAt.containsKey(each.name())) topics.add(each.name());
            }
        }
        List<String> leftBehind = only.isEmpty() ? LeftBehind.find(source, target, status, topics) : List.of();
        if (!topics.containsAll(only) || topics.isEmpty() && leftBehind.isEmpty()) {
            throw Failure.of(Exit.NOT_FOUND, MirrorCommand.FAILED, "the mirror has no such topic to compare");
        }
        if (!only.isEmpty()) topics.retainAll(only);
        for (String each : topics) {
            int ownEpoch = promotedAt.containsKey(each) ? Integer.parseInt(promotedAt.get(each).split(":")[0]) : -1;
            verifyTopic(each, sourceIds.get(each), ownEpoch, policies.getOrDefault(each, "").contains("compact"));
        }
        table.print(terminal.out());
        terminal.out().println(different == 0 ? "both clusters agree in all " + partitions + " partitions"
                : different + " of " + partitions + " partitions differ, or could not be compared");
        for (String each : leftBehind) terminal.out().println(Printable.escape(each));
        return different == 0 && (leftBehind.isEmpty() || acceptsLeftOut) ? Exit.OK : Exit.FAILED;
    }

    /// @param ownEpoch the first leader epoch of the records that were written here after a promotion; -1 before one
    private void verifyTopic(String topic, String sourceId, int ownEpoch, boolean isCompacted) {
        MetadataResponse.Topic theirs = source.topic(topic);
        if (theirs == null || sourceId != null && !sourceId.equals(theirs.topicId().toString())) {
            add(topic, "-", 0, "the source has deleted the topic", false);
            return;
        }
        for (TopicPartition each : source.partitions(topic)) {
            for (int attempt = 1; ; attempt++) {
                try {
                    verifyPartition(each, ownEpoch, isCompacted);
                    break;
                } catch (Refused | Unreachable | Malformed e) {
                    // Retention has deleted what was about to be read.
                    boolean isOvertaken = e instanceof Refused it && it.code() == Errors.OFFSET_OUT_OF_RANGE;
                    if (isOvertaken && attempt < ATTEMPTS) continue;
                    add(each, "?", 0, "not compared: " + e.getMessage(), false);
                    break;
                }
            }
        }
    }

    private void verifyPartition(TopicPartition partition, int ownEpoch, boolean isCompacted) {
        long ourEnd = ownEpoch < 0 ? offset(target, partition, Admin.LATEST) : copiedEnd(partition, ownEpoch);
        long theirEnd = offset(source, partition, Admin.LATEST);
        long end = Math.min(ourEnd, theirEnd);
        long from = Math.max(offset(target, partition, Admin.EARLIEST), offset(source, partition, Admin.EARLIEST));
        var compared = BatchComparison.of(new StoredBatches(source, partition, Uuid.ZERO).between(from, end),
                new StoredBatches(target, partition, Uuid.ZERO).between(from, end), isCompacted);
        String difference = compared.difference();
        if (difference.isEmpty() && ourEnd > Math.max(theirEnd, from)) {
            difference = "offsets " + theirEnd + " to " + (ourEnd - 1) + " exist only here";
        } else if (difference.isEmpty() && theirEnd > ourEnd && (ownEpoch >= 0 || from > ourEnd)) {
            difference = "offsets " + ourEnd + " to " + (theirEnd - 1) + " of the source were not copied";
        } else if (difference.isEmpty() && compared.undeleted() >= 0
                && offset(source, partition, Admin.LATEST) == ourEnd) {
            // If the source has more, the record that replaces this one may be among those that are not copied yet.
            difference = "the key at offset " + compared.undeleted() + " is deleted at the source, but not here";
        }
        String remarks = (compared.oneSided() == 0 ? "" : ", " + compared.oneSided() + " compacted on one side")
                + (theirEnd > ourEnd ? ", " + (theirEnd - ourEnd) + " not copied yet" : "");
        add(partition, from < end ? from + "-" + (end - 1) : "-", compared.equal(),
                difference.isEmpty() ? "equal" + remarks : difference, difference.isEmpty());
    }

    private static long offset(Admin admin, TopicPartition partition, long which) {
        return admin.offsets(List.of(partition), which).get(partition);
    }

    /// Returns where the source's records end in a promoted partition.
    private long copiedEnd(TopicPartition partition, int ownEpoch) {
        var request = OffsetForLeaderEpochRequest.DEFAULT.withReplicaId(-1).withTopics(List.of(
                new OffsetForLeaderEpochRequest.Topic(partition.topic(), List.of(
                        new OffsetForLeaderEpochRequest.Partition(partition.partition(), -1, ownEpoch - 1)))));
        int leader = target.topic(partition.topic()).partitions().stream()
                .filter(each -> each.partitionIndex() == partition.partition()).findFirst()
                .orElseThrow(() -> new Refused(Errors.UNKNOWN_TOPIC_OR_PARTITION, partition.toString(), null))
                .leaderId();
        Response answer = target.links().await(target.links().ask(target.links().broker(leader), request));
        var row = ((OffsetForLeaderEpochResponse) answer).topics().getFirst().partitions().getFirst();
        Refused.check(row.errorCode(), partition.toString(), null);
        return Math.max(0, row.endOffset());
    }

    private void add(Object name, String offsets, long equal, String result, boolean agrees) {
        table.row(name, offsets, equal, result);
        partitions++;
        if (!agrees) different++;
    }
}
