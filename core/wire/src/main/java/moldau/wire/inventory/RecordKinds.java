package moldau.wire.inventory;

import java.util.Set;
import moldau.wire.record.AbortTransactionRecord;
import moldau.wire.record.AccessControlEntryRecord;
import moldau.wire.record.BeginTransactionRecord;
import moldau.wire.record.BrokerRegistrationChangeRecord;
import moldau.wire.record.ClearElrRecord;
import moldau.wire.record.ClientQuotaRecord;
import moldau.wire.record.ConfigRecord;
import moldau.wire.record.ConsumerGroupCurrentMemberAssignmentKey;
import moldau.wire.record.ConsumerGroupMemberMetadataKey;
import moldau.wire.record.ConsumerGroupMetadataKey;
import moldau.wire.record.ConsumerGroupPartitionMetadataKey;
import moldau.wire.record.ConsumerGroupRegularExpressionKey;
import moldau.wire.record.ConsumerGroupTargetAssignmentMemberKey;
import moldau.wire.record.ConsumerGroupTargetAssignmentMetadataKey;
import moldau.wire.record.DelegationTokenRecord;
import moldau.wire.record.EndTransactionRecord;
import moldau.wire.record.FeatureLevelRecord;
import moldau.wire.record.FenceBrokerRecord;
import moldau.wire.record.GroupKey;
import moldau.wire.record.GroupMetadataKey;
import moldau.wire.record.LegacyOffsetCommitKey;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.NoOpRecord;
import moldau.wire.record.OffsetCommitKey;
import moldau.wire.record.PartitionChangeRecord;
import moldau.wire.record.PartitionRecord;
import moldau.wire.record.ProducerIdsRecord;
import moldau.wire.record.RegisterBrokerRecord;
import moldau.wire.record.RegisterControllerRecord;
import moldau.wire.record.RemoveAccessControlEntryRecord;
import moldau.wire.record.RemoveDelegationTokenRecord;
import moldau.wire.record.RemoveTopicRecord;
import moldau.wire.record.RemoveUserScramCredentialRecord;
import moldau.wire.record.ShareGroupCurrentMemberAssignmentKey;
import moldau.wire.record.ShareGroupMemberMetadataKey;
import moldau.wire.record.ShareGroupMetadataKey;
import moldau.wire.record.ShareGroupStatePartitionMetadataKey;
import moldau.wire.record.ShareGroupTargetAssignmentMemberKey;
import moldau.wire.record.ShareGroupTargetAssignmentMetadataKey;
import moldau.wire.record.ShareKey;
import moldau.wire.record.ShareSnapshotKey;
import moldau.wire.record.ShareUpdateKey;
import moldau.wire.record.StreamsGroupCurrentMemberAssignmentKey;
import moldau.wire.record.StreamsGroupMemberMetadataKey;
import moldau.wire.record.StreamsGroupMetadataKey;
import moldau.wire.record.StreamsGroupTargetAssignmentMemberKey;
import moldau.wire.record.StreamsGroupTargetAssignmentMetadataKey;
import moldau.wire.record.StreamsGroupTopologyKey;
import moldau.wire.record.TopicRecord;
import moldau.wire.record.TransactionKey;
import moldau.wire.record.TransactionLogKey;
import moldau.wire.record.UnfenceBrokerRecord;
import moldau.wire.record.UnregisterBrokerRecord;
import moldau.wire.record.UnregisterControllerRecord;
import moldau.wire.record.UserScramCredentialRecord;
import moldau.wire.record.ZkMigrationStateRecord;

/// The kinds of state that each stored record holds. It exists for the compiler: a new type of record fails the build
/// here, until somebody has decided whether backups and mirrors copy it.
final class RecordKinds {
    private RecordKinds() {}

    static Set<StateKind> of(MetadataRecord record) {
        return switch (record) {
            case TopicRecord _, PartitionRecord _, RemoveTopicRecord _ -> Set.of(StateKind.TOPICS, StateKind.SCHEMAS);
            case ConfigRecord _ -> Set.of(StateKind.TOPICS, StateKind.GROUP_SETTINGS, StateKind.BROKER_DEFAULTS,
                    StateKind.BROKER_SETTINGS, StateKind.PASSWORDS, StateKind.CLIENT_METRICS, StateKind.DELETED_TOPICS,
                    StateKind.MIRRORS);
            case UserScramCredentialRecord _, RemoveUserScramCredentialRecord _ -> Set.of(StateKind.USERS);
            case AccessControlEntryRecord _, RemoveAccessControlEntryRecord _ -> Set.of(StateKind.ACLS);
            case ClientQuotaRecord _ -> Set.of(StateKind.QUOTAS);
            case DelegationTokenRecord _, RemoveDelegationTokenRecord _ -> Set.of(StateKind.DELEGATION_TOKENS);
            case ProducerIdsRecord _ -> Set.of(StateKind.SESSIONS);
            case RegisterBrokerRecord _, UnregisterBrokerRecord _, PartitionChangeRecord _, FenceBrokerRecord _,
                    UnfenceBrokerRecord _, FeatureLevelRecord _, BrokerRegistrationChangeRecord _,
                    ZkMigrationStateRecord _, RegisterControllerRecord _, ClearElrRecord _,
                    UnregisterControllerRecord _ -> Set.of(StateKind.NODES);
            case NoOpRecord _, BeginTransactionRecord _, EndTransactionRecord _, AbortTransactionRecord _ -> Set.of();
        };
    }

    static Set<StateKind> of(GroupKey key) {
        return switch (key) {
            case LegacyOffsetCommitKey _, OffsetCommitKey _, ShareGroupStatePartitionMetadataKey _ ->
                    Set.of(StateKind.GROUPS);
            case GroupMetadataKey _, ConsumerGroupPartitionMetadataKey _, ConsumerGroupRegularExpressionKey _,
                    StreamsGroupTopologyKey _, ConsumerGroupMetadataKey _, ConsumerGroupMemberMetadataKey _,
                    ConsumerGroupTargetAssignmentMetadataKey _, ConsumerGroupTargetAssignmentMemberKey _,
                    ConsumerGroupCurrentMemberAssignmentKey _, ShareGroupMetadataKey _, ShareGroupMemberMetadataKey _,
                    ShareGroupTargetAssignmentMetadataKey _, ShareGroupTargetAssignmentMemberKey _,
                    ShareGroupCurrentMemberAssignmentKey _, StreamsGroupMetadataKey _, StreamsGroupMemberMetadataKey _,
                    StreamsGroupTargetAssignmentMetadataKey _, StreamsGroupTargetAssignmentMemberKey _,
                    StreamsGroupCurrentMemberAssignmentKey _ -> Set.of(StateKind.SESSIONS);
            case GroupKey.Unknown _ -> Set.of();
        };
    }

    static Set<StateKind> of(ShareKey key) {
        return switch (key) {
            case ShareSnapshotKey _, ShareUpdateKey _ -> Set.of(StateKind.GROUPS);
            case ShareKey.Unknown _ -> Set.of();
        };
    }

    static Set<StateKind> of(TransactionKey key) {
        return switch (key) {
            case TransactionLogKey _ -> Set.of(StateKind.SESSIONS);
            case TransactionKey.Unknown _ -> Set.of();
        };
    }
}
