package moldau.cli.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import moldau.wire.message.DescribeConfigsResponse.Config;
import moldau.wire.mirror.MirrorDefinition;
import org.junit.jupiter.api.Test;

class BrokerSettingsPlanTest {
    private static final int IN_FILE = 4;
    private static final int BUILT_IN = 5;

    private static Config config(String key, String value, int source) {
        return Config.DEFAULT.withName(key).withValue(value).withConfigSource((byte) source);
    }

    @Test
    void changedDefaultsAndSettingsOfAnyBrokerAreNamedWithoutHoldingUpTheMove() {
        var found = new PlanFindings(MirrorDefinition.standIn("old"));
        List<Config> first = List.of(config("log.message.timestamp.difference.max.ms", "99", BUILT_IN),
                config("num.partitions", "1", BUILT_IN), config("quota.producer.default", "99", BUILT_IN));
        List<Config> second = List.of(config("num.partitions", "6", IN_FILE), config("log.dirs", "/a", IN_FILE),
                config("quota.consumer.default", "5", IN_FILE));
        List<Config> here = List.of(
                config("log.message.timestamp.after.max.ms", "7", BUILT_IN), config("num.partitions", "1", BUILT_IN));

        new BrokerSettingsPlan(found).compare(List.of(first, second), List.of(here));

        assertEquals(Set.of("not copied: broker setting log.message.timestamp.after.max.ms=99 (7 here)",
                "not copied: broker setting num.partitions=6 (1 here)",
                "not copied: broker setting quota.consumer.default=5 (not set here)"), found.lines());
        assertTrue(found.isComplete());
    }
}
