package moldau.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import moldau.backup.ClusterState.GroupOffsets;
import moldau.backup.ClusterState.Offset;
import moldau.backup.Manifest.Partition;
import moldau.backup.Manifest.Topic;
import org.junit.jupiter.api.Test;

/// A restore to a point in time says where the backups do not reach that time.
final class RestorePlanTest {
    private static final Manifest BEFORE = backup("A", topic("continued", "1", 0, 5), topic("deleted", "2", 0, 5),
            topic("recreated", "3", 0, 5), topic("expired", "4", 0, 5), topic("truncated", "5", 0, 5));
    private static final Manifest AFTER = backup("B", topic("continued", "1", 5, 9), topic("recreated", "6", 0, 9),
            topic("expired", "4", 6, 9), topic("truncated", "5", 0, 4), topic("new", "7", 0, 9));

    private static Manifest backup(String id, Topic... topics) {
        return new Manifest(new Manifest.Summary(id, "cluster", 0, 0, topics.length, 0, 0, null, false, null),
                List.of(topics),
                new ClusterState(List.of(), List.of(), List.of(), List.of(), List.of()));
    }

    private static Topic topic(String name, String id, long start, long end) {
        return new Topic(name, id, 1, Map.of(), Map.of(), List.of(new Partition(start, end, 0, 0, 0, List.of())));
    }

    private static List<String> notes(RestorePlan plan, String topics) {
        return plan.only(Pattern.compile(topics)).gaps().stream().map(RestorePlan.Gap::note).toList();
    }

    @Test
    void eachTopicThatTheNextBackupDoesNotContinueIsNamed() {
        RestorePlan plan = RestorePlan.between(BEFORE, AFTER, 0);

        assertEquals(List.of("deleted", "recreated", "expired", "truncated"),
                plan.gaps().stream().map(RestorePlan.Gap::topic).toList());
        assertEquals(List.of(), notes(plan, "continued|new"));
        assertEquals(List.of("Topic expired may lack records that came after backup A, because backup B does not"
                + " continue partition 0 at offset 5."), notes(plan, "expired"));
    }

    @Test
    void offsetsInATopicThatOnlyTheNextBackupHasAreLeftOut() {
        var known = new Offset("continued", 0, 3, "");
        var before = new Manifest(BEFORE.summary(), BEFORE.topics(), new ClusterState(
                List.of(new GroupOffsets("app", false, List.of(known, new Offset("new", 0, 1000, "")))),
                List.of(), List.of(), List.of(), List.of()));

        RestorePlan plan = RestorePlan.between(before, AFTER, 0);

        assertEquals(List.of(new GroupOffsets("app", false, List.of(known))), plan.state().groups());
        assertEquals(List.of("Groups get no offsets in topic new, because backup A does not have the topic, and its"
                + " offsets may be those of an earlier topic of that name."), notes(plan, "continued|new"));
        assertEquals(List.of("new"),
                plan.gaps().stream().filter(RestorePlan.Gap::isOfOffsets).map(RestorePlan.Gap::topic).toList());
    }

    @Test
    void aTimeAfterTheNewestBackupIsNoted() {
        assertEquals(List.of("No backup began after 1970-01-01T00:00:00Z, so all topics end as in backup A."),
                notes(RestorePlan.between(BEFORE, null, 0), "continued"));
    }
}
