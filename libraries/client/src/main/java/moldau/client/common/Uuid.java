package moldau.client.common;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// An id of 16 bytes, written as 22 characters: the ids of topics, directories and processes.
public class Uuid implements Comparable<Uuid> {
    public static final Uuid ONE_UUID = new Uuid(0, 1);
    /// The topic that holds the cluster's metadata.
    public static final Uuid METADATA_TOPIC_ID = ONE_UUID;
    /// Stands for no id.
    public static final Uuid ZERO_UUID = new Uuid(0, 0);
    /// The ids that are never generated.
    public static final Set<Uuid> RESERVED = Set.of(ZERO_UUID, ONE_UUID);

    private static final int TEXT_LENGTH = 22;

    private final long high;
    private final long low;

    public Uuid(long mostSigBits, long leastSigBits) {
        this.high = mostSigBits;
        this.low = leastSigBits;
    }

    /// Returns a random id. It does not start with a dash, which commands would take for an option.
    public static Uuid randomUuid() {
        while (true) {
            UUID random = UUID.randomUUID();
            Uuid id = new Uuid(random.getMostSignificantBits(), random.getLeastSignificantBits());
            if (!RESERVED.contains(id) && !id.toString().startsWith("-")) return id;
        }
    }

    public long getMostSignificantBits() {
        return high;
    }

    public long getLeastSignificantBits() {
        return low;
    }

    public static Uuid fromString(String text) {
        byte[] bytes = text.length() > TEXT_LENGTH + 2 ? new byte[0] : Base64.getUrlDecoder().decode(text);
        if (bytes.length != 2 * Long.BYTES) {
            throw new IllegalArgumentException("'" + text + "' is not an id: it has 22 characters"
                    + " of base64 for 16 bytes");
        }
        ByteBuffer both = ByteBuffer.wrap(bytes);
        return new Uuid(both.getLong(), both.getLong());
    }

    public static Uuid[] toArray(List<Uuid> list) {
        return list == null ? null : list.toArray(Uuid[]::new);
    }

    public static List<Uuid> toList(Uuid[] array) {
        return array == null ? null : new ArrayList<>(List.of(array));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Uuid that && high == that.high && low == that.low;
    }

    @Override
    public int hashCode() {
        long both = high ^ low;
        return (int) (both >> 32) ^ (int) both;
    }

    @Override
    public String toString() {
        byte[] bytes = ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public int compareTo(Uuid other) {
        int order = Long.compare(high, other.high);
        return order != 0 ? order : Long.compare(low, other.low);
    }
}
