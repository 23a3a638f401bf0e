package moldau.streams.engine.store;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import moldau.streams.query.Position;

/// A position as bytes:
///
/// ```
/// i8 0, i32 topics {i32 length, name, i32 partitions {i32 partition, i64 offset}}
/// ```
///
/// Zeros follow, unless Moldau's first release wrote it.
final class DiskPosition {
    private DiskPosition() {}

    static byte[] write(Position position, boolean withZero) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(0);
        writeInt(bytes, position.getTopics().size());
        for (String topic : position.getTopics()) {
            byte[] name = topic.getBytes(StandardCharsets.UTF_8);
            writeInt(bytes, name.length);
            bytes.writeBytes(name);
            Map<Integer, Long> offsets = position.getPartitionPositions(topic);
            writeInt(bytes, offsets.size());
            offsets.forEach((partition, offset) -> {
                writeInt(bytes, partition);
                bytes.writeBytes(ByteBuffer.allocate(8).putLong(offset).array());
            });
        }
        if (withZero) bytes.write(0);
        return bytes.toByteArray();
    }

    /// Whether the bytes hold a position without a trailing zero, which identifies Moldau's first release.
    static boolean endsAtOnce(byte[] bytes) {
        return bytes != null && bytes.length == write(read(bytes), false).length;
    }

    private static void writeInt(ByteArrayOutputStream bytes, int value) {
        bytes.writeBytes(ByteBuffer.allocate(4).putInt(value).array());
    }

    /// @param bytes null for the empty position
    static Position read(byte[] bytes) {
        Position position = Position.emptyPosition();
        if (bytes == null) return position;
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.get() != 0) return position;
        for (int topics = in.getInt(); topics > 0; topics--) {
            byte[] name = new byte[in.getInt()];
            in.get(name);
            String topic = new String(name, StandardCharsets.UTF_8);
            for (int partitions = in.getInt(); partitions > 0; partitions--) {
                position.withComponent(topic, in.getInt(), in.getLong());
            }
        }
        return position;
    }
}
