package moldau.trials.mirroring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.client.TopicPartition;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.inventory.TopicState;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;
import moldau.wire.mirror.MirrorPhase;
import moldau.wire.mirror.MirrorProgress.State;
import org.junit.jupiter.api.Test;

/// Messages in the formats before Kafka 0.11 have no leader epochs, by which replicas find where their logs diverge.
class OldMessageFormatTest {
    private static final String TOPIC = "orders";
    private static final long SECOND = SiteAdmin.SECOND;
    private static final int BROKERS = 3;
    /// It is not the controller, so the cluster goes on without it.
    private static final int FIRST_LEADER = 2;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SiteAdmin west = new SiteAdmin(universe, new Site(universe, "west", 1, true, 1));
    private final SiteAdmin east = new SiteAdmin(universe, new Site(universe, "east", BROKERS, true, 1));

    @Test
    void aLeaderThatMissedTheFailoverDropsWhatOnlyItHadCopied() {
        TopicPartition orders = mirror();
        writeAtSource(orders, 0, "copied");
        east.until("it is copied", () -> east.has(orders, each -> each.state() == State.COPYING && each.end() == 1));

        SimHost leader = east.site.host(FIRST_LEADER);
        List<SimHost> followers = List.of(east.site.host(1), east.site.host(3));
        followers.forEach(each -> universe.fabric().cutBothWays(leader, each));
        writeAtSource(orders, 1, "uncommitted");
        universe.run(SECOND / 2);
        leader.kill();
        west.site.host(1).kill();
        east.until("another broker leads", () -> image(orders).hasLeader() && image(orders).leader() != FIRST_LEADER);
        east.move(MirrorPhase.CLOSING);
        east.until("it is promoted", () -> east.site.mirror().phase() == MirrorPhase.PROMOTED);
        assertEquals(1, east.write(orders, "k", "first"));
        east.write(orders, "k", "second");

        for (SimHost each : followers) {
            universe.fabric().heal(leader, each);
            universe.fabric().heal(each, leader);
        }
        east.site.start(FIRST_LEADER);
        east.until("the first leader is back", () -> {
            east.call(() -> east.site.endpoint(1), ElectLeadersRequest.DEFAULT.withTopicPartitions(null), 2,
                    ElectLeadersResponse.class, _ -> true);
            return image(orders).leader() == FIRST_LEADER;
        });

        assertEquals(List.of("k=copied", "k=first", "k=second"), List.copyOf(east.read(orders, false).values()));
    }

    /// Returns the partition that [#FIRST_LEADER] leads. Only a topic that is being restored takes old messages.
    private TopicPartition mirror() {
        for (Site site : List.of(west.site, east.site)) {
            IntStream.rangeClosed(1, site.brokers).forEach(id -> universe.after(id, () -> site.start(id)));
        }
        west.create(TOPIC, BROKERS, Map.of(TopicState.RESTORE_FROM, "backup"));
        east.until("all brokers run", () -> IntStream.rangeClosed(1, BROKERS).mapToObj(east.site.image()::broker)
                .allMatch(each -> each != null && each.isActive()));
        east.createMirror(west.site, Map.of());
        east.until("the topic exists", () -> east.site.image().topic(TOPIC) != null);
        return IntStream.range(0, BROKERS).mapToObj(i -> new TopicPartition(TOPIC, i))
                .filter(each -> image(each).leader() == FIRST_LEADER).findFirst().orElseThrow();
    }

    private PartitionImage image(TopicPartition partition) {
        return east.site.image().topic(TOPIC).partition(partition.partition());
    }

    private void writeAtSource(TopicPartition partition, long offset, String value) {
        var restore = new WriteTxnMarkersRequest.Restore(
                west.site.image().topic(TOPIC).id(), partition.partition(), 0, 0, false, message(offset, value));
        west.call(() -> west.site.leader(partition), WriteTxnMarkersRequest.DEFAULT.withRestores(List.of(restore)), 1,
                WriteTxnMarkersResponse.class, answer -> answer.restored().getFirst().errorCode() == Errors.NONE);
    }

    /// Returns a message of magic 0 with the key `k`, as [Batch] draws it.
    private static byte[] message(long offset, String value) {
        byte[] text = SiteWriter.bytes(value);
        byte[] checked = ByteBuffer.allocate(11 + text.length)
                .putShort((short) 0).putInt(1).put((byte) 'k').putInt(text.length).put(text).array();
        var crc = new CRC32();
        crc.update(checked);
        int size = Integer.BYTES + checked.length;
        return ByteBuffer.allocate(Batch.LENGTH_END + size)
                .putLong(offset).putInt(size).putInt((int) crc.getValue()).put(checked).array();
    }
}
