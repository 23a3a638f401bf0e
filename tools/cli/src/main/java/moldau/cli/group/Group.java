package moldau.cli.group;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.options.CommandNames;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.GroupDescription;
import moldau.status.LagScope;

/// `moldau group describe|members|explain|reset|delete NAME`.
public final class Group {
    private Group() {}

    public static int run(Terminal terminal, List<String> words) {
        String verb = words.isEmpty() ? "" : words.getFirst();
        List<String> rest = words.isEmpty() ? words : words.subList(1, words.size());
        return switch (verb) {
            case "describe" -> describe(terminal, rest);
            case "members" -> GroupMembers.run(terminal, rest);
            case "explain" -> GroupExplain.run(terminal, rest);
            case "reset" -> GroupReset.run(terminal, rest);
            case "delete" -> delete(terminal, rest);
            case "list", "ls" -> GroupList.run(terminal, rest);
            default -> throw CommandNames.unknownVerb("group", verb, "list");
        };
    }

    private static int describe(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau group describe NAME [-o json]")
                .choice("-o,--output", "json", "print one line of JSON for each partition"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a group");
        return Session.run(terminal, given, null, cluster -> {
            var share = cluster.admin().groups().findShare(name);
            if (share != null) return ShareGroupCommands.describe(terminal, cluster, share, given.has("-o"));
            GroupDescription group = cluster.admin().groups().describe(name);
            List<GroupRow> rows = GroupRows.withGaps(cluster.admin(), List.of(group)).of(group);
            if (given.get("-o", "").equals("json")) {
                for (GroupRow each : rows) terminal.out().println(json(name, group, each));
                return Exit.OK;
            }
            long lag = 0;
            for (GroupRow each : rows) lag += Math.max(0, each.lag());
            boolean mayBeMore = LagScope.isHidden(group) || rows.stream().anyMatch(each -> each.lag() < 0);
            String bound = mayBeMore ? "at least " : "";
            terminal.out().println(name + ": " + group.state() + ", members " + group.members().size()
                    + ", lag " + bound + lag + (group.type() == GroupDescription.Type.CONSUMER
                            ? ", " + group.protocolType() + " group at epoch " + group.epoch()
                                    + (group.assignor().isEmpty() ? "" : ", " + group.assignor())
                            : ""));
            if (rows.isEmpty()) return Exit.OK;
            terminal.out().println();
            var table = new Table("TOPIC", "PARTITION", "CURRENT", "END", "LAG", "MEMBER", "HOST");
            for (GroupRow each : rows) {
                table.row(each.partition().topic(), each.partition().partition(), dash(each.current()),
                        dash(each.end()), dash(each.lag()),
                        each.member() == null ? "-" : each.member().id(),
                        each.member() == null ? "-" : each.member().host());
            }
            table.print(terminal.out());
            rows.stream().filter(each -> each.end() >= 0 && each.current() > each.end()).findFirst().ifPresent(each ->
                    terminal.err().println("warning: the committed offset lies beyond the end of " + each.partition()
                            + "; `moldau group explain` says what follows from that"));
            return Exit.OK;
        });
    }

    static String dash(long number) {
        return number < 0 ? "-" : Long.toString(number);
    }

    private static JsonObject json(String name, GroupDescription group, GroupRow row) {
        return new JsonObject().with("group", name).with("type", GroupList.word(group.type()))
                .with("state", group.state()).with("assignor", group.assignor()).with("epoch", group.epoch())
                .with("targetEpoch", group.targetEpoch()).with("topic", row.partition().topic())
                .with("partition", row.partition().partition())
                .with("current", row.current()).with("end", row.end()).with("lag", row.lag())
                .with("member", row.member() == null ? null : row.member().id())
                .with("memberEpoch", row.member() == null ? GroupDescription.UNKNOWN : row.member().epoch());
    }

    private static Map<TopicPartition, Long> offsets(ClusterClients cluster, String name, boolean isShared) {
        ClusterAdmin admin = cluster.admin();
        var offsets = new TreeMap<TopicPartition, Long>();
        (isShared ? admin.shareOffsets().starts(name) : admin.groupOffsets().committed(name))
                .forEach((each, at) -> offsets.put(each, at.offset()));
        return offsets;
    }

    private static int delete(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau group delete NAME [--yes]")
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a group");
        return Session.run(terminal, given, null, cluster -> {
            AdminGroups groups = cluster.admin().groups();
            boolean isShared = cluster.admin().groups().findShare(name) != null;
            int count = offsets(cluster, name, isShared).size();
            if (!isShared) groups.describe(name);
            if (!Session.isConfirmed(terminal, given,
                    "This will delete group " + name + " with its " + count + " offsets.")) {
                return Exit.FAILED;
            }
            groups.delete(name);
            terminal.out().println("deleted " + name);
            return Exit.OK;
        });
    }
}
