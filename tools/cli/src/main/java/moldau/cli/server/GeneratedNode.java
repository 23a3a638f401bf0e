package moldau.cli.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.cli.local.NodeFolders;
import moldau.cli.options.Arguments;
import moldau.cli.session.Session;

/// The kinds of node whose settings `moldau server start` generates, and the rule that chooses between them. A node on
/// a network is secure unless the user asks for plain text, and a node that exists keeps its protocol.
enum GeneratedNode {
    /// It has TLS, passwords and ACLs. [Securing] makes it.
    SECURE(NodeFolders.SECURE),
    /// It has none of them. [Joining] makes it.
    PLAINTEXT(NodeFolders.JOINED);

    private final String folder;

    GeneratedNode(String folder) {
        this.folder = folder;
    }

    /// The node's settings, relative to its working directory.
    String file() {
        return folder + "/server.properties";
    }

    /// @param directory the node's working directory
    /// @return null if the options ask for no generated node
    static GeneratedNode of(Arguments given, Path directory) {
        if (given.has("--secure")) return SECURE;
        if (!given.has("--listen") && !given.has("--join")) return null;
        if (given.has("--plaintext") || Files.exists(directory.resolve(PLAINTEXT.file()))) return PLAINTEXT;
        return hosts(given).allMatch(each -> new Endpoint(each.replaceAll("^\\[|]$", ""), 0).isLoopback())
                ? PLAINTEXT : SECURE;
    }

    private static Stream<String> hosts(Arguments given) {
        Stream<String> seeds = Stream.of(Session.withPorts(given.get("--join", "")).split(","))
                .filter(each -> !each.isEmpty()).map(each -> each.substring(0, each.lastIndexOf(':')));
        return Stream.concat(given.all("--listen").stream(), seeds);
    }
}
