package moldau.client.admin;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.common.errors.UnacceptableCredentialException;
import moldau.client.common.errors.UnsupportedSaslMechanismException;
import moldau.client.engine.admin.CredentialChange;
import moldau.wire.message.AlterUserScramCredentialsRequest;

/// Converts between the admin API's classes for SCRAM credentials and the protocol's messages.
final class UserViews {
    private UserViews() {}

    static CredentialChange change(List<UserScramCredentialAlteration> alterations) {
        var upsertions = new ArrayList<AlterUserScramCredentialsRequest.Upsertion>();
        var deletions = new ArrayList<AlterUserScramCredentialsRequest.Deletion>();
        for (UserScramCredentialAlteration each : alterations) {
            switch (each) {
                case UserScramCredentialDeletion it -> deletions.add(
                        new AlterUserScramCredentialsRequest.Deletion(it.user(), it.mechanism().type()));
                case UserScramCredentialUpsertion it -> upsertions.add(upsertion(it));
                default -> throw new IllegalArgumentException("Unsupported operation: " + each.getClass().getName());
            }
        }
        return new CredentialChange(upsertions, deletions);
    }

    private static AlterUserScramCredentialsRequest.Upsertion upsertion(UserScramCredentialUpsertion wanted) {
        ScramCredentialInfo info = wanted.credentialInfo();
        var mechanism = moldau.wire.ScramMechanism.of(info.mechanism().type());
        if (mechanism == null) {
            throw new UnsupportedSaslMechanismException("Unknown SCRAM mechanism " + info.mechanism());
        }
        if (wanted.password().length == 0) throw new UnacceptableCredentialException("The password is empty");
        if (info.iterations() <= 0) {
            throw new UnacceptableCredentialException("The number of iterations must be at least 1");
        }
        return new AlterUserScramCredentialsRequest.Upsertion(wanted.user(), mechanism.code(), info.iterations(),
                wanted.salt(), mechanism.salted(
                        new String(wanted.password(), StandardCharsets.UTF_8), wanted.salt(), info.iterations()));
    }

    static Map<String, UserScramCredentialsDescription> descriptions(
            Map<String, Map<moldau.wire.ScramMechanism, Integer>> users) {
        var found = new TreeMap<String, UserScramCredentialsDescription>();
        users.forEach((user, mechanisms) -> {
            var infos = new ArrayList<ScramCredentialInfo>();
            mechanisms.forEach((mechanism, iterations) ->
                    infos.add(new ScramCredentialInfo(ScramMechanism.fromType(mechanism.code()), iterations)));
            found.put(user, new UserScramCredentialsDescription(user, infos));
        });
        return found;
    }
}
