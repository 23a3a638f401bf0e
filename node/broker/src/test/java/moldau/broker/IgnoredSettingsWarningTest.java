package moldau.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import moldau.broker.config.NodeSettings;
import moldau.broker.metrics.LastingFailure;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;

final class IgnoredSettingsWarningTest {
    @Test
    void itLastsUntilTheSettingIsDeleted() {
        var warning = new IgnoredSettingsWarning(((NodeSettings.Read.Good) NodeSettings.development(Map.of())).node());
        var fold = new ClusterFold(ClusterImage.EMPTY);
        fold.apply(new ConfigRecord(ConfigResource.TOPIC, "orders", "internal.segment.bytes", "0"));

        List<LastingFailure> found = warning.under(fold.image());

        assertEquals("Node 1 ignores a stored setting", found.getFirst().title());
        assertTrue(found.getFirst().detail().contains("internal.segment.bytes of topic orders"), found::toString);
        assertEquals(found, warning.under(null));
        fold.apply(new ConfigRecord(ConfigResource.TOPIC, "orders", "internal.segment.bytes", null));
        assertEquals(List.of(), warning.under(fold.image()));
    }
}
