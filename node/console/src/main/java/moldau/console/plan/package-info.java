/// Decides where replicas and leaders should be. The commands, the console and the automatic balancer all use this one
/// planner. It does no I/O and reads no clock, so the same cluster always gets the same plan.
///
/// ```text
///   ClusterLayout, BalancePolicy ──► Planner ──► BalancePlan
///                                       │
///                                 PlacementDraft ◄── ReplicaRepair, DiskRelief, CountEvening, LoadEvening
/// ```
///
/// Read [moldau.console.plan.Planner] first. The package `moldau.console.balance` carries plans out.
package moldau.console.plan;
