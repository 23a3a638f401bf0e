package moldau.records.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import tools.jackson.core.io.JsonStringEncoder;

/// Writes many objects with the same names, one after the other, as [PlainJson#writeRecord] does, in UTF-8. Each name
/// is escaped once, and fields are given by the index of their name. A generator checks its state at each name and each
/// value, which costs more than copying the short cells of a table.
public final class ObjectBytes {
    /// Each name with the comma before it and the colon behind it.
    private final byte[][] names;
    private byte[] bytes = new byte[1 << 10];
    private int size;

    public ObjectBytes(List<String> names) {
        this.names = names.stream().map(each -> ("," + PlainJson.write(each) + ":").getBytes(UTF_8))
                .toArray(byte[][]::new);
    }

    public void begin() {
        size = 0;
    }

    /// @param number as JSON spells it
    public void number(int index, CharSequence number) {
        name(index, number.length());
        copy(number);
    }

    public void text(int index, CharSequence text) {
        name(index, text.length() + 2);
        int start = size;
        bytes[size++] = '"';
        if (copy(text)) {
            bytes[size++] = '"';
        } else {
            size = start;
            escape(text);
        }
    }

    /// @param value as [PlainJson] represents values
    public void value(int index, Object value) {
        if (value instanceof String text) {
            text(index, text);
            return;
        }
        boolean isAsJavaPrintsIt = value == null || value instanceof Boolean || value instanceof BigDecimal;
        name(index, 0);
        append((isAsJavaPrintsIt ? String.valueOf(value) : PlainJson.writeRecord(value)).getBytes(UTF_8));
    }

    public byte[] end() {
        byte[] object = Arrays.copyOf(bytes, Math.max(size, 1) + 1);
        // The brace takes the place of the first name's comma.
        object[0] = '{';
        object[object.length - 1] = '}';
        return object;
    }

    /// Writes a name, and makes room for its value.
    private void name(int index, int valueSize) {
        append(names[index]);
        reserve(valueSize);
    }

    /// @return false if the text has a character that is not its own byte in JSON; the size is then unchanged
    private boolean copy(CharSequence text) {
        byte[] target = bytes;
        int start = size;
        int length = text.length();
        for (int i = 0; i < length; i++) {
            char each = text.charAt(i);
            if (each < ' ' || each > '~' || each == '"' || each == '\\') return false;
            target[start + i] = (byte) each;
        }
        size += length;
        return true;
    }

    private void escape(CharSequence text) {
        byte[] escaped;
        try {
            escaped = JsonStringEncoder.getInstance().quoteAsUTF8(text);
        } catch (IllegalArgumentException _) {
            // The encoder refuses half of a surrogate pair.
            append(PlainJson.write(text.toString()).getBytes(UTF_8));
            return;
        }
        reserve(escaped.length + 2);
        bytes[size++] = '"';
        append(escaped);
        bytes[size++] = '"';
    }

    private void append(byte[] part) {
        reserve(part.length);
        System.arraycopy(part, 0, bytes, size, part.length);
        size += part.length;
    }

    private void reserve(int more) {
        if (bytes.length - size < more) bytes = Arrays.copyOf(bytes, Math.max(size + more, size + size / 2));
    }
}
