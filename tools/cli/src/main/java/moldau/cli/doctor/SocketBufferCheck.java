package moldau.cli.doctor;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// Finds brokers whose configuration sets small socket buffers, as Apache Kafka's sample file does.
final class SocketBufferCheck {
    private static final List<String> KEYS = List.of(
            "socket.send.buffer.bytes", "socket.receive.buffer.bytes", "replica.socket.receive.buffer.bytes");
    /// A size from this one on was chosen on purpose, and costs little.
    private static final int AMPLE_BYTES = 1 << 20;
    private static final byte STATIC_BROKER_CONFIG = 4;

    private SocketBufferCheck() {}

    /// Returns one warning for all such brokers, or nothing.
    static List<CheckResult> of(Requests requests, Map<Integer, Endpoint> brokers) {
        var ids = new TreeSet<Integer>();
        var lines = new TreeSet<String>();
        brokers.keySet().stream()
                .gather(Gatherers.mapConcurrent(DoctorCommand.ADDRESSES_AT_ONCE,
                        id -> Map.entry(id, smallSizes(requests, id, brokers.get(id)))))
                .filter(each -> !each.getValue().isEmpty())
                .forEach(each -> {
                    ids.add(each.getKey());
                    lines.addAll(each.getValue());
                });
        if (ids.isEmpty()) return List.of();
        return List.of(CheckResult.warning("socket buffers",
                "The configuration of " + (ids.size() == 1 ? "broker " : "brokers ")
                        + ids.stream().map(String::valueOf).collect(Collectors.joining(", ")) + " sets "
                        + String.join(" and ", lines) + ". A connection carries about one buffer in each round trip,"
                        + " and a small send buffer can double the CPU time of a fetch.",
                "To let the operating system size the buffers, remove each setting, or set it to -1 on Apache Kafka."
                        + " It takes effect at the next restart."));
    }

    /// Returns the settings as `key=value`.
    private static List<String> smallSizes(Requests requests, int broker, Endpoint at) {
        try {
            return requests.brokerConfigs(at, broker, KEYS).stream()
                    .flatMap(each -> each.configs().stream())
                    .filter(each -> each.configSource() == STATIC_BROKER_CONFIG && isSmall(each.value()))
                    .map(each -> each.name() + "=" + each.value()).toList();
        } catch (Refused | Unreachable _) {
            // This check only gives advice, and the others report a broker that does not respond.
            return List.of();
        }
    }

    private static boolean isSmall(String bytes) {
        return bytes != null && bytes.matches("[1-9]\\d{0,8}") && Integer.parseInt(bytes) < AMPLE_BYTES;
    }
}
