package moldau.kafkatests;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What the brokers of the running test have counted, read from their `/metrics`.
public final class NodeMeters {
    private static final Pattern COUNTER = Pattern.compile("(?m)^(kafka_\\w+)_total(?:\\{(.*)})? (\\S+)$");

    private NodeMeters() {}

    /// Summed over the brokers, under names with tags as an MBean has them: `name,tag=value`.
    public static Map<String, Long> counts() {
        var counts = new TreeMap<String, Long>();
        for (SuiteNode each : SuiteNode.running()) {
            if (!each.isBroker) continue;
            for (Matcher line = COUNTER.matcher(page(each)); line.find(); ) {
                String tags = line.group(2) == null ? "" : "," + line.group(2).replace("\"", "");
                counts.merge(line.group(1) + tags, (long) Double.parseDouble(line.group(3)), Long::sum);
            }
        }
        return counts;
    }

    private static String page(SuiteNode node) {
        try {
            URLConnection connection = URI.create(node.metricsListener() + "/metrics").toURL().openConnection();
            // A connection that is kept has a thread, which the tests would report as leaked.
            connection.setRequestProperty("Connection", "close");
            try (InputStream in = connection.getInputStream()) {
                return new String(in.readAllBytes(), UTF_8);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("kit: no metrics from node " + node.id, e);
        }
    }
}
