package moldau.broker.metrics;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Reads OpenTelemetry's `MetricsData` as far as clients of Kafka use it: gauges and sums with their attributes.
///
/// ```text
///   MetricsData  1: ResourceMetrics  2: ScopeMetrics  2: Metric  1: name
///                                                                5: Gauge, 7: Sum  1: NumberDataPoint
///   NumberDataPoint  4: double, 6: int, 7: KeyValue  1: key  2: AnyValue  1: text
/// ```
final class Otlp {
    /// @param tags alternating names and values
    record Point(String name, List<String> tags, double value) {}

    private static final int VARINT_BITS_MAX = 63;

    private final int most;
    private final ArrayList<Point> points = new ArrayList<>();

    private Otlp(int most) {
        this.most = most;
    }

    private interface Field {
        /// @param part the bytes of a nested message or a string; null for a number
        void read(int number, ByteBuffer part, long value);
    }

    /// @param most the maximum number of points; further ones are skipped
    /// @throws IllegalArgumentException if the message is malformed
    static List<Point> read(ByteBuffer message, int most) {
        var reader = new Otlp(most);
        try {
            each(message.duplicate(), (resource, metrics, _) -> {
                if (resource == 1 && metrics != null) reader.resource(metrics);
            });
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the message ends early", e);
        }
        return reader.points;
    }

    private void resource(ByteBuffer resource) {
        each(resource, (field, scope, _) -> {
            if (field != 2 || scope == null) return;
            each(scope, (inScope, metric, _) -> {
                if (inScope == 2 && metric != null) metric(metric);
            });
        });
    }

    private void metric(ByteBuffer metric) {
        String[] name = {""};
        each(metric.duplicate(), (field, text, _) -> {
            if (field == 1 && text != null) name[0] = text(text);
        });
        each(metric, (field, data, _) -> {
            if (field != 5 && field != 7 || data == null) return;
            each(data, (inData, point, _) -> {
                if (inData == 1 && point != null && points.size() < most) point(name[0], point);
            });
        });
    }

    private void point(String name, ByteBuffer point) {
        var tags = new ArrayList<String>();
        double[] value = {0};
        each(point, (field, part, number) -> {
            switch (field) {
                case 4 -> value[0] = Double.longBitsToDouble(number);
                case 6 -> value[0] = number;
                case 7 -> tag(part, tags);
                default -> { }
            }
        });
        points.add(new Point(name, tags, value[0]));
    }

    private static void tag(ByteBuffer pair, List<String> tags) {
        if (pair == null) return;
        String[] read = {"", null};
        each(pair, (field, part, _) -> {
            if (part == null) return;
            if (field == 1) read[0] = text(part);
            else if (field == 2) each(part, (kind, text, _) -> {
                if (kind == 1 && text != null) read[1] = text(text);
            });
        });
        if (read[1] != null) tags.addAll(List.of(read));
    }

    private static String text(ByteBuffer part) {
        return StandardCharsets.UTF_8.decode(part.duplicate()).toString();
    }

    private static void each(ByteBuffer message, Field field) {
        message.order(ByteOrder.LITTLE_ENDIAN);
        while (message.hasRemaining()) {
            long key = varint(message);
            int number = (int) (key >>> 3);
            switch ((int) key & 7) {
                case 0 -> field.read(number, null, varint(message));
                case 1 -> field.read(number, null, message.getLong());
                case 2 -> {
                    long length = varint(message);
                    if (length < 0 || length > message.remaining()) throw new BufferUnderflowException();
                    ByteBuffer part = message.slice(message.position(), (int) length);
                    message.position(message.position() + (int) length);
                    field.read(number, part, 0);
                }
                case 5 -> field.read(number, null, message.getInt());
                default -> throw new IllegalArgumentException("not a valid message: it has a field of wire type "
                        + (key & 7));
            }
        }
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift <= VARINT_BITS_MAX; shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) return value;
        }
        throw new IllegalArgumentException("a varint is truncated");
    }
}
