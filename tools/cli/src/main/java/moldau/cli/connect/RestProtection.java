package moldau.cli.connect;

import static moldau.cli.connect.WorkerSettings.LISTENERS;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import moldau.base.Endpoint;
import moldau.base.settings.SecuritySettings;
import moldau.registry.connect.RestAdmission;

/// Decides how a worker's REST API is protected. Whoever may create a connector acts with all credentials of the
/// worker, so a worker that has some asks for a password. This class does no I/O.
final class RestProtection {
    /// The class cannot be loaded in this process, which has no Connect.
    static final String EXTENSION = "moldau.registry.connect.RestLogin";
    static final String EXTENSIONS = "rest.extension.classes";
    static final String PASSWORD_FILE = "moldau.rest.password.file";

    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "[::1]");

    private final WorkerSettings settings;
    private final List<String> listeners;

    RestProtection(WorkerSettings settings) {
        this.settings = settings;
        this.listeners = List.of(settings.get(LISTENERS).toLowerCase(Locale.ROOT).split("\\s*,\\s*"));
    }

    /// Adds the extension and its settings, unless the user has chosen other extensions or none.
    ///
    /// @param hasSecretVariables whether the environment has secrets for connectors
    /// @param distrustsNetwork whether an address on a network needs a password by itself
    /// @param password returns the password in a file, whose name is empty for the usual one
    void apply(boolean hasSecretVariables, boolean distrustsNetwork, UnaryOperator<String> password) {
        boolean isNamed = settings.get(EXTENSIONS).contains(EXTENSION) || !settings.get(PASSWORD_FILE).isEmpty();
        if (!settings.orElse(EXTENSIONS, EXTENSION).get(EXTENSIONS).contains(EXTENSION)) return;
        boolean isLocal = hosts().allMatch(each -> new Endpoint(each.replaceAll("^\\[|]$", ""), 0).isLoopback());
        boolean hasCredentials = hasSecretVariables || SecuritySettings.isSecured(settings.all());
        if (isNamed || (hasCredentials || distrustsNetwork && !isLocal) && !asksForCertificates()) {
            settings.orElse(RestAdmission.PASSWORD, password.apply(settings.get(PASSWORD_FILE)));
        }
        // On a network, callers use names that the worker cannot know.
        if (isLocal || !settings.get(RestAdmission.HOSTS).isEmpty()) settings.extend(RestAdmission.HOSTS, names());
    }

    private Stream<String> hosts() {
        return listeners.stream().map(each -> each.replaceFirst("^.*://", "").replaceFirst(":-?\\d+$", ""));
    }

    private List<String> names() {
        var names = new ArrayList<>(LOOPBACK);
        hosts().forEach(names::add);
        names.add(settings.get("rest.advertised.host.name"));
        return names.stream().filter(each -> !each.isEmpty()).distinct().toList();
    }

    /// As in Apache Kafka, one setting with the listener's prefix hides all those without it.
    private boolean asksForCertificates() {
        boolean hasOwn = settings.all().keySet().stream().anyMatch(each -> each.startsWith("listeners.https."));
        return listeners.stream().allMatch(each -> each.startsWith("https://"))
                && settings.get((hasOwn ? "listeners.https." : "") + "ssl.client.auth").equals("required");
    }
}
