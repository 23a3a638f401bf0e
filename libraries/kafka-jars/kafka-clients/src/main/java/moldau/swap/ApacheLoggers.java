package moldau.swap;

import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives our internal classes loggers below `org.apache.kafka`, where programs have set their levels. The build puts
/// this class in the place of SLF4J's factory.
public final class ApacheLoggers {

    private static final String OURS = "moldau.swap.";
    /// The starts of names, without the root packages. The first that fits counts.
    private static final List<Map.Entry<String, String>> NAMES = List.of(
            Map.entry("client.events.connection", "clients.NetworkClient"),
            Map.entry("client.events.group", "clients.consumer.internals.ConsumerCoordinator"),
            Map.entry("client.events.fetch", "clients.consumer.internals.AbstractFetch"),
            Map.entry("client.events.position", "clients.consumer.internals.SubscriptionState"),
            Map.entry("client.events.send", "clients.producer.internals.Sender"),
            Map.entry("client.engine.consumer.", "clients.consumer.internals."),
            Map.entry("client.engine.group.", "clients.consumer.internals."),
            Map.entry("client.engine.share.", "clients.consumer.internals."),
            Map.entry("client.engine.producer.", "clients.producer.internals."),
            Map.entry("client.", "clients."),
            Map.entry("streams.engine.store.", "streams.state.internals."),
            Map.entry("streams.engine.dsl.", "streams.kstream.internals."),
            Map.entry("streams.engine.", "streams.processor.internals."),
            Map.entry("streams.", "streams."),
            Map.entry("", "common."));

    private ApacheLoggers() {}

    public static Logger getLogger(Class<?> owner) {
        return getLogger(owner.getName());
    }

    public static Logger getLogger(String name) {
        if (!name.startsWith(OURS)) return LoggerFactory.getLogger(name);
        String rest = name.substring(OURS.length());
        var start = NAMES.stream().filter(each -> rest.startsWith(each.getKey())).findFirst().orElseThrow();
        return LoggerFactory.getLogger(
                "org.apache.kafka." + start.getValue() + rest.substring(start.getKey().length()));
    }
}
