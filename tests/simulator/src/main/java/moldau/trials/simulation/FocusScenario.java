package moldau.trials.simulation;

import moldau.base.Witness;

/// Clients, faults and checks that a shape with a [Focus] adds to a run.
interface FocusScenario extends Witness {
    /// Called before the other clients start.
    void start();

    /// Carries out one of the faults that were drawn for this shape only.
    ///
    /// @return false if it is not for this scenario, or there is nothing to do it to
    default boolean happen(Fault fault, Aftermath aftermath) {
        return false;
    }

    /// Checks what changes without an event. Called ten times a second.
    default void look() {}

    /// All faults have ended.
    default void quiet() {}

    /// The run has been audited, and the usual clients have gone for good. Only the wild shapes go on then.
    default void desert() {}

    /// What keeps it from being settled; empty if nothing does.
    default String whatIsMissing() {
        return "";
    }
}
