package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#removeMembersFromConsumerGroup].
public class RemoveMembersFromConsumerGroupResult {
    private final KafkaFuture<Void> all;
    private final Map<MemberToRemove, KafkaFuture<Void>> named;

    RemoveMembersFromConsumerGroupResult(KafkaFuture<Void> all, Map<MemberToRemove, KafkaFuture<Void>> named) {
        this.all = all;
        this.named = named;
    }

    public KafkaFuture<Void> all() {
        return all;
    }

    /// Returns the result of one member.
    ///
    /// @throws IllegalArgumentException if the member was not in the request
    public KafkaFuture<Void> memberResult(MemberToRemove member) {
        return Answers.asked(named, member);
    }
}
