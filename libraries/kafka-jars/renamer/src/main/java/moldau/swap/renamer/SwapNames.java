package moldau.swap.renamer;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a class of ours is called in the jars that stand in for Apache's. What programs see gets Apache's name. All
/// else moves under `moldau.swap`, so that our ordinary jars can be on the same class path.
public final class SwapNames {
    /// A class with dots or slashes, or a text that is a package and its last dot. Settings such as
    /// `moldau.streams.assignor` are neither.
    private static final Pattern OURS = Pattern.compile(
            "moldau([./])(?:base|wire|client|streams)\\1(?:[a-z][a-z0-9]*\\1)*(?:[A-Z]\\w*|package-info|$)");

    /// Kafka's classes among those of `moldau.client`, whose others are the plain client.
    private static final Map<String, String> CLASSES = Map.of(
            "moldau.client.TopicPartition", "org.apache.kafka.common.TopicPartition",
            "moldau.client.CommonClientConfigs", "org.apache.kafka.clients.CommonClientConfigs",
            "moldau.client.ClientDnsLookup", "org.apache.kafka.clients.ClientDnsLookup",
            "moldau.client.MetadataRecoveryStrategy", "org.apache.kafka.clients.MetadataRecoveryStrategy");

    /// The first that fits counts.
    private static final List<Map.Entry<String, String>> PACKAGES = List.of(
            Map.entry("moldau.client.common.", "org.apache.kafka.common."),
            Map.entry("moldau.client.producer.", "org.apache.kafka.clients.producer."),
            Map.entry("moldau.client.consumer.", "org.apache.kafka.clients.consumer."),
            Map.entry("moldau.client.admin.", "org.apache.kafka.clients.admin."),
            Map.entry("moldau.client.parallel.", "org.apache.kafka.clients.parallel."),
            Map.entry("moldau.streams.engine.", "moldau.swap.streams.engine."),
            Map.entry("moldau.streams.topology.", "moldau.swap.streams.topology."),
            Map.entry("moldau.streams.", "org.apache.kafka.streams."),
            Map.entry("moldau.", "moldau.swap."));

    private SwapNames() {}

    /// The text with every name of ours in it changed: a path, a descriptor, a signature or a sentence.
    public static String in(String text) {
        if (!text.contains("moldau")) return text;
        return OURS.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                of(found.group().replace('/', '.')).replace(".", found.group(1))));
    }

    private static String of(String name) {
        if (CLASSES.containsKey(name)) return CLASSES.get(name);
        var move = PACKAGES.stream().filter(each -> name.startsWith(each.getKey())).findFirst().orElseThrow();
        return move.getValue() + name.substring(move.getKey().length());
    }
}
