package moldau.state.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.ScramMechanism;
import moldau.wire.acl.PrincipalName;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RemoveDelegationTokenRecord;
import moldau.wire.record.RemoveUserScramCredentialRecord;

/// AlterUserScramCredentials (KIP-554). The client sends the salted password; what is kept are the
/// keys derived from it (RFC 5802 §3), from which the password cannot be had.
///
/// A user's delegation tokens end when a credential is deleted or gets other keys, because whoever had stolen the
/// password may have made them. A user who loses the last credential is removed, and the ACLs become [LeftAcls].
final class ScramChange {
    private static final String AUTHORIZER = "authorizer.class.name";

    private final Scene scene;
    private final List<MetadataRecord> records = new ArrayList<>();
    /// How many [LeftAcls] each principal has. Null until it is needed, because it takes a look at all ACLs.
    private Map<String, Long> leftAcls;

    ScramChange(Scene scene) {
        this.scene = scene;
    }

    Decision<MetadataRecord, AlterUserScramCredentialsResponse> decide(
            AlterUserScramCredentialsRequest request) {
        var byUser = new LinkedHashMap<String, Problem>();
        var seen = new ArrayList<Scram.Key>();
        for (var each : request.deletions()) {
            put(byUser, seen, new Scram.Key(each.mechanism(), each.name()), check(each));
        }
        for (var each : request.upsertions()) {
            put(byUser, seen, new Scram.Key(each.mechanism(), each.name()), check(each));
        }
        for (var each : request.deletions()) {
            if (byUser.get(each.name()).isNone()) {
                records.add(RemoveUserScramCredentialRecord.DEFAULT
                        .withName(each.name()).withMechanism(each.mechanism()));
            }
        }
        for (var each : request.upsertions()) {
            if (byUser.get(each.name()).isNone()) records.add(record(each));
        }
        records.addAll(0, consequences(seen));
        var results = new ArrayList<AlterUserScramCredentialsResponse.User>();
        byUser.forEach((user, problem) -> results.add(new AlterUserScramCredentialsResponse.User(
                user, problem.code(), problem.message())));
        var response = AlterUserScramCredentialsResponse.DEFAULT.withResults(results);
        return records.isEmpty() ? Decision.answer(response) : Batches.cut(Decision.of(records, response));
    }

    /// These come before the credentials' own records, so that a change that is cut short can be repeated.
    private List<MetadataRecord> consequences(List<Scram.Key> asked) {
        ClusterImage before = scene.image();
        List<Scram.Key> existing = asked.stream().filter(before.scrams()::has).toList();
        if (existing.isEmpty()) return List.of();
        ClusterImage after = scene.after(records).image();
        List<String> changed = existing.stream()
                .filter(key -> !before.scrams().get(key).equals(after.scrams().get(key))).map(Scram.Key::user).toList();
        Set<String> removed = principals(changed.stream().filter(user -> !Scrams.hasUser(after, user)));
        var ending = new ArrayList<MetadataRecord>();
        if (!removed.isEmpty()) ending.addAll(LeftAcls.mark(after.acls(), removed));
        Set<String> losers = principals(changed.stream());
        after.tokens().each((id, token) -> {
            // Whoever has requested a token for another user has its secret.
            if (losers.contains(token.owner()) || losers.contains(token.requester())) {
                ending.add(RemoveDelegationTokenRecord.DEFAULT.withTokenId(id));
            }
        });
        return ending;
    }

    private static Set<String> principals(Stream<String> users) {
        return users.map(ScramChange::principal).collect(Collectors.toSet());
    }

    private static String principal(String user) {
        return new PrincipalName(PrincipalName.USER, user).toString();
    }

    /// One mistake refuses all that is asked for a user.
    private static void put(LinkedHashMap<String, Problem> byUser, List<Scram.Key> seen,
            Scram.Key key, Problem problem) {
        if (seen.contains(key)) {
            problem = new Problem(Errors.DUPLICATE_RESOURCE,
                    "The request changes this user's credentials twice. Send one change at a time.");
        }
        seen.add(key);
        Problem known = byUser.get(key.user());
        if (known == null || known.isNone()) byUser.put(key.user(), problem);
    }

