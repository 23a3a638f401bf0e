package moldau.base.sim;

/// A service outside of the cluster that blocking jobs wait for, such as an object store. A [SimHost] that has one
/// runs the jobs of [moldau.base.World#workApart] at its pace, not at that of its disks.
public interface RemoteService {
    /// The simulated time until which the service neither starts nor answers calls.
    long stalledUntilNanos();

    /// How long a call typically takes to arrive, and again to be answered.
    long delayNanos();
}
