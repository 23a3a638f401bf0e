package moldau.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.Amounts;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse.Client;
import moldau.wire.message.DescribeClusterResponse.Use;
import moldau.wire.observer.UseKind;

/// What one client does with one topic, on all brokers together.
///
/// @param client without its uses
/// @param use null for a client that was refused before it named a topic
/// @param groups those in which the client has been a member
public record ClientUsage(Client client, Use use, List<String> groups) {

    /// Adds up the figures of two brokers.
    static Use plus(Use one, Use other) {
        Use later = one.idleMs() <= other.idleMs() ? one : other;
        Use failed = other.errorCount() == 0 || one.errorCount() > 0 && one.errorAgeMs() <= other.errorAgeMs()
                ? one : other;
        return later.withByteCount(one.byteCount() + other.byteCount())
                .withBytesPerSecond(one.bytesPerSecond() + other.bytesPerSecond())
                .withRecordCount(one.recordCount() + other.recordCount())
                .withBatchCount(one.batchCount() + other.batchCount())
                .withPinsTopic(one.pinsTopic() || other.pinsTopic())
                .withThrottledMs(one.throttledMs() + other.throttledMs())
                .withLastError(failed.lastError()).withErrorAgeMs(failed.errorAgeMs())
                .withErrorCount(one.lastError() == other.lastError() ? one.errorCount() + other.errorCount()
                        : failed.errorCount());
    }

    /// Whether the row counts traffic. The others stand for refusals only.
    public boolean hasTraffic() {
        return use != null && (UseKind.WRITES.is(use) || UseKind.READS.is(use));
    }

    /// Returns `writes`, `reads` or `refused`.
    public String activity() {
        return hasTraffic() ? use.kind() : "refused";
    }

    /// Returns null if the row concerns no topic.
    public String topic() {
        return use == null || UseKind.JOINS.is(use) ? null : use.name();
    }

    public long idleMs() {
        return use == null ? client.refusalAgeMs() : use.idleMs();
    }

    public long bytesPerSecond() {
        return hasTraffic() ? use.bytesPerSecond() : 0;
    }

    public boolean hasWritten() {
        return use != null && use.batchCount() > 0;
    }

    /// Returns null unless the client has written. Many clients in the row "others" have no one value.
    public String acks() {
        return !hasWritten() || client.isOthers() ? null : use.acks() == -1 ? "all" : Short.toString(use.acks());
    }

    /// Returns null for a client that does not say what it is.
    public String software() {
        return client.software().equals("unknown") ? null : client.software() + " " + client.softwareVersion();
    }

    private String error() {
        return use == null ? client.refusal() : use.errorCount() == 0 ? null : Errors.name(use.lastError());
    }

    private long errorCount() {
        return use == null ? client.refusals() : use.errorCount();
    }

    private long errorAgeMs() {
        return use == null ? client.refusalAgeMs() : use.errorAgeMs();
    }

    /// Returns what deserves attention, in a few words each.
    public List<String> remarks() {
        var all = new ArrayList<String>();
        if (error() != null) {
            all.add(error() + (use != null && UseKind.JOINS.is(use) ? " for " + use.name() : "") + " ("
                    + Amounts.many(errorCount(), "time") + ", last " + Amounts.span(errorAgeMs()) + " ago)");
        }
        if (use != null && use.throttledMs() > 0) all.add("throttled for " + Amounts.span(use.throttledMs() + 999));
        if (acks() != null && !use.isIdempotent()) all.add("not idempotent");
        if (use != null && use.pinsTopic()) all.add("pins the topic");
        return all;
    }

    /// As the command and the console give it. What is not known, or does not apply, is null.
    public Map<String, Object> json() {
        var json = new LinkedHashMap<String, Object>();
        json.put("topic", topic());
        json.put("activity", activity());
        json.put("user", client.user());
        json.put("clientId", client.clientId());
        json.put("host", client.host());
        json.put("listener", client.listener());
        json.put("software", software() == null ? null : client.software());
        json.put("version", software() == null ? null : client.softwareVersion());
        json.put("node", client.isNode());
        json.put("others", client.isOthers());
        json.put("connections", client.connections());
        json.put("groups", groups);
        json.put("idleMs", idleMs());
        json.put("bytes", hasTraffic() ? use.byteCount() : null);
        json.put("bytesPerSecond", hasTraffic() ? use.bytesPerSecond() : null);
        json.put("records", hasWritten() ? use.recordCount() : null);
        json.put("meanBatchBytes", hasWritten() ? use.byteCount() / use.batchCount() : null);
        json.put("acks", acks());
        json.put("idempotent", acks() == null ? null : use.isIdempotent());
        json.put("pinsTopic", use != null && use.pinsTopic());
        json.put("throttledMs", use == null ? null : use.throttledMs());
        json.put("error", error());
        json.put("errorCount", errorCount());
        json.put("errorAgeMs", error() == null ? null : errorAgeMs());
        json.put("remarks", remarks());
        return json;
    }
}
