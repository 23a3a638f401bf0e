package moldau.wire.inventory;

import java.util.List;
import moldau.wire.message.DescribeConfigsResponse.Config;

/// A retention that nobody has set deletes less than one that is set to the same time, so tools tell them apart.
public final class DefaultRetention {
    /// A topic's entry that says `true` or `false`, to a request that names it. It is never stored.
    public static final String KEY = "moldau.retention.is.default";
    /// The settings of a node that end it for all topics.
    public static final List<String> OF_NODES =
            List.of("log.retention.ms", "log.retention.minutes", "log.retention.hours");
    private static final String WEEK_MS = "604800000";
    /// As DescribeConfigs numbers the sources.
    private static final byte BUILT_IN = 5;

    private DefaultRetention() {}

    /// Whether a topic's `retention.ms` is the built-in week. In Apache Kafka's description, a week that a node's file
    /// gives in hours or minutes looks the same.
    public static boolean seemsToBe(Config described) {
        return described.name().equals("retention.ms") && described.configSource() == BUILT_IN
                && WEEK_MS.equals(described.value());
    }

    /// Whether a broker with these settings has no time of retention set.
    public static boolean holdsOn(List<Config> ofBroker) {
        return ofBroker.stream().noneMatch(each -> OF_NODES.contains(each.name()) && each.configSource() != BUILT_IN);
    }
}
