package moldau.trials.soak;

import java.time.Duration;
import java.util.Random;

/// A load whose records all come from one [BlockingProducer], on one thread.
abstract class OneProducerLoad extends SoakLoad {
    private static final Duration PAUSE = Duration.ofMillis(500);

    final BlockingProducer producer;
    /// Only the thread that sends may use it.
    final Random random;
    private Routine sending;

    OneProducerLoad(String name, SoakCluster cluster, long seed) {
        super(name, cluster);
        producer = new BlockingProducer(cluster.bootstrap());
        random = new Random(seed);
    }

    /// A subclass calls this once from its constructor, when its topic exists.
    final void startSending(String what, Routine.Step step) {
        sending = repeat(what, PAUSE, step);
    }

    @Override
    final void stopSending() {
        sending.stop();
    }

    @Override
    final SoakOutcome verify() throws InterruptedException {
        sending.finish();
        return verifySent();
    }

    /// As [#verify], after the last record has been sent.
    abstract SoakOutcome verifySent() throws InterruptedException;
}
