package moldau.client.engine.admin;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.base.settings.Secret;
import moldau.client.Refused;
import moldau.client.net.Links;
import moldau.wire.ScramMechanism;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;

/// Changes the credentials and the quotas of many users at once.
public final class BulkUsers {
    private static final int SALT_BYTES = 26;

    private final Links links;

    public BulkUsers(Links links) {
        this.links = links;
    }

    /// Returns the change that sets a password, which holds only a salted hash of it.
    public static AlterUserScramCredentialsRequest upsertion(
            String user, ScramMechanism mechanism, int iterations, Secret password) {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        var upsertion = new AlterUserScramCredentialsRequest.Upsertion(user, mechanism.code(), iterations, salt,
                mechanism.salted(password.reveal(), salt, iterations));
        return AlterUserScramCredentialsRequest.DEFAULT.withUpsertions(List.of(upsertion));
    }

    public static AlterUserScramCredentialsRequest deletion(String user, ScramMechanism mechanism) {
        return AlterUserScramCredentialsRequest.DEFAULT.withDeletions(List.of(
                new AlterUserScramCredentialsRequest.Deletion(user, mechanism.code())));
    }

    /// @param changeOf gives the change of one user; if it throws, only that user fails
    public BulkCall<String, Void> alterCredentials(
            Collection<String> users, Function<String, AlterUserScramCredentialsRequest> changeOf) {
        return BulkCall.of(links, users, some -> alter(some, changeOf)).limitedTo(BulkCall.RECORDS_MAX, _ -> 1)
                .checkedBy((user, row) -> Refused.check(row.errorCode(), "user " + user, row.errorMessage()));
    }

    private Map<String, CompletableFuture<AlterUserScramCredentialsResponse.User>> alter(
            List<String> users, Function<String, AlterUserScramCredentialsRequest> changeOf) {
        var results = new HashMap<String, CompletableFuture<AlterUserScramCredentialsResponse.User>>();
        var valid = new LinkedHashMap<String, AlterUserScramCredentialsRequest>();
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

    /// Changes the quotas of users, clients or addresses.
    ///
    /// @return each entry's row of the response, whatever its error code
    public <K> BulkCall<K, AlterClientQuotasResponse.Entry> alterQuotas(
            Map<K, AlterClientQuotasRequest.Entry> changes, boolean validateOnly) {
        var byEntity = new HashMap<Set<AlterClientQuotasRequest.Entity>, K>();
        changes.forEach((key, entry) -> byEntity.put(Set.copyOf(entry.entity()), key));
        return BulkCall.toAnyBroker(links, changes.keySet(), some -> {
            var request = new AlterClientQuotasRequest(some.stream().map(changes::get).toList(), validateOnly);
            return links.askAny(request, AlterClientQuotasResponse.class).entries();
        }, row -> byEntity.get(row.entity().stream()
                .map(each -> new AlterClientQuotasRequest.Entity(each.entityType(), each.entityName()))
                .collect(Collectors.toSet()))).limitedTo(BulkCall.RECORDS_MAX, key -> changes.get(key).ops().size());
    }
}
