package moldau.base.os;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import moldau.base.Checks;
import moldau.base.Clock;
import moldau.base.Disk;
import moldau.base.Kerberos;
import moldau.base.LogDir;
import moldau.base.Loops;
import moldau.base.MemoryBudget;
import moldau.base.Network;
import moldau.base.OpenFiles;
import moldau.base.Random;
import moldau.base.UnpackLock;
import moldau.base.Web;
import moldau.base.Witness;
import moldau.base.Work;
import moldau.base.World;
import moldau.base.failure.InputLimit;

/// The real world of one node. Making one starts its loops; closing it stops them.
///
/// A node in a program's test has a subclass, which puts other disks in.
public class OsWorld implements World, AutoCloseable {
    private final Clock clock;
    private final String name;
    private final MemoryBudget memory;
    private final Bugs bugs;
    private final OsWork work;
    private final List<OsWork> apart = new CopyOnWriteArrayList<>();
    private final OsLoops loops;
    private final OsNetwork network;
    private final OsRandom random = new OsRandom();
    private final Map<LogDir, OsDisk> disks = new ConcurrentHashMap<>();

    /// @param name prefix of the names of threads
    /// @param loops for connections and partitions, `> 0`
    /// @param workers threads that may block, for the node and for each log directory; 8 answered cold reads as well
    ///     as more did
    /// @param mailboxTasksMax posts that may wait per loop before `post` refuses
    /// @param bugs hears of what nobody should catch
    /// @param isDaemon whether the process may end while the loops run
    public record Options(String name, int loops, int workers, int mailboxTasksMax,
            MemoryBudget memory, Bugs bugs, boolean isDaemon) {
        public Options {
            assert loops > 0 && loops <= Loops.COUNT_MAX : loops;
            assert workers > 0 : workers;
            assert mailboxTasksMax > 0 : mailboxTasksMax;
        }

        /// For a process of our own, which a bug halts.
        public static Options standard() {
            return ofMachine(Bugs.halting(), false);
        }

        /// For a world inside somebody else's program, which it neither ends nor keeps alive.
        public static Options embedded(Bugs bugs) {
            return ofMachine(bugs, true);
        }

        /// For this machine: a loop for two cores.
        private static Options ofMachine(Bugs bugs, boolean isDaemon) {
            int cores = Runtime.getRuntime().availableProcessors();
            int loops = Math.max(1, Math.min(cores / 2, Loops.COUNT_MAX));
            return new Options("moldau", loops, 8, 16 * 1024, MemoryBudget.DEFAULT, bugs, isDaemon);
        }

        public Options withName(String name) {
            return new Options(name, loops, workers, mailboxTasksMax, memory, bugs, isDaemon);
        }

        public Options withLoops(int loops) {
            return new Options(name, loops, workers, mailboxTasksMax, memory, bugs, isDaemon);
        }

        public Options withWorkers(int workers) {
            return new Options(name, loops, workers, mailboxTasksMax, memory, bugs, isDaemon);
        }

        public Options withMemory(MemoryBudget memory) {
            return new Options(name, loops, workers, mailboxTasksMax, memory, bugs, isDaemon);
        }

        public Options withDaemon(boolean isDaemon) {
            return new Options(name, loops, workers, mailboxTasksMax, memory, bugs, isDaemon);
        }

        public Options withBugs(Bugs bugs) {
            return new Options(name, loops, workers, mailboxTasksMax, memory, bugs, isDaemon);
        }
    }

    public OsWorld(Options options) {
        this(options, OsClock.CLOCK);
    }

    /// @param clock runs as fast as the machine's, and may leap ahead; a loop sees a leap at its next turn
    protected OsWorld(Options options, Clock clock) {
        this.clock = clock;
        this.name = options.name();
        this.memory = options.memory();
        this.bugs = options.bugs();
        this.loops = new OsLoops(options, clock);
        this.work = new OsWork(options.name(), options.workers(), unpackLock());
        // A name service that does not answer must not keep logs from being flushed.
        var lookups = new OsWork(name + "-lookup", options.workers(), unpackLock());
        apart.add(lookups);
        this.network = new OsNetwork(lookups, loops::acceptor, InetAddress::getAllByName);
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public Loops loops() {
        return loops;
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Disk disk(LogDir dir) {
        return disks.computeIfAbsent(dir, OsDisk::new);
    }

    @Override
    public byte[] file(String path) {
        var real = java.nio.file.Path.of(path);
        try {
            return WholeFile.read(real, InputLimit.KEY_FILE);
        } catch (IOException e) {
            throw Faults.of(e, "read", real, 0);
        }
    }

    @Override
    public Web web() {
        return OsWeb.WEB;
    }

    @Override
    public Kerberos kerberos() {
        return OsKerberos.KERBEROS;
    }

    @Override
    public Random random() {
        return random;
    }

    @Override
    public Work work() {
        return work;
    }

    @Override
    public Work workApart(String purpose, IntSupplier threadsMax) {
        var pool = new OsWork(name + "-" + purpose, threadsMax, unpackLock());
        apart.add(pool);
        return pool;
    }

    private UnpackLock unpackLock() {
        return loops.data(0).memoryShares().unpackLock();
    }

    @Override
    public <T> Optional<T> optionalPart(String part, Class<T> service) {
        return OptionalParts.find(part, service);
    }

    @Override
    public Witness witness() {
        return Witness.NONE;
    }

    @Override
    public void contained(Throwable bug) {
        if (Checks.ALL) bugs.found(OsLoop.running() instanceof OsLoop loop ? loop : loops.controller(), bug);
    }

    @Override
    public MemoryBudget memory() {
        return memory;
    }

    @Override
    public OpenFiles openFiles() {
        return Descriptors.allowed();
    }

    /// Stops the loops after their current turn and closes their connections. Not called on a loop.
    @Override
    public void close() {
        loops.stop();
        work.stop();
        apart.forEach(OsWork::stop);
    }
}
