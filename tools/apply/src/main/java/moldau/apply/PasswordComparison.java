package moldau.apply;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.backup.ClusterState;
import moldau.base.settings.Secret;
import moldau.client.Refused;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.inventory.StateKind;
import moldau.wire.sasl.Jaas;

/// Finds out whether a user already has a password. Setting it again would store a new salt at every run.
final class PasswordComparison {
    enum Result { SAME, DIFFERENT, UNKNOWN }

    private final TargetCluster cluster;
    /// The stored SCRAM credentials. They are loaded lazily, because the audit log records each read of their keys.
    private List<ClusterState.User> stored;

    PasswordComparison(TargetCluster cluster) {
        this.cluster = cluster;
    }

    Result compare(String user, ScramMechanism mechanism, Secret password) {
        if (stored == null) stored = readKeys();
        return stored.stream().filter(each -> each.name().equals(user) && each.mechanism() == mechanism.code())
                .findFirst().map(each -> byKey(each, mechanism, password))
                .orElseGet(() -> byLogin(user, mechanism, password));
    }

    private List<ClusterState.User> readKeys() {
        try {
            return cluster.read(StateKind.USERS).users();
        } catch (Refused e) {
            if (ClusterRefusals.isDenial(e)) return List.of();
            throw e;
        }
    }

    private static Result byKey(ClusterState.User credential, ScramMechanism mechanism, Secret password) {
        Base64.Decoder base64 = Base64.getDecoder();
        return mechanism.isPassword(password, base64.decode(credential.salt()), credential.iterations(),
                base64.decode(credential.storedKey())) ? Result.SAME : Result.DIFFERENT;
    }

    /// Tests the password by logging in as the user, because Apache Kafka does not return stored SCRAM keys. This works
    /// only if the listener that the command uses has the mechanism enabled.
    private Result byLogin(String user, ScramMechanism mechanism, Secret password) {
        var settings = new HashMap<>(cluster.login());
        if (!settings.getOrDefault("security.protocol", "").toUpperCase(Locale.ROOT).startsWith("SASL")) {
            return Result.UNKNOWN;
        }
        settings.keySet().removeIf(key -> key.startsWith("sasl."));
        settings.put("sasl.mechanism", mechanism.saslName());
        settings.put("sasl.jaas.config", new Jaas.Entry("org.apache.kafka.common.security.scram.ScramLoginModule",
                Map.of("username", user, "password", password.reveal())).text());
        try (ClusterAdmin asUser = cluster.admin().openAnother(settings)) {
            asUser.nodes().describe();
            return Result.SAME;
        } catch (Refused e) {
            return e.code() == Errors.SASL_AUTHENTICATION_FAILED ? Result.DIFFERENT : Result.UNKNOWN;
        }
    }
}
