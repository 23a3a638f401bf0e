package moldau.cli.group;

import java.util.List;
import moldau.base.Amounts;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.GroupConversion;
import moldau.status.DeadLetterSetup;
import moldau.status.GroupPosition;
import moldau.status.LagCount;
import moldau.status.LagTotal;
import moldau.status.PartitionLag;
import moldau.wire.message.ShareGroupDescribeResponse;

/// What `moldau group describe` and `moldau group members` show of a share group.
final class ShareGroupCommands {
    private ShareGroupCommands() {}

    static int describe(Terminal terminal, ClusterClients cluster, ShareGroupDescribeResponse.Group group,
            boolean isJson) {
        var table = new Table("TOPIC", "PARTITION", "START", "LAG", "MEMBERS");
        List<PartitionLag> lags = LagCount.of(cluster.admin(), GroupPosition.ofQueue(cluster.admin(), group.groupId()));
        String flaw = DeadLetterSetup.flaw(cluster.admin(), group.groupId());
        if (flaw != null) terminal.err().println("% " + Printable.escape(flaw));
        lags.forEach(lag -> {
            TopicPartition each = lag.partition();
            long members =
                    group.members().stream().filter(member -> GroupConversion.assigned(member).contains(each)).count();
            table.row(each.topic(), each.partition(), Group.dash(lag.offset()), Group.dash(lag.records()), members);
            if (!isJson) return;
            terminal.out().println(new JsonObject().with("group", group.groupId()).with("type", "share")
                    .with("state", group.groupState()).with("epoch", group.groupEpoch())
                    .with("topic", each.topic()).with("partition", each.partition())
                    .with("start", lag.offset()).with("lag", lag.records()).with("members", members)
                    .with("notDue", lag.notDue()));
        });
        if (isJson) return Exit.OK;
        LagTotal total = LagTotal.of(lags);
        terminal.out().println(group.groupId() + ": " + group.groupState() + ", members " + group.members().size()
                + ", lag " + total.text() + ", share group at epoch " + group.groupEpoch()
                + (total.notDue() > 0 ? ", " + total.notDue() + " not due" : "") + deadLetters(cluster, group));
        if (lags.isEmpty()) return Exit.OK;
        terminal.out().println();
        table.print(terminal.out());
        return Exit.OK;
    }

    private static String deadLetters(ClusterClients cluster, ShareGroupDescribeResponse.Group group) {
        String topic = DeadLetterSetup.topicOf(cluster.admin(), group.groupId());
        long count = topic.isEmpty() ? 0 : DeadLetterSetup.count(cluster.admin(), topic);
        return count > 0 ? ", " + Amounts.many(count, "dead letter") + " in " + topic : "";
    }

    static int members(Terminal terminal, ShareGroupDescribeResponse.Group group, boolean isJson) {
        var table = new Table("MEMBER", "CLIENT", "HOST", "EPOCH", "HAS");
        for (ShareGroupDescribeResponse.Member each : group.members()) {
            List<TopicPartition> has = List.copyOf(GroupConversion.assigned(each));
            table.row(each.memberId(), each.clientId(), each.clientHost(), each.memberEpoch(),
                    GroupMembers.partitions(has));
            if (!isJson) continue;
            terminal.out().println(new JsonObject().with("group", group.groupId()).with("member", each.memberId())
                    .with("rack", each.rackId()).with("client", each.clientId()).with("host", each.clientHost())
                    .with("speaks", "share").with("epoch", each.memberEpoch())
                    .with("topics", each.subscribedTopicNames()).with("has", has));
        }
        if (!isJson && !group.members().isEmpty()) table.print(terminal.out());
        else if (!isJson && terminal.outIsPerson()) terminal.out().println("no members");
        return Exit.OK;
    }
}
