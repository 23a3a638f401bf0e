package moldau.cli.stream;

import java.util.List;
import moldau.base.failure.Exit;
import moldau.cli.group.GroupRows;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;

/// `moldau stream ls`: applications, whether they run, and how far behind they are.
final class StreamList {
    private StreamList() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau stream ls [-o json|name]")
                .choice("-o,--output", "json|name", "print one line of JSON for each entry, or only the names"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> list(terminal, given.get("-o", ""), cluster));
    }

    private static int list(Terminal terminal, String output, ClusterClients cluster) {
        List<RunningApplication> all = RunningApplication.all(cluster);
        GroupRows rows = GroupRows.read(cluster.admin(),
                output.equals("name") ? List.of() : all.stream().map(RunningApplication::group).toList());
        var table = new Table("APPLICATION", "STATE", "INSTANCES", "THREADS", "TASKS", "LAG");
        for (RunningApplication each : all) {
            if (output.equals("name")) {
                terminal.out().println(each.id());
                continue;
            }
            int instances = each.census().processes().size();
            int tasks = each.census().tasks().size();
            InputLag lag = InputLag.of(TaskRow.inputs(rows, each).values());
            if (output.equals("json")) {
                terminal.out().println(new JsonObject().with("application", each.id()).with("state", each.state())
                        .with("instances", instances).with("threads", each.census().threads())
                        .with("tasks", tasks).with("lag", lag.records()));
            } else {
                table.row(each.id(), each.state(), instances, each.census().threads(), tasks, lag);
            }
        }
        if (!output.isEmpty()) return Exit.OK;
        if (!all.isEmpty()) table.print(terminal.out());
        else if (terminal.outIsPerson()) terminal.out().println("no applications");
        return Exit.OK;
    }
}
