package moldau.cli.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.options.Arguments;
import moldau.cli.session.ClusterClients;
import moldau.cli.session.Session;
import moldau.cli.terminal.Terminal;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminGroupOffsets;
import moldau.client.engine.admin.AdminOffsets;

/// `moldau stream reset NAME`: deletes an application's internal topics, and resets its inputs to the earliest offsets.
final class StreamReset {
    private static final String USAGE = "moldau stream reset NAME [--yes]";

    private StreamReset() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar(USAGE)
                .flag("-y,--yes", "do not ask for confirmation"), words);
        if (given == null) return Exit.OK;
        String name = given.onlyWord("the id of an application");
        return Session.run(terminal, given, null, cluster -> reset(terminal, given, cluster, name));
    }

    private static int reset(Terminal terminal, Arguments given, ClusterClients cluster, String name) {
        RunningApplication application = RunningApplication.named(cluster, name);
        if (!application.state().equals("Empty")) {
            throw Failure.of(Exit.FAILED, "M-1068 NON_EMPTY_GROUP", "instances of '" + name + "' are running")
                    .hint("which", "moldau stream describe " + name)
                    .hint("after a stop", "wait until session.timeout.ms has passed, or close with LEAVE_GROUP");
        }
        AdminGroupOffsets offsets = cluster.admin().groupOffsets();
        List<TopicPartition> own = new ArrayList<>();
        List<TopicPartition> inputs = new ArrayList<>();
        for (TopicPartition each : offsets.committed(name).keySet()) {
            (application.topics().contains(each.topic()) ? own : inputs).add(each);
        }
        for (String each : application.topics()) terminal.out().println("This will delete topic " + each);
        for (String each : inputs.stream().map(TopicPartition::topic).distinct().toList()) {
            terminal.out().println("This will rewind topic " + each + " to its start");
        }
        if (!Session.isConfirmed(terminal, given, "This will reset application " + name + ".")) return Exit.FAILED;
        if (!own.isEmpty()) offsets.delete(name, own);
        Map<TopicPartition, Long> starts = new TreeMap<>(cluster.admin().offsets().at(inputs, AdminOffsets.EARLIEST));
        if (!starts.isEmpty()) offsets.commit(name, starts);
        cluster.admin().topics().deleteAll(application.topics()).all();
        return Exit.OK;
    }
}
