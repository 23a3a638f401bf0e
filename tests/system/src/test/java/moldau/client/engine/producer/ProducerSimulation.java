package moldau.client.engine.producer;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.engine.producer.ModelCluster.Entry;
import moldau.client.engine.producer.TransactionEffect.Call;
import moldau.wire.Errors;

/// A program that runs transactions on a [TransactionMachine] and never looks at a future, while requests and answers
/// are lost or come late, records are refused, calls and transactions time out, and rivals take over. All follows from
/// a seed.
///
/// In the end each transaction is read whole or not at all, and as the program was told.
final class ProducerSimulation {
    static final int TRANSACTIONS = 25;
    private static final int STEPS_MAX = 20_000;

    /// What the program was told of a transaction.
    enum Told { NOTHING, COMMITTED, ABORTED }

    /// @param entries all that `send` or `sendOffsetsToTransaction` took without throwing
    record Transaction(List<Entry> entries, Told told) {}

    private final SplittableRandom random;
    private final ModelCluster cluster = new ModelCluster();
    private final boolean beginsItself;
    /// One in so many requests meets each fault.
    private final int calm;
    /// What may happen next, in any order.
    private final List<Runnable> due = new ArrayList<>();
    /// Requests that nobody waits for any more, and that arrive some time.
    private final List<Runnable> straying = new ArrayList<>();
    private final List<Transaction> transactions = new ArrayList<>();
    private boolean offersEpochs;
    private ModelProducer producer;

    ProducerSimulation(long seed) {
        random = new SplittableRandom(seed);
        offersEpochs = random.nextBoolean();
        beginsItself = random.nextBoolean();
        calm = 8 << random.nextInt(4);
    }

    /// For those who load this package anew.
    ///
    /// @return the first seed with which something is wrong; -1 if there is none
    static long firstBroken(int seeds) {
        for (long seed = 0; seed < seeds; seed++) {
            try {
                new ProducerSimulation(seed).run();
            } catch (AssertionError broken) {
                return seed;
            }
        }
        return -1;
    }

    static void check(boolean holds, String otherwise) {
        if (!holds) throw new AssertionError(otherwise);
    }

    List<Transaction> run() {
        while (transactions.size() < TRANSACTIONS) {
            if (producer == null) start();
            else transact();
            if (happens(60)) offersEpochs = !offersEpochs;
        }
        straying.forEach(Runnable::run);
        cluster.writeMarkers();
        cluster.timeOut();
        cluster.writeMarkers();
        check(!cluster.hasOpenRecords(), "records are left that no marker ends");
        transactions.forEach(ProducerSimulation::judge);
        return transactions;
    }

    private static void judge(Transaction transaction) {
        long seen = transaction.entries.stream().filter(each -> each.seen > 0).count();
        int all = transaction.entries.size();
        check(transaction.entries.stream().allMatch(each -> each.seen <= 1), "a record is read twice");
        check(seen == 0 || seen == all, seen + " of " + all + " records are committed");
        check(transaction.told != Told.COMMITTED || seen == all, "what was called committed is not read");
        check(transaction.told != Told.ABORTED || seen == 0, "what was called aborted is read");
    }

    // The program.

    private void start() {
        producer = new ModelProducer(this, cluster, beginsItself);
        check(insist(producer.machine::init) == null, "a new producer is refused");
    }

    private void transact() {
        var entries = new ArrayList<Entry>();
        Told told;
        try {
            if (!beginsItself) producer.machine.begin();
            for (int i = random.nextInt(6); i > 0; i--) send(entries);
            if (happens(3)) sendOffsets(entries);
            told = happens(5) ? abort() : commit();
        } catch (TransactionFailure failure) {
            told = failure.isFatal() ? die() : abort();
        }
        transactions.add(new Transaction(entries, told));
    }

