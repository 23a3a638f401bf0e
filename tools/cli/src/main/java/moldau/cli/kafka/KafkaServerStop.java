package moldau.cli.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.local.Launcher;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.server.StartedSettings;
import moldau.cli.terminal.Terminal;

/// `kafka-server-stop.sh`: asks every node of this machine's user that was started with a
/// `server.properties`, or those of one role or number, to end; waits for none.
final class KafkaServerStop {
    private KafkaServerStop() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = new Grammar("kafka-server-stop.sh [--process-role=ROLE | --node-id=N]")
                .choice("--process-role", "broker|controller", "stop only nodes with this role")
                .value("--node-id", "N", "stop only the node with this id")
                .withHelp()
                .read(words);
        if (given.has("--help")) {
            terminal.out().print(given.grammar().help());
            return Exit.OK;
        }
        var found = new ArrayList<ProcessHandle>();
        ProcessHandle.allProcesses().forEach(process -> {
            String[] arguments = Launcher.arguments(process);
            if (Launcher.isNode(arguments) && isWanted(given, process, arguments)) found.add(process);
        });
        if (found.isEmpty()) {
            terminal.out().println("No kafka server to stop");
            return Exit.FAILED;
        }
        // Who may not stop one of them has stopped the others all the same, as with Kafka's script.
        var refused = new ArrayList<Failure>();
        for (ProcessHandle each : found) {
            try {
                Launcher.stop(each);
            } catch (Failure denied) {
                refused.add(denied);
            }
        }
        if (!refused.isEmpty()) throw refused.getFirst();
        return Exit.OK;
    }

    private static boolean isWanted(Arguments given, ProcessHandle process, String[] arguments) {
        if (!given.has("--process-role") && !given.has("--node-id")) return true;
        Map<String, String> settings;
        try {
            settings = StartedSettings.of(process, Launcher.words(arguments));
        } catch (Failure unreadable) {
            return false;
        }
        String id = given.get("--node-id", null);
        if (id != null) return id.equals(settings.getOrDefault("node.id", settings.getOrDefault("broker.id", "")).strip());
        List<String> roles = List.of(settings.getOrDefault("process.roles", "").strip().split("\\s*,\\s*"));
        return roles.contains(given.get("--process-role", ""));
    }
}
