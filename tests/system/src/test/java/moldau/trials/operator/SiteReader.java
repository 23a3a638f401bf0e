package moldau.trials.operator;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.stored.StoredBatches;
import moldau.status.MirrorStatus;
import moldau.trials.operator.SiteModel.Permit;
import moldau.trials.operator.TopicModel.Written;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.AclPermission;
import moldau.wire.acl.ResourceType;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.mirror.MirrorDefinition;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.TopicMirror;

/// Reads all that a cluster holds, as a client.
final class SiteReader {
    private static final byte ANY = 1;
    private static final byte SET_ON_TOPIC = 1;
    private static final String RESTORE_MARK = "moldau.restore.from";
    /// Room for the offsets of a topic that is gone, or that a mirror has created since the topics were listed.
    private static final int UNLISTED_PARTITIONS = 8;

    private SiteReader() {}

    static SiteModel read(ClusterAdmin admin) {
        var site = new SiteModel();
        for (MetadataResponse.Topic each : admin.topics().list()) {
            if (!each.isInternal()) site.topics.put(each.name(), topic(admin, each));
        }
        for (var group : admin.groups().list(List.of(), List.of())) {
            admin.groupOffsets().committed(group.groupId()).forEach((at, committed) -> site.topics
                    .computeIfAbsent(at.topic(), name -> new TopicModel(name, UNLISTED_PARTITIONS))
                    .partitions.get(at.partition()).offsets.put(group.groupId(), committed.offset()));
        }
        admin.trash().list().forEach(each -> site.deleted.add(new TopicModel(each.name(), 0)));
        MirrorDefinition.all(MirrorStatus.settings(admin))
                .forEach((name, it) -> site.mirrors.put(name, it.phase() == MirrorPhase.PROMOTED));
        for (var each : admin.configs().of(AdminConfigs.BROKER, "", List.of("log.retention.ms"))) {
            site.retention = each.value();
        }
        readAccess(admin, site);
        return site;
    }

    static TopicModel topic(ClusterAdmin admin, MetadataResponse.Topic found) {
        var topic = new TopicModel(found.name(), found.partitions().size());
        for (var each : admin.configs().ofEach(AdminConfigs.TOPIC, List.of(found.name()),
                List.of("retention.ms", TopicMirror.NAME, RESTORE_MARK)).getOrDefault(found.name(), List.of())) {
            if (each.configSource() != SET_ON_TOPIC) continue;
            if (each.name().equals("retention.ms")) topic.retention = each.value();
            // A topic that a restore has not finished is as read-only as a mirrored one.
            else topic.mirror = each.value();
        }
        admin.offsets().at(admin.topics().partitions(found.name()), AdminOffsets.LATEST).forEach((partition, end) ->
                readRecords(admin, partition, found, end, topic.partitions.get(partition.partition())));
        return topic;
    }

    private static void readRecords(
            ClusterAdmin admin, TopicPartition partition, MetadataResponse.Topic topic, long end,
            TopicModel.Part into) {
        long start = admin.offsets().at(List.of(partition), AdminOffsets.EARLIEST).get(partition);
        Supplier<Batch> batches = new StoredBatches(admin, partition, topic.topicId()).between(start, end);
        try (var records = new Records()) {
            // Control records count too, because no transaction is written, and some clients hand them out.
            for (Batch batch = batches.get(); batch != null; batch = batches.get()) {
                for (records.over(batch); records.next();) {
                    into.insert(new Written(records.offset(), records.timestamp(),
                            new String(records.valueBytes(), StandardCharsets.UTF_8)));
                }
            }
        }
    }

    private static void readAccess(ClusterAdmin admin, SiteModel site) {
        var acls = new DescribeAclsRequest(ANY, null, ANY, null, null, ANY, ANY);
        for (var resource : admin.links().askAny(acls, DescribeAclsResponse.class).resources()) {
            for (var each : resource.acls()) {
                site.acls.add(new Permit(each.principal(), AclPermission.of(each.permissionType()),
                        AclOperation.of(each.operation()), ResourceType.of(resource.resourceType()),
                        resource.resourceName()));
            }
        }
        site.users.addAll(admin.users().describe(List.of()).keySet());
        admin.links().askAny(DescribeClientQuotasRequest.DEFAULT, DescribeClientQuotasResponse.class).entries()
                .forEach(each -> site.quotas.add(each.entity().getFirst().entityName()));
    }
}
