package moldau.broker.mirror;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import moldau.wire.inventory.StateKind;

/// The steps in which a [MirrorManager] copies state, in the order of a round.
enum CopyStep {
    TOPICS,
    /// What applications need before they can use the topics: ACLs, quotas and imported schemas.
    ACCESS,
    GROUPS;

    /// Returns the steps for all state that the inventory says a mirror copies.
    static Set<CopyStep> needed() {
        Set<CopyStep> steps = EnumSet.noneOf(CopyStep.class);
        for (StateKind kind : StateKind.values()) {
            Optional<CopyStep> step = of(kind);
            assert step.isPresent() == (kind.inMirror() == StateKind.Fate.COPIED) : kind + " have the step " + step;
            step.ifPresent(steps::add);
        }
        return steps;
    }

    /// The switch has no default, so that a new kind of state does not compile until it is listed here.
    private static Optional<CopyStep> of(StateKind kind) {
        return switch (kind) {
            case TOPICS -> Optional.of(TOPICS);
            case ACLS, QUOTAS, SCHEMAS -> Optional.of(ACCESS);
            case GROUPS, GROUP_SETTINGS -> Optional.of(GROUPS);
            case BROKER_DEFAULTS, USERS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, DELEGATION_TOKENS, DELETED_TOPICS,
                    MIRRORS, SESSIONS, NODES -> Optional.empty();
        };
    }
}
