package moldau.cli.group;

import java.util.List;
import moldau.base.Printable;
import moldau.cli.session.ClusterClients;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Json;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.ShareGroups;
import moldau.client.TopicPartition;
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
                    group.members().stream().filter(member -> ShareGroups.assigned(member).contains(each)).count();
            table.row(each.topic(), each.partition(), Group.dash(lag.offset()), Group.dash(lag.records()), members);
            if (!isJson) return;
            terminal.out().println(new Json().begin().put("group", group.groupId()).put("type", "share")
                    .put("state", group.groupState()).put("epoch", group.groupEpoch())
                    .put("topic", each.topic()).put("partition", each.partition())
                    .put("start", lag.offset()).put("lag", lag.records()).put("members", members)
                    .put("notDue", lag.notDue()).end());
        });
        if (isJson) return Exit.OK;
        LagTotal total = LagTotal.of(lags);
        terminal.out().println(group.groupId() + ": " + group.groupState() + ", members " + group.members().size()
                + ", lag " + total.text() + ", share group at epoch " + group.groupEpoch()
                + (total.notDue() > 0 ? ", " + total.notDue() + " not due" : ""));
        if (lags.isEmpty()) return Exit.OK;
        terminal.out().println();
        table.print(terminal.out());
        return Exit.OK;
    }

    static int members(Terminal terminal, ShareGroupDescribeResponse.Group group, boolean isJson) {
        var table = new Table("MEMBER", "CLIENT", "HOST", "EPOCH", "HAS");
        for (ShareGroupDescribeResponse.Member each : group.members()) {
            List<TopicPartition> has = List.copyOf(ShareGroups.assigned(each));
            table.row(each.memberId(), each.clientId(), each.clientHost(), each.memberEpoch(),
                    GroupMembers.partitions(has));
            if (!isJson) continue;
            Json json = new Json().begin().put("group", group.groupId()).put("member", each.memberId())
                    .put("rack", each.rackId()).put("client", each.clientId()).put("host", each.clientHost())
                    .put("speaks", "share").put("epoch", each.memberEpoch()).beginList("topics");
            each.subscribedTopicNames().forEach(json::add);
            GroupMembers.list(json.endList(), "has", has);
            terminal.out().println(json.end());
        }
        if (!isJson && !group.members().isEmpty()) table.print(terminal.out());
        else if (!isJson && terminal.outIsPerson()) terminal.out().println("no members");
        return Exit.OK;
    }
}
