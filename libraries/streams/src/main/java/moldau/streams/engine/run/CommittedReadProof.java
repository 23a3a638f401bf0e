package moldau.streams.engine.run;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.acl.AclOperation;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.Committed;
import moldau.streams.engine.snapshot.ReadProof;
import moldau.streams.processor.TaskId;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A [ReadProof] that commits its token to the short-lived group `<application.id>-moldau-snapshot-<task>`. The
/// application's own group cannot be used: a changelog may be an input topic, whose committed offset must not change.
final class CommittedReadProof implements ReadProof {
    private static final Logger LOG = LoggerFactory.getLogger(CommittedReadProof.class);
    /// The value in a Metadata response when the broker does not report authorized operations.
    private static final int UNKNOWN_OPERATIONS = Integer.MIN_VALUE;

    private final ClusterAdmin admin;
    private final String applicationId;

    CommittedReadProof(ClusterAdmin admin, String applicationId) {
        this.admin = admin;
        this.applicationId = applicationId;
    }

    private String group(TaskId task) {
        return applicationId + "-moldau-snapshot-" + task;
    }

    /// Checks this instance's own Read permission with the brokers. This proves nothing to other instances, but stops
    /// this one from loading data from `moldau.snapshot.dir` that it could not read from the changelogs.
    ///
    /// @return one of the topics that this instance may not read; null if there is none
    String forbidden(Collection<TopicPartition> changelogs) {
        List<String> topics = changelogs.stream().map(TopicPartition::topic).distinct().toList();
        for (MetadataResponse.Topic each : admin.topics().metadataRequest(topics, true).await().topics()) {
            int operations = each.topicAuthorizedOperations();
            boolean lacksRead = each.errorCode() == Errors.NONE && operations != UNKNOWN_OPERATIONS
                    && (operations & 1 << AclOperation.READ.code()) == 0;
            if (lacksRead || each.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED) return each.name();
        }
        return null;
    }

    @Override
    public void leave(TaskId task, Collection<TopicPartition> changelogs, String token) throws IOException {
        try {
            // Commit the end offsets, so that the temporary group shows no lag.
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            admin.offsets().at(changelogs, AdminOffsets.LATEST).forEach(
                    (changelog, end) -> offsets.put(changelog, new OffsetAndMetadata(end, token)));
            admin.groupOffsets().commitEach(group(task), offsets).forEach(
                    (changelog, error) -> Refused.check(error, changelog.toString(), null));
        } catch (Refused refused) {
            if (refused.code() != Errors.GROUP_AUTHORIZATION_FAILED
                    && refused.code() != Errors.TOPIC_AUTHORIZATION_FAILED) {
                throw new IOException(refused.getMessage(), refused);
            }
            throw new Denied("this instance cannot prove that it may read the changelogs (" + refused.codeName()
                    + "). Allow it Read on them, and Read and Delete on the groups with the prefix " + applicationId
                    + "-moldau-");
        }
    }

    @Override
    public boolean isThere(TaskId task, Collection<TopicPartition> changelogs, String token) throws IOException {
        try {
            Map<TopicPartition, Committed> committed = admin.groupOffsets().committed(group(task));
            return changelogs.stream()
                    .allMatch(each -> committed.containsKey(each) && token.equals(committed.get(each).metadata()));
        } catch (Refused | Unreachable failure) {
            throw new IOException("the offsets of group " + group(task) + " cannot be read: " + failure.getMessage(),
                    failure);
        }
    }

    @Override
    public void remove(TaskId task) {
        try {
            admin.groups().delete(group(task));
        } catch (Refused | Unreachable failure) {
            LOG.debug("The group {} stays until its offsets expire: {}", group(task), failure.getMessage());
        }
    }
}
