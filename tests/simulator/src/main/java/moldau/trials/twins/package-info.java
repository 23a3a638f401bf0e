/// Runs one story twice, with and without fast failover, and compares what each run has cost. Start with [TwinTrial].
/// [PlannedTrial] uses the same cluster and producers for planned changes of leader, which must cost nothing.
package moldau.trials.twins;