    private void send(List<Entry> entries) {
        ModelProducer its = producer;
        long turn = its.machine.admit();
        var entry = new Entry(ModelCluster.PARTITIONS.get(random.nextInt(ModelCluster.PARTITIONS.size() - 1)));
        boolean throwsItself = happens(20);
        if (!throwsItself) entries.add(entry);
        Runnable rest = () -> {
            try {
                if (throwsItself) its.machine.withdrawn(turn);
                else if (happens(40)) its.machine.failed(turn, new Refused(Errors.MESSAGE_TOO_LARGE, "", null));
                else its.append(entry, turn);
            } catch (TransactionFailure tooLate) {
                its.machine.failed(turn, tooLate.why());
            }
        };
        // Another thread of the program may be in a serializer, or wait for room, while this one goes on.
        if (happens(30)) straying.add(rest);
        else if (happens(4)) due.add(rest);
        else rest.run();
        for (int i = random.nextInt(4); i > 0; i--) step();
    }

    private void sendOffsets(List<Entry> entries) {
        var entry = new Entry(ModelCluster.OFFSETS);
        Call call = producer.sendOffsets(entry);
        entries.add(entry);
        // After a time-out this program goes on as if all were well.
        if (await(call) && failure(call) != null) throw failure(call);
    }

    private Told commit() {
        while (true) {
            Call call = producer.machine.commit();
            if (await(call)) {
                if (failure(call) != null) throw failure(call);
                return Told.COMMITTED;
            }
            for (int i = random.nextInt(12); i > 0; i--) step();
            if (beginsItself && happens(8)) {
                check(insist(producer.machine::init) == null, "a producer cannot begin anew");
                return Told.NOTHING;
            }
            try {
                if (happens(2)) return abort();
            } catch (IllegalStateException wrongCall) {
                // The commit has to be repeated.
                continue;
            }
        }
    }

    private Told abort() {
        return insist(producer.machine::abort) == null ? Told.ABORTED : die();
    }

    private Told die() {
        check(producer.mayDie, "a producer is dead that could have aborted and gone on");
        if (beginsItself && happens(2)) check(insist(producer.machine::init) == null, "a producer cannot begin anew");
        else producer = null;
        return Told.NOTHING;
    }

    /// Repeats a call until it has a result.
    private TransactionFailure insist(Supplier<Call> event) {
        try {
            Call call = event.get();
            while (!await(call)) call = event.get();
            return failure(call);
        } catch (TransactionFailure atOnce) {
            return atOnce;
        }
    }

    /// @return false if it has timed out
    private boolean await(Call call) {
        int patience = happens(5) ? random.nextInt(10) : STEPS_MAX;
        for (int steps = 0; !producer.returned.containsKey(call); steps++) {
            check(steps < STEPS_MAX, call.kind + " never returns");
            if (steps == patience) return false;
            step();
        }
        producer.machine.heard(call);
        return true;
    }

    private TransactionFailure failure(Call call) {
        return producer.returned.get(call).failure();
    }

    // The world.

    private void step() {
        if (!happens(4)) producer.turn();
        if (happens(2)) cluster.writeMarkers();
        if (!due.isEmpty()) due.remove(random.nextInt(due.size())).run();
        if (!straying.isEmpty() && happens(15)) straying.remove(random.nextInt(straying.size())).run();
        if (happens(calm * 20)) {
            cluster.timeOut();
            producer.mayDie |= !producer.machine.hasOwnEpoch();
        }
        if (happens(calm * 40)) {
            takesOver(null);
            cluster.init(-1, (short) -1);
        }
    }

    /// @param who null for a rival
    void takesOver(ModelProducer who) {
        if (producer != null && who != producer) producer.mayDie = true;
    }

    /// A request and its answer, or what is heard in its place.
    <A> void exchange(Supplier<A> served, Function<Short, A> error, Consumer<A> heard) {
        due.add(() -> {
            int fault = random.nextInt(calm * 2);
            A answer = fault > 1 ? served.get() : null;
            if (fault == 1) straying.add(served::get);
            A instead = fault <= 2 ? error.apply(Errors.NETWORK_EXCEPTION)
                    : fault == 3 ? error.apply(Errors.NOT_COORDINATOR) : answer;
            due.add(() -> heard.accept(instead));
        });
    }

    boolean offersEpochs() {
        return offersEpochs;
    }

    boolean happens(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }
}
