package moldau.trials.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import moldau.broker.config.ConfigDescriptions;
import moldau.broker.config.ConfigEntry;
import moldau.broker.config.ConfigLayers;
import moldau.broker.config.NodeSettings;
import moldau.state.cluster.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.server.ConfigHelperUtils;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;

/// Programs take described settings by their position.
final class SettingsOrderTest {
    @Test
    void aTopicsSettingsAreListedInApachesOrder() {
        var node = (NodeSettings.Read.Good) NodeSettings.development(Map.of());
        List<ConfigEntry> ours = ConfigDescriptions.inApachesOrder(
                ConfigResource.TOPIC, ConfigDescriptions.topic(ConfigLayers.of(node.node()), Map.of(), List.of()));

        var theirs = ConfigHelperUtils.createResponseConfig(new DescribeConfigsResource().setConfigurationKeys(null),
                new LogConfig(Map.of()), (name, _) -> new DescribeConfigsResourceResult().setName(name));

        assertEquals(theirs.configs().stream().map(DescribeConfigsResourceResult::name).toList(),
                ours.stream().map(ConfigEntry::key).toList());
    }
}
