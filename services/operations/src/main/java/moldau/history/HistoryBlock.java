package moldau.history;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/// Sixty samples that follow each other, in a fixed number of bytes that need no others to be read.
///
/// ```text
///   sample   u16 length, body, i32 checksum
///   body     u8 slot
///            two bits for each name that the block has so far: not known, as the last time, or changed
///            the values of those that changed
///            new names: u8 kind, u8 length, UTF-8, values
///   value    u16: six bits of exponent and ten of fraction
/// ```
///
/// A checksum covers the one before it, and the first the block's time. So reading ends by itself at what was torn,
/// what is damaged, and what is left of the ring's last round.
///
/// Each slot adds [#SLOT_BYTES] to what the block may hold. What does not fit is left out, the least busy first.
final class HistoryBlock {
    static final int FORMAT = 1;
    static final int BYTES = 24 * 1024;
    static final int SLOTS = 60;
    private static final int SLOT_BYTES = 320;
    /// The bytes that are not allotted to slots. They are available from the first sample on, for the names of topics
    /// and groups.
    private static final int ADVANCE_BYTES = BYTES - SLOTS * SLOT_BYTES;
    private static final int NAMES_MAX = 200;
    /// The limit on names grows by this many per slot, for topics and groups that become busy later.
    private static final int SLOT_NAMES = 2;
    private static final int NAME_BYTES_MAX = 255;
    private static final int FRAME_BYTES = Short.BYTES + Integer.BYTES;
    private static final int SAME = 1;
    private static final int CHANGED = 2;

    private static final char UNKNOWN = 0xffff;
    private static final int DROPPED_BITS = 13;
    /// The smallest stored value, 2^-12, as a float's bits without the dropped ones. Smaller values become 0.
    private static final int LEAST = (127 - 12) << 10;

    private final long fromMs;
    private final long stepMs;
    private final ByteBuffer bytes;
    private final List<Measured> names = new ArrayList<>();
    private final Map<Measured, Integer> ids = new HashMap<>();
    private final List<char[]> last = new ArrayList<>();
    private int lastSlot = -1;
    private int checksum;

    /// Decodes the intact samples at the start of `found`. New samples are appended after them.
    ///
    /// @param found [#BYTES] bytes, which may be garbage
    /// @param to receives each sample, with only the `wanted` nodes, topics and groups
    HistoryBlock(long fromMs, long stepMs, byte[] found, Predicate<Measured> wanted, Consumer<HistorySample> to) {
        assert found.length == BYTES && fromMs % (stepMs * SLOTS) == 0;
        this.fromMs = fromMs;
        this.stepMs = stepMs;
        this.bytes = ByteBuffer.wrap(found);
        this.checksum = checksum(FORMAT, ByteBuffer.allocate(2 * Long.BYTES).putLong(fromMs).putLong(stepMs).flip());
        for (ByteBuffer body = nextBody(); body != null; body = nextBody()) to.accept(decode(body, wanted));
    }

    long fromMs() {
        return fromMs;
    }

    byte[] bytes() {
        return bytes.array();
    }

    /// Returns how many bytes of the block are in use.
    int length() {
        return bytes.position();
    }

