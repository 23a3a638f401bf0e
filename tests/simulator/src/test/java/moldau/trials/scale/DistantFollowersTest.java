package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import moldau.base.sim.SimHost;
import moldau.state.cluster.TopicImage;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How long a commit takes when the followers are far from the leader. All times are virtual.
@Tag("long")
class DistantFollowersTest {
    private static final long MS = SECOND / 1_000;
    private static final int WINDOW = 5;
    private static final int FULL_BATCH_BYTES = 9_000;

    private TwoDiskCluster cluster;
    private TopicImage topic;

    /// Keeps five requests in flight to broker 1, and takes half a millisecond to build each.
    private final class Producer {
        private final List<Response> responses = new ArrayList<>();
        private final int requests;
        private int begun;
        private long busyUntilNanos;
        private long waitedNanos;

        Producer(int requests) {
            this.requests = requests;
            for (int i = 0; i < WINDOW; i++) next();
        }

        private void next() {
            if (begun++ >= requests) return;
            busyUntilNanos = Math.max(busyUntilNanos, cluster.universe.nowNanos()) + MS / 2;
            cluster.universe.after(busyUntilNanos - cluster.universe.nowNanos(), this::send);
        }

        private void send() {
            var rows = cluster.ledBy(1, topic).stream().map(each -> {
                var builder = new BatchBuilder();
                builder.append(cluster.host(1).clock().wallMs(), new byte[1], new byte[FULL_BATCH_BYTES]);
                return new ProduceRequest.Partition(each, builder.build(Head.DEFAULT));
            }).toList();
            var request = new ProduceRequest(null, (short) -1, 10_000,
                    List.of(new ProduceRequest.Topic(topic.name(), topic.id(), rows)));
            long sentNanos = cluster.universe.nowNanos();
            cluster.ask(1, request).thenAccept(response -> {
                waitedNanos += cluster.universe.nowNanos() - sentNanos;
                responses.add(response);
                next();
            });
        }

        double meanWaitMs() {
            cluster.await(() -> responses.size() == requests);
            responses.forEach(TwoDiskCluster::assertWritten);
            return (double) waitedNanos / requests / MS;
        }
    }

    private void start(int loops, int secondMs, int thirdMs) {
        cluster = new TwoDiskCluster(3, loops);
        cluster.start();
        topic = cluster.create("t", 12, "min.insync.replicas=2");
        setRoundTrip(cluster.host(2), secondMs);
        setRoundTrip(cluster.host(3), thirdMs);
        cluster.produce(1, topic, cluster.ledBy(1, topic));
    }

    private void setRoundTrip(SimHost host, int ms) {
        cluster.universe.fabric().lag(cluster.host(1), host, ms * MS / 2);
        cluster.universe.fabric().lag(host, cluster.host(1), ms * MS / 2);
    }

    private double meanWaitOfBurstsMs(int bursts, int requests) {
        return DoubleStream.generate(() -> new Producer(requests).meanWaitMs()).limit(bursts).sum() / bursts;
    }

    private static void assertBelow(double limitMs, double ms) {
        assertTrue(ms < limitMs, ms + " ms");
    }

    @ParameterizedTest
    @CsvSource({"1, 30", "4, 30", "1, 0", "1, 20"})
    void aFullWindowIsCommittedInLittleMoreThanOneRoundTrip(int loops, int nearerFollowerMs) {
        start(loops, nearerFollowerMs, 30);

        assertBelow(40, new Producer(300).meanWaitMs());
    }

    @Test
    void singleWritesAfterAFloodTakeOneRoundTrip() {
        start(1, 30, 30);
        new Producer(100).meanWaitMs();
        cluster.universe.run(100 * MS);

        assertBelow(34, meanWaitOfBurstsMs(4, 1));
    }

    @Test
    void shortBurstsWaitForNoRefill() {
        start(1, 30, 30);

        assertBelow(58, meanWaitOfBurstsMs(20, WINDOW));
    }

    @Test
    void theLeaderWaitsAgainWhenASlowProducerHasBecomeFast() {
        start(1, 30, 30);
        setRoundTrip(cluster.universe.host("clients"), 16);
        new Producer(200).meanWaitMs();
        setRoundTrip(cluster.universe.host("clients"), 0);
        new Producer(300).meanWaitMs();

        assertBelow(40, new Producer(200).meanWaitMs());
    }

    /// Without any waiting, a write takes 68 ms.
    @Test
    void theLeaderStopsWaitingForAProducerThatIsTooFarAway() {
        start(1, 30, 30);
        setRoundTrip(cluster.universe.host("clients"), 16);

        assertBelow(73, new Producer(400).meanWaitMs());
    }
}
