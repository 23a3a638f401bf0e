package moldau.cli.mirror;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.Admin;
import moldau.client.Groups;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.status.MirrorStatus;
import moldau.wire.message.ListGroupsResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorReport;
import moldau.wire.mirror.TopicMirror;

/// Finds what the source has, beside the records of the compared topics, and this cluster lacks.
final class LeftBehind {
    private LeftBehind() {}

    /// Returns one line for each finding.
    ///
    /// @param compared the topics whose records are compared
    static List<String> find(Admin source, Admin target, MirrorStatus status, Set<String> compared) {
        MirrorDefinition mirror = status.definition();
        var lines = new ArrayList<String>();
        Map<String, String> mirrorOf = MirrorStatus.topicSetting(target, target.topics(), TopicMirror.NAME);
        Pattern selected = Pattern.compile(mirror.topics());
        for (MetadataResponse.Topic each : source.topics()) {
            String name = each.name();
            if (each.isInternal() || !mirror.mayCopy(name) || !selected.matches(name)) continue;
            if (!compared.contains(name) && !mirrorOf.containsKey(name)) {
                lines.add("left out: topic " + name + " matches the mirror, and is not copied");
            }
        }
        // The brokers compare the ACLs, quotas, schemas and groups for as long as the mirror copies.
        for (MirrorReport.Note each : status.notes()) {
            boolean counts = each.kind() == MirrorReport.Kind.LEFT_OUT || each.kind() == MirrorReport.Kind.PROBLEM;
            if (counts) lines.add(each.kind() + ": " + each.text());
        }
        if (mirror.phase().isOver() && mirror.copies().contains("groups")) groups(source, target, compared, lines);
        return lines;
    }

    private static void groups(Admin source, Admin target, Set<String> topics, List<String> to) {
        try {
            for (ListGroupsResponse.Group each : source.groups().list(List.of(), List.of())) {
                if (!each.groupType().equalsIgnoreCase("share")) group(source, target, each.groupId(), topics, to);
            }
        } catch (Refused | Unreachable e) {
            to.add("problem: the groups could not be compared: " + e.getMessage());
        }
    }

    private static void group(Admin source, Admin target, String group, Set<String> topics, List<String> to) {
        Map<TopicPartition, Groups.Committed> theirs = source.groups().committed(group);
        var partitions = new TreeSet<>(theirs.keySet());
        partitions.removeIf(each -> !topics.contains(each.topic()) || theirs.get(each).offset() < 0);
        if (partitions.isEmpty()) return;
        Map<TopicPartition, Groups.Committed> ours = target.groups().committed(group);
        for (TopicPartition each : partitions) {
            long there = theirs.get(each).offset();
            Groups.Committed here = ours.get(each);
            if (here != null && here.offset() >= there) continue;
            to.add("left out: group " + group + " is at offset " + there + " of " + each + " at the source, and "
                    + (here == null ? "has no offset" : "at " + here.offset()) + " here");
        }
    }
}
