package moldau.broker.mirror;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import moldau.wire.inventory.StateKind;
import moldau.wire.mirror.MirrorDefinition;

/// The steps in which a [MirrorManager] copies state. Each has a [StepSchedule] of its own.
enum CopyStep {
    TOPICS("topics"),
    GROUPS("groups"),
    ACCESS("ACLs and quotas"),
    SCHEMAS("schemas");

    /// The pause for what changes seldom, and is much.
    static final long SELDOM_MS = 15_000;

    /// What it copies, for a sentence.
    final String things;

    CopyStep(String things) {
        this.things = things;
    }

    /// Its name in the status.
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// How long it rests after a run. Without a pause, it runs after every look at the source.
    long pauseMs() {
        return this == ACCESS || this == SCHEMAS ? SELDOM_MS : 0;
    }

    boolean copiesFor(MirrorDefinition mirror) {
        return switch (this) {
            case TOPICS -> true;
            case GROUPS -> mirror.copies().contains("groups");
            case ACCESS -> mirror.copies().contains("acls") || mirror.copies().contains("quotas");
            case SCHEMAS -> mirror.registry() != null;
        };
    }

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
            case ACLS, QUOTAS -> Optional.of(ACCESS);
            case SCHEMAS -> Optional.of(SCHEMAS);
            case GROUPS, GROUP_SETTINGS -> Optional.of(GROUPS);
            case BROKER_DEFAULTS, USERS, BROKER_SETTINGS, PASSWORDS, CLIENT_METRICS, DELEGATION_TOKENS, DELETED_TOPICS,
                    MIRRORS, SESSIONS, NODES -> Optional.empty();
        };
    }
}
