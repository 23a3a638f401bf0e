/// The soak test: three nodes with every feature in use are upgraded from the previous release, and then suffer one
/// fault after another. Read [moldau.trials.soak.Soak] first. `tests/system/benchmarks/soak.sh` runs it.
///
/// A class whose name ends in `Load` uses one feature. A class whose name ends in `History` does no I/O, and compares
/// what the clients of a load were told with what the cluster has in the end.
package moldau.trials.soak;
