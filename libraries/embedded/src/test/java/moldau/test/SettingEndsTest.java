package moldau.test;

import static moldau.test.Clients.consumer;
import static moldau.test.Clients.producer;
import static moldau.test.Clients.send;
import static moldau.test.Clients.take;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import moldau.base.settings.Kind;
import moldau.base.settings.Limit;
import moldau.base.settings.Setting;
import moldau.base.settings.SettingTable;
import moldau.base.settings.UpdateMode;
import moldau.broker.config.BrokerSettings;
import moldau.broker.config.ReplicationSettings;
import moldau.broker.config.TopicSettings;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.ApiException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A running node meets the least and the greatest value of its numeric settings. Closing it fails if it met a bug.
@Timeout(300)
@Tag("long")
final class SettingEndsTest {
    private static final String TOPIC = "compacted";
    private static final Map<String, String> COMPACTED =
            Map.of("cleanup.policy", "compact,delete", "segment.ms", "1", "min.cleanable.dirty.ratio", "0.01");
    /// At their least, these shut out the client that would have to take them back.
    private static final List<String> LOCKING = List.of("max.connections", "max.connections.per.ip");

    @Test
    void everyValueThatTheControllerAcceptsLeavesTheNodeWorking() throws Exception {
        try (Moldau node = Moldau.start().createTopic(TOPIC, 1, COMPACTED);
                var admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrapServers()));
                var producer = producer(node.bootstrapServers(), "enable.idempotence", false, "retries", 0,
                        "linger.ms", 0)) {
            Runnable work = () -> write(node, producer);
            work.run();

            assertTrue(tryEnds(admin, AdminConfigs.BROKER, "", BrokerSettings.TABLE, work) > 100);
            assertTrue(tryEnds(admin, AdminConfigs.BROKER, "", ReplicationSettings.THROTTLES, work) > 5);
            assertTrue(tryEnds(admin, AdminConfigs.TOPIC, TOPIC, TopicSettings.TABLE, work) > 50);

            node.stop();
            node.restart();
            assertServes(node);
        }
    }

    @Test
    void theLargestDurationsOfAFileMeanNever() throws Exception {
        var never = new HashMap<String, Object>();
        for (Setting<?> each : BrokerSettings.TABLE.all()) {
            boolean isDuration = each.key().matches(".*\\.(ms|seconds)") && each.kind() == Kind.LONG;
            if (isDuration && each.accepts("" + Long.MAX_VALUE)) never.put(each.key(), Long.MAX_VALUE);
        }
        try (Moldau node = Moldau.builder().settings(never).start()) {
            assertServes(node);
            node.clock().advance(Duration.ofDays(300));
            try (var consumer = consumer(node.bootstrapServers(), "after", "group.id", "later")) {
                assertEquals(List.of("value"), take(consumer, 1));
            }
        }
    }

    /// @return how many values were accepted
    private static int tryEnds(ClusterAdmin admin, byte type, String name, SettingTable table, Runnable work) {
        int accepted = 0;
        for (Setting<?> setting : table.all()) {
            if (type == AdminConfigs.BROKER && setting.traits().updateMode() == UpdateMode.READ_ONLY) continue;
            for (String value : ends(setting)) {
                if (!alter(admin, type, name, setting.key(), value)) continue;
                accepted++;
                work.run();
            }
            alter(admin, type, name, setting.key(), type == AdminConfigs.TOPIC ? COMPACTED.get(setting.key()) : null);
        }
        return accepted;
    }

    /// Both ends of what the setting's type and limit allow, and the values around 0 that often mean something else.
    private static List<String> ends(Setting<?> setting) {
        List<String> ofKind = switch (setting.kind()) {
            case SHORT, INT, LONG -> List.of("" + Long.MIN_VALUE, "" + Integer.MIN_VALUE, "-1", "0", "1",
                    "" + Integer.MAX_VALUE, "" + Long.MAX_VALUE);
            case DOUBLE -> List.of("-Infinity", "0", "" + Double.MIN_VALUE, "1", "Infinity");
            default -> List.of();
        };
        var values = new ArrayList<>(ofKind);
        if (setting.limit() instanceof Limit.Range(long min, long max)) values.addAll(List.of("" + min, "" + max));
        if (LOCKING.contains(setting.key())) values.retainAll(List.of("" + Integer.MAX_VALUE));
        return values.stream().filter(setting::accepts).distinct()
                .sorted(Comparator.comparing(Double::valueOf)).toList();
    }

    /// @param value null to delete the setting
    private static boolean alter(ClusterAdmin admin, byte type, String name, String key, String value) {
        byte operation = value == null ? ConfigOp.DELETE : ConfigOp.SET;
        try {
            admin.configs().alter(type, name, List.of(new ConfigOp(key, operation, value)));
            return true;
        } catch (Refused _) {
            return false;
        }
    }

    /// Writes a tombstone, and lets retention and compaction run. A setting may refuse the record, with an error code.
    private static void write(Moldau node, Producer<String, String> producer) {
        try {
            long nowMs = node.clock().now().toEpochMilli();
            producer.send(new ProducerRecord<String, String>(TOPIC, 0, nowMs, "key", null)).get();
        } catch (ExecutionException | InterruptedException failure) {
            assertTrue(failure.getCause() instanceof ApiException, failure::toString);
        }
        node.clock().advance(Duration.ofSeconds(1));
    }

    private static void assertServes(Moldau node) throws Exception {
        node.createTopic("after", 1);
        try (var producer = producer(node.bootstrapServers());
                var consumer = consumer(node.bootstrapServers(), "after")) {
            send(producer, "after", "value");
            assertEquals(List.of("value"), take(consumer, 1));
        }
    }
}