    private Problem check(AlterUserScramCredentialsRequest.Deletion deletion) {
        if (ScramMechanism.of(deletion.mechanism()) == null) return unknownMechanism();
        return scene.image().scrams().has(new Scram.Key(deletion.mechanism(), deletion.name()))
                ? Problem.NONE : new Problem(Errors.RESOURCE_NOT_FOUND,
                        "The user has no credential for this mechanism.");
    }

    private Problem check(AlterUserScramCredentialsRequest.Upsertion upsertion) {
        // Apache Kafka's integration tests match on this text.
        if (upsertion.name().isEmpty()) return unacceptable("Username must not be empty");
        if (ScramMechanism.of(upsertion.mechanism()) == null) return unknownMechanism();
        if (upsertion.iterations() < ScramMechanism.ITERATIONS_MIN) {
            // Apache Kafka's integration tests match on this text.
            return unacceptable("Too few iterations");
        }
        if (upsertion.saltedPassword().length == 0 && !hasKeys(upsertion)) return unacceptable("No password");
        // Apache Kafka's integration tests match on this text.
        if (upsertion.iterations() > ScramMechanism.ITERATIONS_MAX) return unacceptable("Too many iterations");
        return scene.image().metadataVersion() >= Features.METADATA_3_5_IV2 ? checkName(upsertion.name())
                : new Problem(Errors.UNSUPPORTED_VERSION,
                        "SCRAM needs a newer metadata.version. Upgrade that feature first.");
    }

    /// Without an authorizer, ACLs give nothing, and no request could delete them.
    private Problem checkName(String user) {
        boolean hasAuthorizer = scene.brokerConfig(AUTHORIZER) instanceof String name && !name.isBlank();
        if (!hasAuthorizer || Scrams.hasUser(scene.image(), user)) return Problem.NONE;
        if (leftAcls == null) {
            leftAcls = LeftAcls.of(scene.image().acls()).keySet().stream()
                    .collect(Collectors.groupingBy(Acl::principal, Collectors.counting()));
        }
        long count = leftAcls.getOrDefault(principal(user), 0L);
        return count == 0 ? Problem.NONE : new Problem(Errors.POLICY_VIOLATION, "A removed user of this name has left "
                + count + (count == 1 ? " ACL" : " ACLs") + ", which the new user would inherit. First delete the allow"
                + " ACLs of " + principal(user) + ", or create them again to keep them. moldau user add does that with"
                + " --delete-acls or --keep-acls.");
    }

    /// A restore has no password, only the keys that a cluster stored.
    private static boolean hasKeys(AlterUserScramCredentialsRequest.Upsertion upsertion) {
        int length = ScramMechanism.of(upsertion.mechanism()).serverKey(new byte[1]).length;
        return upsertion.storedKey().length == length && upsertion.serverKey().length == length;
    }

    private static MetadataRecord record(AlterUserScramCredentialsRequest.Upsertion upsertion) {
        ScramMechanism mechanism = ScramMechanism.of(upsertion.mechanism());
        byte[] salted = upsertion.saltedPassword();
        byte[] storedKey = salted.length == 0 ? upsertion.storedKey() : mechanism.storedKey(salted);
        byte[] serverKey = salted.length == 0 ? upsertion.serverKey() : mechanism.serverKey(salted);
        return SecurityRecords.record(new Scram.Key(mechanism.code(), upsertion.name()),
                new Scram(upsertion.salt(), storedKey, serverKey, upsertion.iterations()));
    }

    private static Problem unknownMechanism() {
        // Apache Kafka's integration tests match on this text.
        return new Problem(Errors.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism");
    }

    private static Problem unacceptable(String why) {
        return new Problem(Errors.UNACCEPTABLE_CREDENTIAL, why);
    }
}
