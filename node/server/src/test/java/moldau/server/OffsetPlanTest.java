package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.status.OffsetPlan;
import moldau.status.OffsetPlan.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// [OffsetPlan] against a real node, whose log has the offsets 2 to 9, and whose group is at 5.
@Timeout(120)
class OffsetPlanTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path data;

    @Test
    void everyTargetEndsInsideTheLogAndNothingChangesBeforeItIsApplied() {
        try (Server server = Server.startDevelopment(Map.of("log.dirs", data.toString(), "moldau.http.listeners", "",
                "offsets.topic.num.partitions", "1", "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0"));
                ClusterAdmin admin = ClusterAdmin.open(server.clientSettings());
                Producer producer = Producer.open(server.clientSettings())) {
            long nowMs = System.currentTimeMillis();
            admin.topics().create(new TopicSpec("orders", 1, (short) 1, Map.of()), false);
            for (int i = 0; i < 10; i++) producer.send(new Event("orders", 0, nowMs + i, null, null, List.of()));
            producer.flush();
            admin.offsets().deleteRecords(Map.of(ORDERS, 2L)).await().all();
            admin.groupOffsets().commit("billing", Map.of(ORDERS, 5L));

            Map.<Target, Integer>ofEntries(Map.entry(Target.EARLIEST, 2), Map.entry(Target.LATEST, 10),
                    Map.entry(new Target.AfterStart(Long.MAX_VALUE - 1), 10), Map.entry(new Target.BeforeEnd(3), 7),
                    Map.entry(new Target.Offset(-1), 2), Map.entry(new Target.Shift(-2), 3),
                    Map.entry(new Target.Shift(Long.MAX_VALUE - 1), 10), Map.entry(new Target.Shift(Long.MIN_VALUE), 2),
                    Map.entry(new Target.Time(nowMs + 6), 6), Map.entry(new Target.Time(-1), 2))
                    .forEach((target, offset) ->
                            assertEquals(Map.of(ORDERS, (long) offset), plan(admin, target).planned(), "" + target));

            OffsetPlan late = plan(admin, new Target.Time(nowMs + 10));
            assertEquals(Set.of(ORDERS), late.withoutRecordAtTime());
            assertEquals(Map.of(ORDERS, 5L), late.current());
            late.apply();
            assertEquals(10, admin.groupOffsets().committed("billing").get(ORDERS).offset());
        }
    }

    private static OffsetPlan plan(ClusterAdmin admin, Target target) {
        return OffsetPlan.of(admin, "billing").move(List.of(ORDERS), target);
    }
}
