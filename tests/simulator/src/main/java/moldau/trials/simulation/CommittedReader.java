package moldau.trials.simulation;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.wire.Errors;

/// A consumer with `read_committed` that reads [Accounts] from the beginning, again and again.
final class CommittedReader implements Resident {
    private static final long POLL_NANOS = 40_000_000L;
    private static final int ONE_IN_REREADS = 50;

    private final Stage stage;
    private final Accounts accounts;
    private final SimHost host;
    private final Chance chance;
    private final long[] next = new long[Accounts.PARTITIONS];
    private SimWorld world;
    private Consumer consumer;
    private boolean quiet;

    CommittedReader(Stage stage, Accounts accounts) {
        this.stage = stage;
        this.accounts = accounts;
        this.host = stage.universe().host("auditor");
        this.chance = new Chance(stage.plan().seed(), "auditor", 0);
    }

    @Override
    public SimHost host() {
        return host;
    }

    @Override
    public void start() {
        world = host.boot(1);
        Arrays.fill(next, 0);
        consumer = PlainConsumer.open(world, Map.of(
                "bootstrap.servers", stage.bootstrap(),
                "auto.offset.reset", "earliest",
                "isolation.level", "read_committed",
                "fetch.max.bytes", "" + Math.min(512 << chance.below(8), stage.profile().portionBytes()),
                "request.timeout.ms", "" + stage.profile().load().requestTimeoutMs()));
        consumer.assign(Accounts.partitions());
        world.loops().data(0).insist(this::turn);
    }

    /// Goes back no more.
    void quiet() {
        quiet = true;
    }

    /// Reads all partitions from the beginning once more.
    void readAgain() {
        consumer.seekToBeginning(Accounts.partitions());
        Arrays.fill(next, 0);
    }

    /// Whether it has read all that writers know to be committed.
    boolean isDone() {
        for (int i = 0; i < next.length; i++) {
            if (Math.max(next[i], accounts.start(i)) < accounts.ledger().committedEnd(i)) return false;
        }
        return true;
    }

    private void turn() {
        try {
            for (Received each : consumer.poll(Duration.ZERO)) took(each);
        } catch (Refused | Unreachable why) {
            // It goes on once that is repaired.
            boolean isRot = why instanceof Refused refused && refused.code() == Errors.CORRUPT_MESSAGE
                    && stage.plan().has(FaultKind.ROT_COMPACTED);
            stage.verdict().check(isRot, "client", host.name() + " cannot go on: " + why);
        }
        if (!quiet && chance.below(ONE_IN_REREADS) == 0) {
            int partition = chance.below(next.length);
            consumer.seekToBeginning(List.of(new TopicPartition(Accounts.NAME, partition)));
            next[partition] = 0;
        }
        world.loops().data(0).at(world.clock().nowNanos() + POLL_NANOS, this::turn);
    }

    private void took(Received received) {
        int partition = received.partition();
        accounts.ledger().passedOver(partition, next[partition], received.offset(), host.name());
        accounts.ledger().seen(partition, received.offset(), Tag.record(received), host.name());
        next[partition] = received.offset() + 1;
    }
}
