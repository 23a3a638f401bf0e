package moldau.cli.group;

import java.util.List;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.GroupDescription;

/// `moldau group members NAME`: who is in a group, what each has and, in a consumer group, is to have.
final class GroupMembers {
    private GroupMembers() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau group members NAME [-o json]")
                .choice("-o,--output", "json", "print one line of JSON for each member"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the name of a group");
        return Session.run(terminal, given, null, cluster -> {
            var share = cluster.admin().groups().findShare(name);
            if (share != null) return ShareGroupCommands.members(terminal, share, given.has("-o"));
            GroupDescription group = cluster.admin().groups().describe(name);
            if (given.get("-o", "").equals("json")) {
                for (var each : group.members()) terminal.out().println(json(group, each));
                return Exit.OK;
            }
            var table = new Table("MEMBER", "INSTANCE", "CLIENT", "HOST", "SPEAKS", "EPOCH", "HAS", "TARGET");
            for (var each : group.members()) {
                table.row(each.id(), each.instance().isEmpty() ? "-" : each.instance(), each.clientId(), each.host(),
                        speaks(group, each), each.epoch() < 0 ? "-" : each.epoch(),
                        partitions(each.assigned()), partitions(each.target()));
            }
            if (!group.members().isEmpty()) table.print(terminal.out());
            else if (terminal.outIsPerson()) terminal.out().println("no members");
            return Exit.OK;
        });
    }

    private static String speaks(GroupDescription group, GroupDescription.Member member) {
        boolean isThread = group.type() == GroupDescription.Type.CONSUMER && group.protocolType().equals("streams");
        return isThread ? group.protocolType() : GroupList.word(member.speaks());
    }

    static String partitions(List<TopicPartition> all) {
        return all.isEmpty() ? "-" : String.join(",", all.stream().sorted().map(TopicPartition::toString).toList());
    }

    private static JsonObject json(GroupDescription group, GroupDescription.Member member) {
        return new JsonObject().with("group", group.group()).with("member", member.id())
                .with("instance", orNull(member.instance())).with("rack", orNull(member.rack()))
                .with("client", member.clientId()).with("host", member.host())
                .with("speaks", speaks(group, member)).with("epoch", member.epoch())
                .with("topics", member.topics()).with("regex", orNull(member.regex()))
                .with("has", member.assigned()).with("target", member.target());
    }

    private static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
