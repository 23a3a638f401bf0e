package moldau.console.api;

import static moldau.http.CallerClients.explained;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import moldau.http.CallerClients;
import moldau.http.Routes;

/// Tells the pages what a copied command needs to reach this cluster from where the console was started.
final class HereApi {
    private static final String PROGRAM = "moldau";

    private final CallerClients cluster;
    private final NodeMemory memory;
    private final Map<String, ?> more;

    /// @param more what a standalone console adds to the response
    HereApi(CallerClients cluster, NodeMemory memory, Map<String, ?> more) {
        this.cluster = cluster;
        this.memory = memory;
        this.more = more;
    }

    void answerOn(Routes routes) {
        routes.get("/api/here", explained(call -> SmallAnswer.send(call, facts())));
    }

    private Map<String, Object> facts() {
        boolean showsPlaces = !memory.isOfNode() || cluster.mayDescribe();
        var facts = new HashMap<String, Object>(more);
        facts.putAll(programs(showsPlaces ? System.getenv() : Map.of()));
        facts.put("bootstrap", cluster.bootstrap());
        facts.put("isSecured", cluster.isSecured());
        cluster.schemas().shownUrl().ifPresent(url -> facts.put("registry",
                showsPlaces ? url.replaceFirst("//[^/]*@", "//") : "URL"));
        return facts;
    }

    /// Returns the `command` as it was typed, and the prefix of Kafka's `scripts`. A package's command is a link, such
    /// as `/usr/bin/moldau`, which has no `bin` beside it.
    static Map<String, String> programs(Map<String, String> environment) {
        String home = environment.get("MOLDAU_HOME");
        if (home == null) return Map.of("command", PROGRAM, "scripts", "");
        String typed = environment.getOrDefault("MOLDAU_COMMAND", "");
        String command = typed.endsWith(PROGRAM) ? typed : home + "/" + PROGRAM;
        Path beside = Path.of(command).resolveSibling("bin");
        return Map.of("command", command,
                "scripts", Files.exists(beside.resolve("kafka-topics.sh")) ? beside + "/" : home + "/bin/");
    }
}
