package moldau.client.consumer;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import moldau.client.common.config.AbstractConfig;
import moldau.client.common.config.ConfigException;

/// The settings of a [KafkaShareConsumer]. They are a consumer's settings, without those that the share group decides.
public class ShareConsumerConfig extends AbstractConfig {
    private static final List<String> OF_THE_GROUP = List.of(
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
            ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, ConsumerConfig.ISOLATION_LEVEL_CONFIG,
            ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG,
            ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG,
            ConsumerConfig.GROUP_PROTOCOL_CONFIG, ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG);

    ShareConsumerConfig(Properties props) {
        this(props, true);
    }

    ShareConsumerConfig(Map<String, Object> props) {
        this(props, true);
    }

    protected ShareConsumerConfig(Map<?, ?> props, boolean doLog) {
        super(ConsumerConfig.configDef(), props, doLog);
    }

    /// @throws ConfigException if there are settings that a share consumer does not have
    static void check(Map<String, ?> given) {
        List<String> idle = OF_THE_GROUP.stream().filter(given::containsKey).toList();
        if (idle.isEmpty()) return;
        throw new ConfigException("Remove " + String.join(", ", idle) + ": a share consumer does not use it. The start"
                + " offset, isolation level and timeouts of a share group are group settings, such as"
                + " share.auto.offset.reset (kafka-configs.sh --entity-type groups).");
    }

    @Override
    protected Map<String, Object> preProcessParsedConfig(Map<String, Object> parsedValues) {
        check(parsedValues);
        return parsedValues;
    }
}
