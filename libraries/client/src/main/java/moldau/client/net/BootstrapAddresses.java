package moldau.client.net;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Endpoint;

/// The addresses in `bootstrap.servers` and `bootstrap.controllers`, in every spelling that Apache Kafka's client
/// accepts: `host:port`, `[::1]:9092`, `PLAINTEXT://host:port` as Testcontainers and Strimzi give it, and `:9092`.
public final class BootstrapAddresses {
    /// The name of a listener in front says nothing about security; `security.protocol` does.
    private static final Pattern ADDRESS =
            Pattern.compile("(?:[^/]*://)?\\[?(?<host>[^/\\[\\]\\s]*)\\]?:(?<port>[0-9]+)");

    private BootstrapAddresses() {}

    /// @param items of the setting; empty ones are skipped, and one item may hold several addresses apart by spaces
    /// @throws IllegalArgumentException if an item is not an address
    public static List<Endpoint> of(List<String> items) {
        var all = new ArrayList<Endpoint>();
        for (String item : items) {
            for (String each : item.split("\\s+")) if (!each.isEmpty()) all.add(endpoint(each));
        }
        return all;
    }

    private static Endpoint endpoint(String text) {
        Matcher address = ADDRESS.matcher(text);
        try {
            if (address.matches()) {
                String host = address.group("host");
                return new Endpoint(host.isEmpty() ? "localhost" : host, Integer.parseInt(address.group("port")));
            }
        } catch (IllegalArgumentException _) {
            // The port is out of range, which the message below covers.
        }
        throw new IllegalArgumentException("bootstrap.servers contains '" + text + "', which is not a host:port");
    }
}
