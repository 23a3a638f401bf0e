package moldau.cli.kafka;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.settings.Secret;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminUsers;
import moldau.wire.ScramMechanism;

/// The part of `kafka-configs.sh` that describes and alters the SCRAM credentials of users.
///
/// ```text
///   --add-config 'SCRAM-SHA-512=[iterations=8192,password=secret]'   --delete-config SCRAM-SHA-512
/// ```
final class UserConfigs {
    /// A password may hold anything, and comes last.
    private static final Pattern CREDENTIAL = Pattern.compile("(?:iterations=(\\d{1,9}),)?password=(.*)");

    private final AdminUsers users;
    private final PrintStream out;

    UserConfigs(AdminUsers users, PrintStream out) {
        this.users = users;
        this.out = out;
    }

    /// @param name null for all
    void describe(String name) {
        users.describe(name == null ? List.of() : List.of(name)).forEach((user, credentials) -> {
            var text = new StringJoiner(", ");
            credentials.forEach((mechanism, iterations) ->
                    text.add(mechanism.saslName() + "=iterations=" + iterations));
            out.println("SCRAM credential configs for user-principal '" + user + "' are " + text);
        });
    }

    /// Sets and deletes a user's SCRAM credentials. Every key must name a SCRAM mechanism.
    void alter(String name, Map<String, String> set, List<String> unset) {
        // A user who is without a credential for a moment counts as removed, and the ACLs would then block the name.
        set.forEach((key, text) -> set(name, ScramMechanism.of(key), text));
        for (String each : unset) if (!set.containsKey(each)) users.remove(name, ScramMechanism.of(each));
    }

    private void set(String name, ScramMechanism mechanism, String text) {
        Matcher matcher = CREDENTIAL.matcher(text);
        if (!matcher.matches() || matcher.group(2).isEmpty()) {
            throw refused("Invalid credential for " + mechanism.saslName()
                    + ": expected [iterations=8192,password=...] or [password=...]");
        }
        int iterations = matcher.group(1) == null ? ScramMechanism.ITERATIONS_MIN : Integer.parseInt(matcher.group(1));
        if (iterations < ScramMechanism.ITERATIONS_MIN) {
            throw refused("Iterations " + iterations + " is less than the minimum " + ScramMechanism.ITERATIONS_MIN
                    + " required for " + mechanism.saslName());
        }
        var password = new Secret(matcher.group(2));
        if (!isStored(name, mechanism, iterations, password)) users.set(name, mechanism, iterations, password);
    }

    /// Storing it again would take a new salt, which ends the user's connections and delegation tokens.
    private boolean isStored(String name, ScramMechanism mechanism, int iterations, Secret password) {
        try {
            return users.withPassword(name, password).getOrDefault(mechanism, 0) == iterations;
        } catch (Refused _) {
            // If the change is refused as well, that is the error to report.
            return false;
        }
    }

    static boolean isCredential(String key) {
        return ScramMechanism.of(key) != null;
    }

    private static Failure refused(String why) {
        return Failure.of(Exit.FAILED, "", why);
    }
}
