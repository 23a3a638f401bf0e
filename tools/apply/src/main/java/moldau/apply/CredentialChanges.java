package moldau.apply;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.base.settings.Secret;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.CredentialChange;
import moldau.wire.ScramMechanism;

/// Batches changes of SCRAM credentials. A request may name a user only once, so each mechanism has its own batches.
final class CredentialChanges {
    /// Hashing a password is slow, so it is left until the step is carried out.
    private interface Change extends Supplier<CredentialChange> {}

    private final Map<ScramMechanism, ChangeBatch<String, Change, Void>> upsertions = new TreeMap<>();
    private final Map<ScramMechanism, ChangeBatch<String, Change, Void>> removals = new TreeMap<>();

    CredentialChanges(ClusterAdmin admin) {
        Function<Map<String, Change>, BulkCall<String, Void>> call = changes ->
                admin.users().alter(changes.keySet(), user -> changes.get(user).get());
        for (ScramMechanism each : ScramMechanism.values()) {
            upsertions.put(each, ChangeBatch.unvalidated(call, _ -> true));
            // A user who changes to another mechanism is never without a credential.
            removals.put(each, ChangeBatch.unvalidated(call,
                    user -> upsertions.values().stream().noneMatch(batch -> batch.isOpen(user))));
        }
    }

    PlannedChange set(PlanDraft.Credential it, String line, int iterations, Secret password) {
        return upsertions.get(it.mechanism()).add(it.at(), List.of(line), it.user(),
                () -> CredentialChange.set(it.user(), it.mechanism(), iterations, password));
    }

    PlannedChange remove(PlanDraft.Credential it, String line) {
        return removals.get(it.mechanism())
                .add(it.at(), List.of(line), it.user(), () -> CredentialChange.remove(it.user(), it.mechanism()));
    }
}
