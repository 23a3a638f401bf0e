package moldau.cli.server;

import java.io.PrintStream;
import java.nio.file.Path;
import moldau.broker.Node;
import moldau.cli.local.ClientFile;
import moldau.cli.local.NodeFolders;
import moldau.cli.terminal.ShellWords;
import moldau.cli.terminal.Terminal;
import moldau.server.NodeServer;
import moldau.server.Version;

/// What a node that was given no file prints once clients can use it: where it is, how long it took, and
/// what to type next.
final class FirstScreen {
    private FirstScreen() {}

    /// @param securing null for a node that everybody may come in to
    static void print(Terminal terminal, NodeServer server, Securing securing, boolean isDevelopment, long tookMs) {
        PrintStream out = terminal.out();
        Node node = server.node();
        String kafka = server.bootstrapServers();
        String more = kafka.endsWith(":9092") ? "" : " -b " + ShellWords.quoted(kafka);
        String moldau = ShellWords.moldau(terminal);
        out.println(Version.text());
        out.println("  data     " + Path.of(node.settings().logDirs().getFirst()).toAbsolutePath());
        out.println("  Kafka    " + kafka);
        server.consoleAddress().ifPresent(pages -> out.println("  Console  " + pages));
        if (securing != null) user(terminal, securing);
        else if (!isDevelopment) out.println("  node     " + node.settings().nodeId() + ", settings in "
                + NodeFolders.JOINED);
        out.println("  ready in " + tookMs + " ms");
        out.println();
        if (!isDevelopment && securing == null) {
            cluster(out, moldau, ShellWords.quoted(kafka));
            return;
        }
        FirstInvitation invitation = securing == null ? null : securing.invitation();
        if (invitation != null) invite(terminal, invitation);
        out.println("In another terminal:");
        out.println("  " + moldau + " topic create clicks -p 3" + more);
        out.println("  printf 'one\\ntwo\\nthree\\n' | " + moldau + " produce clicks" + more);
        out.println("  " + moldau + " consume clicks --from-beginning" + more);
        if (securing != null) {
            out.println("  " + moldau + " user add bob --out bob.properties" + more);
            if (securing.invites() && invitation == null) {
                out.println("  " + moldau + " server invite      (to add another machine)");
            }
        }
        out.println("  " + moldau + " server stop"
                + (securing != null ? " -c " + NodeFolders.SECURE + "/server.properties"
                : whose(node.settings().metadataLogDir())));
        out.flush();
    }

    private static void user(Terminal terminal, Securing securing) {
        PrintStream out = terminal.out();
        out.println("  clients  use " + NodeFolders.SECURE
                + "/client.properties; commands in this directory use it automatically");
        if (securing.password().isEmpty()) return;
        // Other output may be a log.
        out.println("  user     " + Securing.USER + ", password "
                + (terminal.outIsPerson() ? securing.password() + " (not shown again)" : "in " + ClientFile.FILE));
    }

    /// Only a person is shown the token, because other output goes to a log.
    private static void invite(Terminal terminal, FirstInvitation invitation) {
        PrintStream out = terminal.out();
        out.println("On " + FirstInvitation.NODES + " more machines, one after the other, within "
                + FirstInvitation.LIFE.toMinutes() + " minutes:");
        out.println("  " + ShellWords.moldau(terminal) + " server start --secure --join " + invitation.address());
        out.println(terminal.outIsPerson() ? "  When it asks for a token, enter " + invitation.token().reveal()
                : "  It asks for the token in " + FirstInvitation.FILE);
    }

    /// What names the data of this node, if they are not where every command looks.
    private static String whose(String dir) {
        if (Path.of(dir).equals(Path.of(NodeFolders.DEVELOPMENT))) return "";
        return " --set log.dirs=" + ShellWords.quoted(Path.of(dir).toAbsolutePath().toString());
    }

    private static void cluster(PrintStream out, String moldau, String kafka) {
        out.println("On another machine:");
        out.println("  " + moldau + " server start --plaintext --join " + kafka);
        out.println("In another terminal:");
        out.println("  " + moldau + " quorum status -b " + kafka);
        out.println("  " + moldau + " broker ls -b " + kafka);
        out.println("  " + moldau + " server stop -c " + NodeFolders.JOINED + "/server.properties");
        out.flush();
    }

    /// From the moment the command was typed, if the launcher told it (`moldau.began`, seconds), else
    /// from the start of the process.
    static long tookMs() {
        String began = System.getProperty("moldau.began", "").replace(',', '.');
        long beganMs = began.isEmpty()
                ? ProcessHandle.current().info().startInstant().map(at -> at.toEpochMilli()).orElse(0L)
                : (long) (Double.parseDouble(began) * 1000);
        return System.currentTimeMillis() - beganMs;
    }
}
