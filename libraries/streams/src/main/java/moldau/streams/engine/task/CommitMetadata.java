package moldau.streams.engine.task;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;

/// The metadata string that is committed with an offset. It is the Base64 encoding of:
///
/// ```
/// i8 version, i64 partition time (-1: unknown), [i32 count, {i32 length, key, i64 value}]
/// ```
///
/// Version 1 has no map, and version 2 only if something is in it.
///
/// @param notes the processor metadata: named numbers that operators save across restarts
record CommitMetadata(long partitionTimeMs, Map<String, Long> notes) {
    private static final byte VERSION = 2;
    private static final CommitMetadata UNKNOWN = new CommitMetadata(-1, Map.of());

    /// Returns the key of a note about a store. It has a checksum in place of the name, because brokers limit the
    /// metadata to 4,096 characters.
    static String key(String prefix, String store) {
        CRC32 sum = new CRC32();
        sum.update(store.getBytes(StandardCharsets.UTF_8));
        return prefix + Long.toString(sum.getValue(), Character.MAX_RADIX);
    }

    String write() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(VERSION);
        bytes.writeBytes(ByteBuffer.allocate(8).putLong(partitionTimeMs).array());
        if (!notes.isEmpty()) {
            bytes.writeBytes(ByteBuffer.allocate(4).putInt(notes.size()).array());
            for (Map.Entry<String, Long> note : new TreeMap<>(notes).entrySet()) {
                byte[] key = note.getKey().getBytes(StandardCharsets.UTF_8);
                bytes.writeBytes(ByteBuffer.allocate(4 + key.length + 8)
                        .putInt(key.length).put(key).putLong(note.getValue()).array());
            }
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /// Parses commit metadata. Empty or foreign metadata is not an error, and yields an unknown partition time.
    static CommitMetadata read(String text) {
        if (text == null || text.isEmpty()) return UNKNOWN;
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(text));
            byte version = bytes.get();
            if (version < 1 || version > VERSION) return UNKNOWN;
            long partitionTimeMs = bytes.getLong();
            Map<String, Long> notes = new HashMap<>();
            if (version > 1 && bytes.hasRemaining()) {
                for (int left = bytes.getInt(); left > 0; left--) {
                    byte[] key = new byte[bytes.getInt()];
                    bytes.get(key);
                    notes.put(new String(key, StandardCharsets.UTF_8), bytes.getLong());
                }
            }
            return new CommitMetadata(partitionTimeMs, notes);
        } catch (IllegalArgumentException | BufferUnderflowException
                | NegativeArraySizeException _) {
            return UNKNOWN;
        }
    }
}
