package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// Whether members have been taken out of their group.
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

    /// @throws IllegalArgumentException if the member was not named
    public KafkaFuture<Void> memberResult(MemberToRemove member) {
        return Answers.asked(named, member);
    }
}