    private static int checksum(int before, ByteBuffer body) {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, before));
        crc.update(body.duplicate());
        return (int) crc.getValue();
    }

    /// Returns the next sample's body, or null at the end of the intact data.
    private ByteBuffer nextBody() {
        int at = bytes.position();
        if (bytes.remaining() <= FRAME_BYTES) return null;
        int length = bytes.getChar(at);
        if (length == 0 || length > bytes.remaining() - FRAME_BYTES) return null;
        ByteBuffer body = bytes.slice(at + Short.BYTES, length);
        int expected = checksum(checksum, body);
        if (bytes.getInt(at + Short.BYTES + length) != expected) return null;
        checksum = expected;
        bytes.position(at + length + FRAME_BYTES);
        return body;
    }

    private HistorySample decode(ByteBuffer body, Predicate<Measured> wanted) {
        lastSlot = body.get();
        var sample = new HistorySample(fromMs + lastSlot * stepMs);
        int known = names.size();
        byte[] states = new byte[Math.ceilDiv(known, 4)];
        body.get(states);
        for (int id = 0; id < known || body.hasRemaining(); id++) {
            int state = id < known ? states[id / 4] >> id % 4 * 2 & 3 : CHANGED;
            if (id >= known) {
                Measured.Kind kind = Measured.Kind.values()[body.get()];
                byte[] name = new byte[Byte.toUnsignedInt(body.get())];
                body.get(name);
                learn(new Measured(kind, new String(name, StandardCharsets.UTF_8)));
            }
            char[] codes = last.get(id);
            if (state == CHANGED) for (int i = 0; i < codes.length; i++) codes[i] = body.getChar();
            if (state == 0 || !wanted.test(names.get(id))) continue;
            double[] values = new double[codes.length];
            Arrays.setAll(values, i -> value(codes[i]));
            sample.values().put(names.get(id), values);
        }
        return sample;
    }

    private void learn(Measured name) {
        ids.put(name, names.size());
        names.add(name);
        last.add(new char[name.kind().measures().size()]);
    }

    /// Appends a sample. Does nothing if the block already has one for that time or later, as after the clock was set
    /// back.
    void add(HistorySample sample) {
        int slot = (int) ((sample.atMs() - fromMs) / stepMs);
        assert slot >= 0 && slot < SLOTS : "a sample belongs to its block";
        if (slot <= lastSlot) return;
        int known = names.size();
        byte[] states = new byte[Math.ceilDiv(known, 4)];
        int room = ADVANCE_BYTES + (slot + 1) * SLOT_BYTES - bytes.position() - FRAME_BYTES - 1 - states.length;
        for (Measured each : sample.byWorth()) {
            Integer id = ids.get(each);
            if (id == null && names.size() >= NAMES_MAX + slot * SLOT_NAMES) continue;
            char[] codes = codes(sample.values().get(each));
            boolean isSame = id != null && Arrays.equals(codes, last.get(id));
            int cost = isSame ? 0 : codes.length * Character.BYTES;
            if (id == null) {
                int length = text(each).length;
                boolean hasPlace = names.size() < NAMES_MAX || !sample.isQuiet(each);
                if (!hasPlace || length > NAME_BYTES_MAX) continue;
                cost += 2 + length;
            }
            if (cost > room) continue;
            room -= cost;
            if (id == null) learn(each);
            else states[id / 4] |= (byte) ((isSame ? SAME : CHANGED) << id % 4 * 2);
            last.set(ids.get(each), codes);
        }
        write(slot, known, states);
    }

    private void write(int slot, int known, byte[] states) {
        int at = bytes.position();
        bytes.putChar((char) 0).put((byte) slot).put(states);
        for (int id = 0; id < names.size(); id++) {
            if (id >= known) {
                byte[] name = text(names.get(id));
                bytes.put((byte) names.get(id).kind().ordinal()).put((byte) name.length).put(name);
            } else if ((states[id / 4] >> id % 4 * 2 & 3) != CHANGED) continue;
            for (char each : last.get(id)) bytes.putChar(each);
        }
        int length = bytes.position() - at - Short.BYTES;
        checksum = checksum(checksum, bytes.slice(at + Short.BYTES, length));
        bytes.putChar(at, (char) length).putInt(checksum);
        lastSlot = slot;
    }

    private static byte[] text(Measured of) {
        return of.name().getBytes(StandardCharsets.UTF_8);
    }

    private static char[] codes(double[] values) {
        char[] codes = new char[values.length];
        for (int i = 0; i < codes.length; i++) {
            int rounded = Float.floatToIntBits((float) values[i]) + (1 << DROPPED_BITS - 1) >> DROPPED_BITS;
            codes[i] = Double.isNaN(values[i]) ? UNKNOWN : (char) Math.clamp(rounded - LEAST, 0, UNKNOWN - 1);
        }
        return codes;
    }

    private static double value(char code) {
        return code == UNKNOWN ? Double.NaN : code == 0 ? 0 : Float.intBitsToFloat(code + LEAST << DROPPED_BITS);
    }
}
