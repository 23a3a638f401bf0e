package moldau.state.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// DescribeUserScramCredentials: which mechanisms a user has. Only a backup asks for the keys. A read of the image.
public final class Scrams {
    private Scrams() {
    }

    /// Whether the user has a credential of any mechanism.
    public static boolean hasUser(ClusterImage image, String user) {
        return Stream.of(ScramMechanism.values())
                .anyMatch(mechanism -> image.scrams().has(new Scram.Key(mechanism.code(), user)));
    }

    public static DescribeUserScramCredentialsResponse describe(
            ClusterImage image, DescribeUserScramCredentialsRequest request) {
        var byUser = new TreeMap<String, List<DescribeUserScramCredentialsResponse.Credential>>();
        image.scrams().each((key, scram) ->
                byUser.computeIfAbsent(key.user(), _ -> new ArrayList<>()).add(
                        credential(key, scram, request.includeKeys())));
        var results = new ArrayList<DescribeUserScramCredentialsResponse.User>();
        if (request.users() == null || request.users().isEmpty()) {
            byUser.forEach((user, credentials) -> results.add(found(user, credentials)));
            return DescribeUserScramCredentialsResponse.DEFAULT.withResults(results);
        }
        var counts = new LinkedHashMap<String, Integer>();
        for (var user : request.users()) counts.merge(user.name(), 1, Integer::sum);
        counts.forEach((user, count) -> {
            var credentials = byUser.get(user);
            if (count > 1) {
                // Apache Kafka's integration tests match on this text.
                results.add(refused(user, Errors.DUPLICATE_RESOURCE,
                        "Cannot describe SCRAM credentials for the same user twice in a single"
                                + " request: " + user));
            } else if (credentials == null) {
                // Apache Kafka's integration tests match on this text.
                results.add(refused(user, Errors.RESOURCE_NOT_FOUND,
                        "Attempt to describe a user credential that does not exist: " + user));
            } else {
                results.add(found(user, credentials));
            }
        });
        return DescribeUserScramCredentialsResponse.DEFAULT.withResults(results);
    }

    private static DescribeUserScramCredentialsResponse.Credential credential(
            Scram.Key key, Scram scram, boolean withKeys) {
        var credential = new DescribeUserScramCredentialsResponse.Credential(key.mechanism(), scram.iterations());
        return !withKeys ? credential
                : credential.withSalt(scram.salt()).withStoredKey(scram.storedKey()).withServerKey(scram.serverKey());
    }

    private static DescribeUserScramCredentialsResponse.User found(
            String user, List<DescribeUserScramCredentialsResponse.Credential> credentials) {
        return DescribeUserScramCredentialsResponse.User.DEFAULT
                .withUser(user)
                .withCredentialInfos(credentials);
    }

    private static DescribeUserScramCredentialsResponse.User refused(
            String user, short code, String message) {
        return DescribeUserScramCredentialsResponse.User.DEFAULT
                .withUser(user)
                .withErrorCode(code)
                .withErrorMessage(message);
    }
}
