package moldau.proxy;

import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.Consumer;
import moldau.records.json.MemoryMeter;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.io.NumberOutput;
import tools.jackson.core.json.JsonFactory;

/// The bytes of one line of JSON after another. Most of a line is JSON already and is only copied, which a generator
/// would do by way of characters. For one thread.
final class JsonLine extends OutputStream {
    private static final JsonFactory JSON = JsonFactory.builder().rootValueSeparator((String) null).build();
    /// The JSON is held in a buffer that doubles, and then in an array of its own size.
    private static final int COPIES = 3;
    /// A line of this size is part of a reader's fixed memory. A larger buffer is charged, and is not kept.
    private static final int KEPT_BYTES = 2 << 10;
    private static final int NUMBER_BYTES_MAX = 20;

    private final MemoryMeter meter;
    private final byte[] kept = new byte[KEPT_BYTES];
    private byte[] bytes = kept;
    private int size;
    private int chargedBytes;
    /// Null until it is needed, and after it has failed in the middle of a value.
    private JsonGenerator generator;

    JsonLine(MemoryMeter meter) {
        this.meter = meter;
    }

    /// Begins a line, also if the one before has failed.
    JsonLine begin() {
        bytes = kept;
        size = 0;
        chargedBytes = KEPT_BYTES;
        return this;
    }

    /// Appends JSON, or a piece of it.
    JsonLine raw(byte[] json) {
        write(json, 0, json.length);
        return this;
    }

    JsonLine number(long number) {
        makeRoom(NUMBER_BYTES_MAX);
        size = NumberOutput.outputLong(number, bytes, size);
        return this;
    }

    /// Appends one whole value, such as a string that may need escapes.
    JsonLine generated(Consumer<JsonGenerator> value) {
        JsonGenerator json = generator == null ? JSON.createGenerator(ObjectWriteContext.empty(), this) : generator;
        generator = null;
        value.accept(json);
        json.flush();
        generator = json;
        return this;
    }

    /// Returns the line, which then belongs to the caller.
    byte[] end() {
        byte[] line = Arrays.copyOf(bytes, size);
        bytes = kept;
        return line;
    }

    @Override
    public void write(int octet) {
        makeRoom(1);
        bytes[size++] = (byte) octet;
    }

    @Override
    public void write(byte[] source, int from, int count) {
        makeRoom(count);
        System.arraycopy(source, from, bytes, size, count);
        size += count;
    }

    private void makeRoom(int count) {
        int needed = size + count;
        if (needed <= chargedBytes) return;
        meter.need((long) (needed - chargedBytes) * COPIES);
        chargedBytes = needed;
        // What follows a large value is mostly a brace, for which the buffer should not double.
        if (needed > bytes.length) bytes = Arrays.copyOf(bytes, Math.max(needed + KEPT_BYTES, 2 * bytes.length));
    }
}
