/// What the shapes `wild` and `old` do to a simulated cluster beside the usual faults: extreme settings, faulty
/// clients, crowds, large batches, little memory, counters near their limits, and clocks that leap.
///
/// Read [moldau.trials.wild.Wilderness] first. This package knows the cluster only as a
/// [moldau.trials.wild.WildCluster].
package moldau.trials.wild;
