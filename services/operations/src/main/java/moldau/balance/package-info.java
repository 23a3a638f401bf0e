/// Carries out the plans of `moldau.balance.plan`, for a command or without one.
///
/// ```text
///   BalanceClient.survey ──► ClusterLayout ──► Balancer ──► MoveRunner ──► MoveOrders ──► BalanceClient.deliver
///                                          (what to plan,  (what to start
///                                            and when)       and end now)
/// ```
///
/// `Balancer` and `MoveRunner` do no I/O, and `BalanceClient` never blocks, so all three also run in the simulator.
/// `CommandedMoves` takes the place of `Balancer` for the commands and the console. Read
/// [moldau.balance.Balancer] first.
package moldau.balance;
