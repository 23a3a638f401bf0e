package moldau.analytics.collect;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/// Limits the requests in each minute, for each client address and for all together. The addresses stay in memory,
/// and are forgotten when a new minute begins.
public final class RequestLimit {
    private static final long MINUTE_MS = 60_000;
    /// One subscriber usually has a whole IPv6 network of 64 bits.
    private static final int PREFIX_BYTES = 8;

    private final int perAddress;
    private final int inTotal;
    private final Map<String, Integer> counts = new HashMap<>();
    private int total;
    private long minute;

    /// @param inTotal also bounds how many addresses are remembered
    public RequestLimit(int perAddress, int inTotal) {
        this.perAddress = perAddress;
        this.inTotal = inTotal;
    }

    /// Whether the address may make another request.
    public synchronized boolean hasRoom(String address, long nowMs) {
        if (nowMs / MINUTE_MS != minute) {
            minute = nowMs / MINUTE_MS;
            counts.clear();
            total = 0;
        }
        return total < inTotal && counts.getOrDefault(network(address), 0) < perAddress;
    }

    /// Counts a request if there is room for it.
    public synchronized boolean tryAcquire(String address, long nowMs) {
        if (!hasRoom(address, nowMs)) return false;
        counts.merge(network(address), 1, Integer::sum);
        total++;
        return true;
    }

    private static String network(String address) {
        InetAddress parsed = Networks.literal(address);
        if (parsed == null) return "";
        byte[] bytes = parsed.getAddress();
        return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, PREFIX_BYTES));
    }
}
