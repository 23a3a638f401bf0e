package moldau.cli.pod;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.cli.options.Arguments;
import moldau.cli.options.Grammar;
import moldau.cli.terminal.Terminal;

/// `moldau prepare-release NAME`: generates the credentials that a release of the Helm chart lacks, and stores them in
/// Secrets. A Job of the chart is its only caller, so the help does not list it.
public final class ReleasePreparation {
    private static final Pattern OPEN_LISTENER = Pattern.compile("protocol\\.map=CLIENT:(PLAINTEXT|SSL),");

    private ReleasePreparation() {}

    public static int run(Terminal terminal, List<String> words) {
        Arguments given = new Grammar("moldau prepare-release NAME")
                .value("--namespace", "name", "the namespace of the release")
                .value("--api-credentials", "directory", "holds token and ca.crt for the Kubernetes API")
                .flag("--keep-protocol", "refuse a release that is installed and asks for no login")
                .value("--host", "name", "generate a CA, and the nodes' certificate with this name")
                .value("--admin", "host:port", "generate the password of admin, who connects to this address")
                .value("--writer", "name", "generate a password for this writer of tables")
                .read(words);
        String name = given.onlyWord("the name of the release's StatefulSet");
        var api = KubernetesApi.of(terminal.environment(), Path.of(given.get("--api-credentials", "")));
        var namespace = new KubernetesNamespace(api, given.get("--namespace", "default"), terminal.out());
        if (given.has("--keep-protocol")) expectLogins(namespace.configMap(name).getOrDefault("server.properties", ""));
        var secrets = new ReleaseSecrets(name, namespace);
        String authority = given.has("--host") ? secrets.provideCertificate(given.all("--host"), Instant.now()) : null;
        if (given.has("--admin")) secrets.provideAdmin(given.get("--admin", ""), authority);
        secrets.provideMetricsTokens();
        secrets.provideWriters(given.all("--writer"));
        return Exit.OK;
    }

    /// Argo CD renders the chart without looking at the installation, and so would give it the default protocol.
    ///
    /// @param settings those of the nodes that are installed; empty if there are none
    static void expectLogins(String settings) {
        Matcher open = OPEN_LISTENER.matcher(settings);
        if (!open.find()) return;
        throw PodPreparation.invalid("the installation has the protocol " + open.group(1)
                + ", and the chart's default would lock its clients out")
                .hint("to keep it, set the value", "securityProtocol=" + open.group(1));
    }
}
