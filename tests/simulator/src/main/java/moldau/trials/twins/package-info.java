/// Runs one story twice, with and without fast failover, and compares what each run has cost. Start with [TwinTrial].
package moldau.trials.twins;
