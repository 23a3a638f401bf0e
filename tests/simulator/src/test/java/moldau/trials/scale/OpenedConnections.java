package moldau.trials.scale;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import moldau.base.sim.Universe;

/// Counts the connections that are opened in a simulation.
public final class OpenedConnections {
    private OpenedConnections() {}

    /// Returns the counts from now on, by the client ids without their numbers.
    public static Map<String, Integer> count(Universe universe) {
        var opened = new TreeMap<String, Integer>();
        universe.fabric().tap(() -> clientId(id -> opened.merge(id.replaceAll("\\d+", "#"), 1, Integer::sum)));
        return opened;
    }

    /// Returns a reader of a connection's bytes, which tells `heard` the client id of the first request.
    private static Consumer<byte[]> clientId(Consumer<String> heard) {
        int lengthAt = 12;
        int idAt = lengthAt + Short.BYTES;
        var bytes = new ByteArrayOutputStream();
        boolean[] isTold = {false};
        return more -> {
            if (isTold[0]) return;
            bytes.writeBytes(more);
            int length = bytes.size() < idAt ? 0 : ByteBuffer.wrap(bytes.toByteArray()).getShort(lengthAt);
            isTold[0] = bytes.size() >= idAt + length;
            if (isTold[0]) heard.accept(new String(bytes.toByteArray(), idAt, length, StandardCharsets.UTF_8));
        };
    }
}
