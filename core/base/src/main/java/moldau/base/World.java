package moldau.base;

import java.util.Optional;
import java.util.function.IntSupplier;
import moldau.base.audit.Audit;
import moldau.base.fault.DiskFault;

/// The world of one node between start and crash. Passed to constructors; never static, never
/// looked up.
public interface World {
    Clock clock();

    /// The loops of this node: everything that is owned belongs to one of them.
    Loops loops();

    Network network();

    /// The log directory `dir`, which must be one of the node's own.
    Disk disk(LogDir dir);

    /// A whole file that settings name, such as a key: not one of the log directories. Blocks.
    ///
    /// @throws moldau.base.fault.DiskFault if it cannot be read
    byte[] file(String path);

    /// HTTP requests, as to an identity provider.
    default Web web() {
        return Web.NONE;
    }

    /// Log-ins by Kerberos, as this machine is set up for them.
    ///
    /// @throws moldau.base.fault.DiskFault if it has none
    default Kerberos kerberos() {
        throw new DiskFault(DiskFault.Kind.BROKEN, "there is no Kerberos in a simulation", null);
    }

    Random random();

    Work work();

    /// Threads apart from those of [#work], for what may take so long that it must not hold up a sync. They are
    /// started as they are needed.
    ///
    /// @param threadsMax asked whenever a job comes, on any thread
    default Work workApart(String name, IntSupplier threadsMax) {
        return work();
    }

    /// What a part of Moldau offers that is not loaded unless it is asked for: its jars lie in the folder `part`
    /// beside the others. Blocks.
    ///
    /// @return empty if it is not installed
    default <T> Optional<T> optionalPart(String part, Class<T> service) {
        return Optional.empty();
    }

    Witness witness();

    /// Where the node records who did what.
    default Audit audit() {
        return Audit.OFF;
    }

    /// Hears of a bug that [Containment] has kept from ending the process. In the simulator and with [Checks#ALL] it
    /// fails the run as an uncaught one would, so that containment hides nothing from a test.
    default void contained(Throwable bug) {}

    default MemoryBudget memory() {
        return MemoryBudget.DEFAULT;
    }

    /// How many files and connections this process may have open.
    default OpenFiles openFiles() {
        return new OpenFiles(Integer.MAX_VALUE);
    }
}
