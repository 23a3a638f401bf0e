package moldau.cli.cluster;

import java.io.PrintStream;
import java.util.List;
import moldau.base.Printable;
import moldau.base.failure.Exit;
import moldau.cli.cluster.ExtensionSurvey.Use;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;
import moldau.cli.terminal.JsonObject;
import moldau.cli.terminal.Terminal;

/// `moldau cluster extensions`: lists the Moldau-only features in use, and how a switch to Apache Kafka affects them.
final class ClusterExtensions {
    private ClusterExtensions() {}

    static int run(Terminal terminal, List<String> words) {
        Arguments given = Session.read(terminal, Session.grammar("moldau cluster extensions [-o json]")
                .choice("-o,--output", "json", "print one line of JSON for each use of an extension"), words);
        if (given == null) return Exit.OK;
        return Session.run(terminal, given, null, cluster -> {
            List<Use> uses = ExtensionSurvey.of(cluster.admin());
            boolean isBlocked = uses.stream().anyMatch(each -> each.extension().blocksSwitch());
            if (given.has("--output")) uses.forEach(each -> terminal.out().println(json(each)));
            else print(terminal.out(), uses, isBlocked);
            return isBlocked ? Exit.FAILED : Exit.OK;
        });
    }

    private static JsonObject json(Use use) {
        return new JsonObject().with("extension", use.extension().id()).with("type", use.type())
                .with("name", use.name()).with("setting", use.setting())
                .with("blocksSwitch", use.extension().blocksSwitch())
                .with("consequence", use.extension().consequence.replace('\n', ' '));
    }

    private static void print(PrintStream out, List<Use> uses, boolean isBlocked) {
        if (uses.isEmpty()) {
            out.println("This cluster uses nothing that Apache Kafka 4.4 lacks.");
            return;
        }
        for (Extension extension : uses.stream().map(Use::extension).distinct().toList()) {
            out.println(extension.title);
            for (Use each : uses) {
                if (each.extension() != extension) continue;
                String setting = each.setting().isEmpty() ? "" : ": " + Printable.of(each.setting());
                out.println("  " + each.type() + " " + Printable.of(each.name()) + setting);
            }
            out.println(extension.consequence.indent(4));
        }
        out.println("The moldau.* settings are kept, and apply again on every node that returns to Moldau.");
        out.println(isBlocked
                ? "Do not switch yet: Apache Kafka cannot serve all records of the compacted topics in remote storage."
                : "If you accept these changes, you can switch the nodes to Apache Kafka 4.4.");
    }
}
