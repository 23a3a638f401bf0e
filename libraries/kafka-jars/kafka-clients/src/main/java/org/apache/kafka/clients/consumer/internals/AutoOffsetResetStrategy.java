package org.apache.kafka.clients.consumer.internals;

import java.util.Locale;

/// The fixed values of `auto.offset.reset`. Libraries such as streams-bootstrap take the setting's text from here,
/// because Kafka has deprecated the public `OffsetResetStrategy`.
public record AutoOffsetResetStrategy(StrategyType type) {
    public static final AutoOffsetResetStrategy EARLIEST = new AutoOffsetResetStrategy(StrategyType.EARLIEST);
    public static final AutoOffsetResetStrategy LATEST = new AutoOffsetResetStrategy(StrategyType.LATEST);
    public static final AutoOffsetResetStrategy NONE = new AutoOffsetResetStrategy(StrategyType.NONE);

    public enum StrategyType {
        LATEST,
        EARLIEST,
        NONE,
        BY_DURATION;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The text of the setting.
    public String name() {
        return type.toString();
    }
}
