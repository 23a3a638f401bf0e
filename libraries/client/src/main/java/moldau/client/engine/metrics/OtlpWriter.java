package moldau.client.engine.metrics;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Writes OpenTelemetry's `MetricsData`, as far as gauges and sums need it, in the encoding of Protocol Buffers.
///
/// ```text
///   MetricsData  1: ResourceMetrics  2: ScopeMetrics  2: Metric  1: name  5: Gauge, 7: Sum
///   Gauge, Sum  1: NumberDataPoint        Sum  2: temporality  3: is monotonic
///   NumberDataPoint  2: since  3: at  4: double  7: KeyValue  1: key  2: AnyValue  1: text
/// ```
final class OtlpWriter {
    private static final int DELTA = 1;
    private static final int CUMULATIVE = 2;
    private static final long NANOS_A_MS = 1_000_000;

    private final Fields metrics = new Fields();
    private final long nowMs;

    OtlpWriter(long nowMs) {
        this.nowMs = nowMs;
    }

    void gauge(String name, Map<String, String> tags, double value) {
        metrics.nest(2, new Fields().text(1, name).nest(5, new Fields().nest(1, point(tags, value))));
    }

    /// @param isDelta whether it is the growth since the last push, and not all of it
    void sum(String name, Map<String, String> tags, double value, long sinceMs, boolean isDelta) {
        Fields sum = new Fields().nest(1, point(tags, value).fixed(2, sinceMs * NANOS_A_MS))
                .number(2, isDelta ? DELTA : CUMULATIVE).number(3, 1);
        metrics.nest(2, new Fields().text(1, name).nest(7, sum));
    }

    private Fields point(Map<String, String> tags, double value) {
        Fields point = new Fields().fixed(3, nowMs * NANOS_A_MS).fixed(4, Double.doubleToLongBits(value));
        tags.forEach((key, text) -> point.nest(7, new Fields().text(1, key).nest(2, new Fields().text(1, text))));
        return point;
    }

    ByteBuffer bytes() {
        return ByteBuffer.wrap(new Fields().nest(1, new Fields().nest(2, metrics)).out.toByteArray());
    }

    /// The fields of one message. Each begins with its number and, in three bits, how it is encoded.
    private static final class Fields {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        Fields number(int field, long value) {
            return varint(field << 3).varint(value);
        }

        Fields fixed(int field, long bits) {
            varint(field << 3 | 1);
            for (int i = 0; i < Long.BYTES; i++) out.write((int) (bits >>> i * Byte.SIZE));
            return this;
        }

        Fields text(int field, String text) {
            return sized(field, text.getBytes(StandardCharsets.UTF_8));
        }

        Fields nest(int field, Fields inner) {
            return sized(field, inner.out.toByteArray());
        }

        private Fields sized(int field, byte[] bytes) {
            varint(field << 3 | 2).varint(bytes.length).out.writeBytes(bytes);
            return this;
        }

        private Fields varint(long value) {
            long rest = value;
            for (; rest >>> 7 != 0; rest >>>= 7) out.write((int) rest | 0x80);
            out.write((int) rest);
            return this;
        }
    }
}
