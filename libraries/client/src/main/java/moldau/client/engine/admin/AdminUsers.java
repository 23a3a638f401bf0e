package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import moldau.base.settings.Secret;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;

/// Describes and changes the SCRAM credentials of users (KIP-554).
public final class AdminUsers {
    private final Links links;

    AdminUsers(Links links) {
        this.links = links;
    }

    /// Returns the mechanisms of each user, with their iterations. Users without credentials are left out.
    ///
    /// @param users empty for all users
    public Map<String, Map<ScramMechanism, Integer>> describe(List<String> users) {
        var found = new TreeMap<String, Map<ScramMechanism, Integer>>();
        for (var each : credentials(users, false)) {
            if (each.errorCode() == Errors.RESOURCE_NOT_FOUND) continue;
            Refused.check(each.errorCode(), "user " + each.user(), each.errorMessage());
            var mechanisms = new TreeMap<ScramMechanism, Integer>();
            for (var one : each.credentialInfos()) {
                ScramMechanism mechanism = ScramMechanism.of(one.mechanism());
                if (mechanism != null) mechanisms.put(mechanism, one.iterations());
            }
            found.put(each.user(), mechanisms);
        }
        return found;
    }

    /// Returns the credentials of all users with their keys, which only Moldau's brokers tell.
    public List<DescribeUserScramCredentialsResponse.User> withKeys() {
        return credentials(List.of(), true);
    }

    /// Returns the mechanisms in which a user has this password, with their iterations. Apache Kafka tells no keys, so
    /// there it finds none.
    public Map<ScramMechanism, Integer> withPassword(String user, Secret password) {
        var found = new TreeMap<ScramMechanism, Integer>();
        for (var row : credentials(List.of(user), true)) {
            for (var each : row.credentialInfos()) {
                ScramMechanism mechanism = ScramMechanism.of(each.mechanism());
                boolean isSame = mechanism != null && each.salt().length > 0
                        && mechanism.isPassword(password, each.salt(), each.iterations(), each.storedKey());
                if (isSame) found.put(mechanism, each.iterations());
            }
        }
        return found;
    }

    private List<DescribeUserScramCredentialsResponse.User> credentials(List<String> users, boolean withKeys) {
        // Null means all users too, but Apache Kafka never answers it to a caller who is not authorized.
        var request = new DescribeUserScramCredentialsRequest(
                users.stream().map(DescribeUserScramCredentialsRequest.User::new).toList()).withIncludeKeys(withKeys);
        return AdminRequest.of(links, request, DescribeUserScramCredentialsResponse.class)
                .checked("users", it -> it.errorCode(), it -> it.errorMessage()).await().results();
    }

    /// Sets or replaces a user's password.
    public void set(String user, ScramMechanism mechanism, int iterations, Secret password) {
        alter(user, CredentialChange.set(user, mechanism, iterations, password));
    }

    /// Removes a user's credential for one mechanism.
    ///
    /// @throws Refused if the user has no such credential
    public void remove(String user, ScramMechanism mechanism) {
        alter(user, CredentialChange.remove(user, mechanism));
    }

    public void alter(String user, CredentialChange change) {
        alter(List.of(user), _ -> change).await().get(user);
    }

    /// @param changeOf gives the change of one user; if it throws, only that user fails
    public BulkCall<String, Void> alter(Collection<String> users, Function<String, CredentialChange> changeOf) {
        return BulkCall.of(links, users, some -> send(some, changeOf)).limitedTo(BulkCall.RECORDS_MAX, _ -> 1)
                .checkedBy((user, row) -> Refused.check(row.errorCode(), "user " + user, row.errorMessage()));
    }

    private Map<String, CompletableFuture<AlterUserScramCredentialsResponse.User>> send(
            List<String> users, Function<String, CredentialChange> changeOf) {
        var results = new HashMap<String, CompletableFuture<AlterUserScramCredentialsResponse.User>>();
        var valid = new LinkedHashMap<String, CredentialChange>();
        for (String user : users) {
            try {
                valid.put(user, changeOf.apply(user));
            } catch (RuntimeException invalid) {
                results.put(user, CompletableFuture.failedFuture(invalid));
            }
        }
        if (valid.isEmpty()) return results;
        var request = AlterUserScramCredentialsRequest.DEFAULT
                .withUpsertions(valid.values().stream().flatMap(each -> each.upsertions().stream()).toList())
                .withDeletions(valid.values().stream().flatMap(each -> each.deletions().stream()).toList());
        var rows = links.askAny(request, AlterUserScramCredentialsResponse.class).results();
        results.putAll(BulkCall.byKey(
                new ArrayList<>(valid.keySet()), CompletableFuture.completedFuture(rows), row -> row.user()));
        return results;
    }
}
