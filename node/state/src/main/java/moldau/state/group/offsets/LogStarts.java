package moldau.state.group.offsets;

import java.util.ArrayList;
import java.util.List;
import moldau.state.group.common.Group;
import moldau.state.group.common.GroupRecord;
import moldau.state.group.common.Groups;
import moldau.state.group.common.Records;
import moldau.state.group.common.Topics;
import moldau.state.group.offsets.Offsets.Partition;
import moldau.wire.Uuid;
import moldau.wire.message.OffsetFetchRequest;

/// Moves a group to the start of a log where its consumers would otherwise jump to the end, over unread records. The
/// broker asks the partitions' leaders before it answers a consumer's OffsetFetch.
///
/// | the group's offset | the log | the group gets |
/// |---|---|---|
/// | none | is empty | the start, which is also the end |
/// | none | has records | nothing: `auto.offset.reset` decides |
/// | below the start | | the start |
/// | any other | | nothing |
public final class LogStarts {
    private final Groups groups;
    private final Offsets offsets;
    private final Topics topics;

    /// A partition whose log has to be looked at.
    ///
    /// @param offset the group's; -1 if it has none
    public record Question(Uuid topicId, int index, long offset) {}

    /// What the partition's leader has said.
    ///
    /// @param isEmpty false also if nobody has asked
    public record Answer(Question question, long start, boolean isEmpty) {
        /// Whether the group gets the start.
        public boolean moves() {
            return question.offset < 0 ? isEmpty : question.offset < start;
        }
    }

    public LogStarts(Groups groups, Offsets offsets, Topics topics) {
        this.groups = groups;
        this.offsets = offsets;
        this.topics = topics;
    }

    /// The partitions of a request that may come from a consumer. Tools mostly ask for all topics, and for offsets that
    /// need not be stable, so they see a stopped group as it is.
    public List<Question> questions(OffsetFetchRequest.Group asked, boolean isStable) {
        if (asked.topics() == null || !(groups.get(asked.groupId()) instanceof Group group)) return List.of();
        var questions = new ArrayList<Question>();
        for (OffsetFetchRequest.GroupTopic topic : asked.topics()) {
            String name = topic.topicId().isZero() ? topic.name() : topics.name(topic.topicId());
            if (name == null) continue;
            if (!OffsetUse.reads(group, name) && (!isStable || offsets.of(group.id(), name).isEmpty())) continue;
            topic.partitionIndexes().stream().distinct()
                    .filter(index -> index >= 0 && index < topics.partitionCount(name))
                    .forEach(index -> {
                        if (question(group.id(), new Partition(name, index)) instanceof Question it) questions.add(it);
                    });
        }
        return questions;
    }

    /// Returns null if the offset is about to change, or is none that a log could have.
    private Question question(String group, Partition partition) {
        Uuid id = topics.id(partition.topic());
        if (LaterPartitions.isVacant(offsets, topics, group, partition)) return new Question(id, partition.index(), -1);
        return offsets.get(group, partition) instanceof CommittedOffset it && !it.isOfAnother(id) && it.offset() >= 0
                && !offsets.isPending(group, partition) ? new Question(id, partition.index(), it.offset()) : null;
    }

    /// The records that move the group. An answer is void if the offset has changed since the question.
    public List<GroupRecord> moves(String group, List<Answer> answers, long wallMs) {
        var records = new ArrayList<GroupRecord>(0);
        for (Answer answer : answers) {
            Question asked = answer.question;
            if (!answer.moves() || groups.get(group) == null || topics.name(asked.topicId) == null) continue;
            var partition = new Partition(topics.name(asked.topicId), asked.index);
            if (!asked.equals(question(group, partition))) continue;
            var value = asked.offset >= 0
                    ? offsets.get(group, partition).value().withOffset(answer.start).withLeaderEpoch(-1)
                    : CommittedOffset.given(answer.start, asked.topicId,
                            LaterPartitions.known(offsets, topics, group, partition), wallMs);
            records.add(Records.offset(group, partition.topic(), asked.index, value));
        }
        return records;
    }
}
