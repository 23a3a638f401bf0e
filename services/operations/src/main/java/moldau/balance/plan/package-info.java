/// Decides where replicas and leaders should be. The commands, the console and the automatic balancer all use this one
/// planner. It does no I/O and reads no clock, so the same cluster always gets the same plan.
///
/// ```text
///   ClusterLayout, BalancePolicy ──► Planner ──► BalancePlan
///                                       │
///                                 PlacementDraft ◄── ReplicaRepair, DiskRelief, CountBalancing, LoadBalancing
/// ```
///
/// Read [moldau.balance.plan.Planner] first. The package `moldau.balance` carries plans out.
package moldau.balance.plan;
