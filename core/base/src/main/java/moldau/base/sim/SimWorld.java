package moldau.base.sim;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import moldau.base.Clock;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Loops;
import moldau.base.MemoryBudget;
import moldau.base.MemoryShares;
import moldau.base.MemoryUse;
import moldau.base.Network;
import moldau.base.Random;
import moldau.base.Task;
import moldau.base.Witness;
import moldau.base.Work;
import moldau.base.World;
import moldau.base.fault.DiskFault;

/// One life of a process on a [SimHost]. When it ends, nothing of it happens any more.
public sealed class SimWorld implements World permits SteppedSimWorld {
    private final SimHost host;
    private final long entity;
    private final MemoryBudget memory;
    private final MemoryShares memoryShares;
    private final SimLoops loops;
    private final SimNetwork network;
    private final SimWork work;
    private final Random random;
    private final Witness witness;
    private boolean alive = true;
    private int longestLane;
    /// Null unless the job that is running must not be heard yet.
    private List<Task> heldMail;

    SimWorld(SimHost host, int life, int loops) {
        Universe universe = host.universe();
        this.entity = host.number() * 100_000L + life;
        this.host = host;
        this.memory = host.memory();
        this.memoryShares = MemoryShares.of(memory);
        this.loops = new SimLoops(this, entity, loops);
        this.network = new SimNetwork(this, universe.fabric());
        this.work = new SimWork(this, entity);
        this.random = new Chance(universe.seed(), "node", entity);
        this.witness = host.witness();
    }

    public SimHost host() {
        return host;
    }

    Universe universe() {
        return host.universe();
    }

    /// Whether the process still runs.
    public boolean isAlive() {
        return alive;
    }

    void end(boolean kernelLives) {
        alive = false;
        network.end(kernelLives);
    }

    @Override
    public Clock clock() {
        return host.clock();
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
        return host.disk(dir);
    }

    @Override
    public byte[] file(String path) {
        throw new DiskFault(DiskFault.Kind.BROKEN, "there is no file " + path + " in a pretended world", null);
    }

    @Override
    public Random random() {
        return random;
    }

    @Override
    public Work work() {
        return work;
    }

    void queued(int waiting) {
        longestLane = Math.max(longestLane, waiting);
    }

    /// Returns the most jobs that have waited in one lane of [Work] since the last call.
    public int takeLongestLane() {
        int longest = longestLane;
        longestLane = 0;
        return longest;
    }

    @Override
    public Work workApart(String name, IntSupplier threadsMax) {
        return host.service() == null ? work : new SimWork(this, name, entity, host.service());
    }

    @Override
    public <T> Optional<T> optionalPart(String part, Class<T> service) {
        return Optional.ofNullable(host.service()).filter(service::isInstance).map(service::cast);
    }

    @Override
    public MemoryBudget memory() {
        return memory;
    }

    MemoryShares memoryShares() {
        return memoryShares;
    }

    /// For each of its connections, the buffers that it has yet to send, other than pooled ones.
    public List<List<ByteBuffer>> unsentBuffers() {
        return universe().fabric().open().stream().filter(each -> each.world() == this)
                .map(each -> each.outgoing().buffers().toList()).toList();
    }

    /// The size of the pooled buffers that it has yet to send to the hosts with these names.
    public long unsentPooledBytes(Predicate<String> hosts) {
        return universe().fabric().open().stream()
                .filter(each -> each.world() == this && hosts.test(each.peer().host()))
                .mapToLong(each -> each.outgoing().pooledBytes()).sum();
    }

    public List<MemoryUse> memoryInUse() {
        return memoryShares.use(loops.controller());
    }

    @Override
    public Witness witness() {
        return witness;
    }

    /// It is thrown from an event of its own, where nothing can catch it again.
    @Override
    public void contained(Throwable bug) {
        universe().after(0, () -> {
            throw new IllegalStateException("contained on " + host + ": " + bug, bug);
        });
    }

    /// @param mail gets what is sent to the loops from now on; null to end that
    void holdMailIn(List<Task> mail) {
        heldMail = mail;
    }

    /// @return null unless mail is being held
    List<Task> heldMail() {
        return heldMail;
    }
}
