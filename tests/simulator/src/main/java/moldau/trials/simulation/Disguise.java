package moldau.trials.simulation;

import java.util.Map;

/// What a [Machine] runs as for some of its lives, instead of the node that its settings describe.
interface Disguise {
    Disguise NONE = Map::of;

    /// The settings that differ.
    Map<String, String> settings();

    /// Called before the first of these lives, while no process runs.
    default void putOn() {}

    /// Called after the last of them, while no process runs.
    default void takeOff() {}
}
