package moldau.trials.contract;

import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/// One seed of a [ContractProgram] on one library: its surroundings, and what it has seen.
public final class ContractRun {
    static final String FAILURE = "the program";
    private static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("contract.patience.seconds", 90));
    private static final AtomicInteger NAMES = new AtomicInteger();

    private final String name = "run" + NAMES.incrementAndGet() + "x";
    private final ThreadGroup threads = new ThreadGroup(name);
    private final Map<String, String> seen = new ConcurrentSkipListMap<>();
    private final List<String> choices = new CopyOnWriteArrayList<>();
    private final long seed;
    private final SplittableRandom random;
    private final Path home;
    private final ContractCluster shared;
    private ContractCluster own;

    ContractRun(long seed, ContractCluster shared, Path home) {
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.shared = shared;
        this.home = home.resolve(name);
    }

    /// Runs the program in a thread group of its own, so that the threads that it starts can be told from others.
    Map<String, String> observe(ContractProgram program) throws InterruptedException {
        Thread main = new Thread(threads, () -> {
            try {
                program.run(this);
                await("no thread keeps the process alive", () -> !keepsProcessAlive());
            } catch (Exception | AssertionError failure) {
                see(FAILURE, failure + " at " + Stream.of(failure.getStackTrace()).limit(4).toList());
            }
        }, name);
        main.setContextClassLoader(program.getClass().getClassLoader());
        main.setUncaughtExceptionHandler((_, failure) -> see(FAILURE, failure));
        main.setDaemon(false);
        main.start();
        if (!main.join(PATIENCE.multipliedBy(2))) see(FAILURE, "hangs at " + List.of(main.getStackTrace()));
        if (own != null) own.close();
        return seen;
    }

    /// Whether the process would go on if the program's main thread returned now.
    public boolean keepsProcessAlive() {
        Thread[] all = new Thread[threads.activeCount() * 2 + 8];
        return Arrays.stream(all, 0, threads.enumerate(all))
                .anyMatch(each -> !each.isDaemon() && each != Thread.currentThread());
    }

    /// Begins the names of its topics and groups.
    public String name() {
        return name;
    }

    public Path directory() {
        return home;
    }

    public ContractCluster cluster() {
        return own == null ? shared : own;
    }

    /// From now on [#cluster] is one that the program may stop.
    public void useOwnCluster() {
        own = new ContractCluster(home.resolve("node"));
    }

    /// Takes turns by the seed, so that a few consecutive seeds cover all.
    public <T> T inTurn(List<T> all) {
        return all.get(Math.floorMod(seed, all.size()));
    }

    public <T> T draw(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /// Draws a setting, which reports show.
    public <T> T choose(String what, List<T> all) {
        T chosen = draw(all);
        choices.add(what + "=" + chosen);
        return chosen;
    }

    public boolean chance(String what) {
        return choose(what, List.of(false, true));
    }

    List<String> choices() {
        return choices;
    }

    /// Notes something that must be the same with both libraries. The first note of a subject counts.
    public void see(String subject, Object what) {
        seen.putIfAbsent(subject.replace(name, ""), String.valueOf(what).replace(name, ""));
    }

    /// Notes what a call returns, or the class of what it throws. Messages differ on purpose.
    public void call(String subject, Callable<?> call) {
        try {
            see(subject, call.call());
        } catch (ExecutionException later) {
            see(subject, "later " + later.getCause().getClass().getSimpleName());
        } catch (InvocationTargetException reflected) {
            see(subject, reflected.getCause().getClass().getSimpleName());
        } catch (Exception thrown) {
            see(subject, thrown.getClass().getSimpleName());
        }
    }

    public void await(String what, BooleanSupplier isSo) {
        long untilNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!isSo.getAsBoolean()) {
            if (System.nanoTime() > untilNanos) throw new AssertionError("waited in vain until " + what);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(40));
        }
    }
}
