package moldau.state.group;

import static moldau.state.group.Stage.GROUP;
import static moldau.state.group.Stage.joining;
import static moldau.state.group.Stage.syncing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.consumer.ConsumerProtocol;
import moldau.wire.Errors;
import moldau.wire.WireWriter;
import moldau.wire.message.ConsumerProtocolAssignment;
import moldau.wire.message.ConsumerProtocolSubscription;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.SyncGroupResponse;

/// A group in which a test plays classic members beside a member of the consumer protocol.
abstract class MixedGroupCase {
    final Stage stage = Player.stage();
    final Player m1 = new Player(stage, "m1");

    /// The only member of a classic group, which has been assigned what `words` say.
    String classicMember(String words) {
        return classicMembers(words).getFirst();
    }

    List<String> classicMembers(String... words) {
        var joins = new ArrayList<Heard<JoinGroupResponse>>();
        for (int i = 0; i < words.length; i++) {
            String id = stage.join(joiningAs("", "")).answer().memberId();
            joins.add(stage.join(joiningAs(id, "")));
        }
        return assigned(joins, words);
    }

    /// As [#classicMembers], with the instance ids `i0`, `i1` and so on.
    List<String> staticMembers(String... words) {
        var joins = new ArrayList<Heard<JoinGroupResponse>>();
        for (int i = 0; i < words.length; i++) joins.add(stage.join(joiningAs("", "").withGroupInstanceId("i" + i)));
        return assigned(joins, words);
    }

    private List<String> assigned(List<Heard<JoinGroupResponse>> joins, String... words) {
        stage.passUntil(joins.getFirst());
        var ids = new ArrayList<String>();
        var assignments = new ArrayList<SyncGroupRequest.Assignment>();
        for (int i = 0; i < words.length; i++) {
            ids.add(joins.get(i).answer().memberId());
            assignments.add(new SyncGroupRequest.Assignment(ids.get(i), assignment(words[i])));
        }
        String leader = joins.getFirst().answer().leader();
        assertEquals(Errors.NONE,
                stage.sync(syncing(leader, 1).withAssignments(assignments)).answer().errorCode());
        for (String each : ids) assertEquals(Errors.NONE, stage.sync(syncing(each, 1)).answer().errorCode());
        return ids;
    }

    JoinGroupResponse rejoin(String memberId, String owned) {
        JoinGroupResponse answer = stage.join(joiningAs(memberId, owned)).answer();
        assertEquals(Errors.NONE, answer.errorCode(), answer::toString);
        return answer;
    }

    String sync(String memberId, int generation) {
        SyncGroupResponse answer = stage.sync(syncing(memberId, generation)).answer();
        assertEquals(Errors.NONE, answer.errorCode());
        return words(answer.assignment());
    }

    /// What the last record of the log, which is that of a classic group, assigns to a member.
    String recorded(String memberId) {
        var record = (GroupRecord.Classic) stage.log.records.getLast();
        return words(record.value().members().stream().filter(each -> each.memberId().equals(memberId))
                .findFirst().orElseThrow().assignment());
    }

    private static String words(byte[] assignment) {
        var words = new ArrayList<String>();
        for (var topic : ConsumerProtocol.assignment(assignment).assignedPartitions()) {
            for (int each : topic.partitions()) words.add(topic.topic() + "-" + each);
        }
        return String.join(" ", words);
    }

    static JoinGroupRequest joiningAs(String memberId, String owned) {
        return joining(memberId).withGroupId(GROUP)
                .withProtocols(Stage.protocols(subscription(owned), "range"));
    }

    static byte[] subscription(String owned) {
        var rows = new ArrayList<ConsumerProtocolSubscription.TopicPartitions>();
        for (String each : owned.isEmpty() ? new String[0] : owned.split(" ")) {
            String[] parts = each.split("-");
            rows.add(new ConsumerProtocolSubscription.TopicPartitions(
                    parts[0], List.of(Integer.valueOf(parts[1]))));
        }
        WireWriter out = new WireWriter().begin();
        out.int16((short) 1);
        ConsumerProtocolSubscription.DEFAULT
                .withTopics(List.of("orders"))
                .withOwnedPartitions(rows)
                .write(out, 1);
        return out.toBytes();
    }

    static byte[] assignment(String words) {
        var rows = new ArrayList<ConsumerProtocolAssignment.TopicPartitions>();
        for (String each : words.isEmpty() ? new String[0] : words.split(" ")) {
            String[] parts = each.split("-");
            rows.add(new ConsumerProtocolAssignment.TopicPartitions(
                    parts[0], List.of(Integer.valueOf(parts[1]))));
        }
        WireWriter out = new WireWriter().begin();
        out.int16((short) 1);
        ConsumerProtocolAssignment.DEFAULT.withAssignedPartitions(rows).write(out, 1);
        return out.toBytes();
    }
}
