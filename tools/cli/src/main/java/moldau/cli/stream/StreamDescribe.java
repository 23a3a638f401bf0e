package moldau.cli.stream;

import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Table;
import moldau.cli.terminal.Terminal;
import moldau.streams.engine.group.Announcement;
import moldau.streams.engine.group.GroupInstances;
import moldau.streams.engine.task.RestoreStatus;

/// `moldau stream describe NAME`: the instances of an application, its sub-topologies, and with
/// `--tasks` each of its tasks.
final class StreamDescribe {
    private StreamDescribe() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau stream describe NAME [--tasks] [-o json]")
                .flag("-t,--tasks", "show each task, with its instance and progress")
                .choice("-o,--output", "json", "print one line of JSON for each task"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the id of an application");
        return Session.run(terminal, given, null, cluster -> {
            RunningApplication application = RunningApplication.named(cluster, name);
            List<TaskRow> tasks = TaskRow.of(cluster, application);
            List<TaskMove> moves = TaskMove.of(cluster, application);
            if (given.get("-o", "").equals("json")) {
                for (TaskRow each : tasks) terminal.out().println(json(name, application.state(), each, moves));
                return Exit.OK;
            }
            summary(terminal, cluster, application, tasks.size());
            filling(terminal, tasks);
            moves(terminal, moves);
            if (tasks.isEmpty()) return Exit.OK;
            terminal.out().println();
            instances(terminal, application.census());
            terminal.out().println();
            if (given.has("--tasks")) tasks(terminal, tasks);
            else subTopologies(terminal, application, tasks);
            return Exit.OK;
        });
    }

    private static void summary(Terminal terminal, ClusterClients cluster, RunningApplication application, int tasks) {
        GroupInstances census = application.census();
        terminal.out().println(application.id() + ": " + application.state() + ", instances "
                + census.processes().size() + ", threads " + census.threads() + ", tasks " + tasks
                + ", lag " + InputLag.of(TaskRow.inputs(cluster, application).values()));
        if (!application.stores().isEmpty()) {
            terminal.out().println("stores: " + String.join(", ", application.stores()));
        }
    }

    /// Prints the progress of the tasks that are still restoring their state stores from changelogs.
    private static void filling(Terminal terminal, List<TaskRow> tasks) {
        List<TaskRow> waiting = tasks.stream().filter(each -> each.filling() != null).toList();
        if (waiting.isEmpty()) return;
        RestoreStatus sum = new RestoreStatus(waiting.stream().mapToLong(each -> each.filling().left()).sum(),
                waiting.stream().mapToLong(each -> each.filling().all()).sum());
        LongSummaryStatistics ms = waiting.stream().mapToLong(each -> each.filling().leftMs()).summaryStatistics();
        terminal.out().println(String.format(Locale.ROOT, "restoring: %d%% of the state of %d tasks, %,d of %,d"
                + " records are left", sum.percent(), waiting.size(), sum.left(), sum.all()));
        if (ms.getMin() != RestoreStatus.UNKNOWN) terminal.out().println("time left: " + TaskMove.time(ms.getMax()));
    }

    private static void moves(Terminal terminal, List<TaskMove> moves) {
        if (moves.isEmpty()) return;
        terminal.out().println();
        var table = new Table("MOVES", "FROM", "TO", "LEFT", "TIME LEFT");
        for (TaskMove each : moves) {
            String from = each.from() == null ? "-" : place(each.from())
                    + (each.from().announcement().mood() == Announcement.Mood.LEAVING ? " (leaving)" : "");
            table.row(each.task(), from, place(each.to()), each.left(),
                    TaskMove.time(each.filling() == null ? RestoreStatus.UNKNOWN : each.filling().leftMs()));
        }
        table.print(terminal.out());
    }

    private static void instances(Terminal terminal, GroupInstances census) {
        var table = new Table("INSTANCE", "HOST", "ENDPOINT", "THREADS", "RUNS", "COPIES");
        for (GroupInstances.Process each : census.processes()) {
            table.row(each.id(), each.host(), each.endpoint().isEmpty() ? "-" : each.endpoint(), each.threads(),
                    each.active().size(), each.standby().size());
        }
        table.print(terminal.out());
    }

    private static void subTopologies(Terminal terminal, RunningApplication application, List<TaskRow> tasks) {
        var table = new Table("SUB-TOPOLOGY", "TASKS", "COPIES", "LAG", "READS");
        application.subTopologies().forEach((id, each) -> {
            List<TaskRow> own = tasks.stream().filter(task -> task.id().subtopology() == id).toList();
            table.row(id, each.tasks(), own.stream().mapToInt(task -> task.copies().size()).sum(),
                    InputLag.of(own.stream().flatMap(task -> task.inputs().stream()).toList()),
                    String.join(", ", each.topics()));
        });
        table.print(terminal.out());
    }

    private static void tasks(Terminal terminal, List<TaskRow> tasks) {
        var table = new Table("TASK", "LAG", "STATE", "RUNS AT", "COPIES AT", "READS");
        for (TaskRow each : tasks) {
            String copies = each.copies().stream().map(StreamDescribe::place).collect(Collectors.joining(", "));
            table.row(each.id(), InputLag.of(each.inputs()),
                    each.filling() == null ? "runs" : each.filling().percent() + "%",
                    place(each.runner()), copies.isEmpty() ? "-" : copies,
                    each.inputs().stream().map(row -> row.partition().toString()).collect(Collectors.joining(", ")));
        }
        table.print(terminal.out());
    }

    private static String place(GroupInstances.Process process) {
        return process.endpoint().isEmpty() ? process.id().toString() : process.endpoint();
    }

    private static JsonObject json(String application, String state, TaskRow task, List<TaskMove> moves) {
        JsonObject json = new JsonObject().with("application", application).with("state", state)
                .with("task", task.id().toString()).with("subTopology", task.id().subtopology())
                .with("instance", task.runner().id().toString()).with("host", task.runner().host())
                .with("endpoint", task.runner().endpoint().isEmpty() ? null : task.runner().endpoint());
        json.with("copies", task.copies().stream().map(each -> each.id().toString()).toList())
                .with("lag", InputLag.of(task.inputs()).records());
        if (task.filling() != null) {
            json.with("restoreLeft", task.filling().left()).with("restoreAll", task.filling().all());
            if (task.filling().leftMs() != RestoreStatus.UNKNOWN) json.with("restoreLeftMs", task.filling().leftMs());
        }
        moves.stream().filter(each -> each.task().equals(task.id())).findFirst().ifPresent(move -> {
            json.with("movesTo", move.to().id().toString());
            RestoreStatus filling = move.filling();
            if (filling == null) return;
            json.with("moveLeft", filling.left()).with("moveAll", filling.all())
                    .with("moveUnit", filling.areBytes() ? "bytes" : "records");
            if (filling.leftMs() != RestoreStatus.UNKNOWN) json.with("moveLeftMs", filling.leftMs());
        });
        return json.with("inputs", task.inputs().stream().map(each -> new JsonObject()
                .with("topic", each.partition().topic()).with("partition", each.partition().partition())
                .with("current", each.current()).with("end", each.end())).toList());
    }
}
