package moldau.cli.group;

import java.util.List;
import java.util.Locale;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.status.GroupPosition;
import moldau.wire.message.ListGroupsResponse;

/// `moldau groups`: all groups and what they are doing.
public final class GroupList {
    private static final String STATES =
            "empty|stable|dead|PreparingRebalance|CompletingRebalance|assigning|reconciling|NotReady";

    private GroupList() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar(
                "moldau groups [--type consumer] [--state empty] [-o json|name]")
                .choice("--type", "classic|consumer|share|streams", "list only groups that match; can be repeated")
                .choice("--state", STATES, "list only groups that match; can be repeated")
                .choice("-o,--output", "json|name", "print one line of JSON for each entry, or only the names"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            List<ListGroupsResponse.Group> groups = cluster.admin().groups()
                    .list(given.all("--state"), given.all("--type")).stream()
                    .map(GroupPosition::withoutBlanks).toList();
            String output = given.get("-o", "");
            var table = new Table("GROUP", "TYPE", "STATE", "PROTOCOL");
            for (ListGroupsResponse.Group each : groups) {
                if (output.equals("name")) {
                    terminal.out().println(each.groupId());
                } else if (output.equals("json")) {
                    terminal.out().println(new JsonObject().with("group", each.groupId())
                            .with("type", each.groupType()).with("state", each.groupState())
                            .with("protocol", each.protocolType()));
                }
                table.row(each.groupId(), each.groupType(), each.groupState(), each.protocolType());
            }
            if (output.isEmpty() && !groups.isEmpty()) table.print(terminal.out());
            if (output.isEmpty() && groups.isEmpty() && terminal.outIsPerson()) terminal.out().println("no groups");
            return Exit.OK;
        });
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
