package moldau.log.tier;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.TreeMap;
import moldau.base.fault.Malformed;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;

/// The custom metadata of a remote segment, encoded as Kafka's tagged fields. Tags 1 and 2 are those of Aiven's
/// plug-in, which ignores Moldau's.
///
/// @param prefix the prefix of its object keys, or null for the configured one
/// @param path its object key without prefix and suffix, or null to derive that from its id
/// @param isCompacted whether compaction wrote it, so that it counts as clean
/// @param isAdopted whether it was restored from another topic, whose epochs and producers mean nothing here
/// @param isGivenUp marks a deletion that applies only if the upload has not finished
public record SegmentNotes(String prefix, String path, boolean isCompacted, boolean isAdopted, boolean isGivenUp) {
    public static final SegmentNotes NONE = new SegmentNotes(null, null, false, false, false);
    public static final SegmentNotes COMPACTED = new SegmentNotes(null, null, true, false, false);
    static final SegmentNotes GIVEN_UP = new SegmentNotes(null, null, false, false, true);

    private static final int PREFIX = 1;
    private static final int PATH = 2;
    private static final int IS_COMPACTED = 100;
    private static final int IS_ADOPTED = 101;
    private static final int IS_GIVEN_UP = 102;

    /// Parses custom metadata. Another plug-in's format gives [#NONE].
    static SegmentNotes of(byte[] bytes) {
        if (bytes == null || bytes.length == 0) return NONE;
        try {
            var in = new WireReader(ByteBuffer.wrap(bytes));
            var fields = new HashMap<Integer, byte[]>();
            for (int count = in.tagCount(); count > 0; count--) fields.put(in.uvarint(), in.copy(size(in)));
            return new SegmentNotes(text(fields.get(PREFIX)), text(fields.get(PATH)), fields.containsKey(IS_COMPACTED),
                    fields.containsKey(IS_ADOPTED), fields.containsKey(IS_GIVEN_UP));
        } catch (Malformed _) {
            return NONE;
        }
    }

    private static int size(WireReader in) {
        int size = in.uvarint();
        if (size < 0 || size > in.remaining()) throw new Malformed("a field of " + size + " bytes");
        return size;
    }

    private static String text(byte[] field) {
        return field == null ? null : new WireReader(ByteBuffer.wrap(field)).string(true);
    }

    /// @return null for [#NONE]
    byte[] bytes() {
        var fields = new TreeMap<Integer, String>();
        if (prefix != null) fields.put(PREFIX, prefix);
        if (path != null) fields.put(PATH, path);
        if (isCompacted) fields.put(IS_COMPACTED, "");
        if (isAdopted) fields.put(IS_ADOPTED, "");
        if (isGivenUp) fields.put(IS_GIVEN_UP, "");
        if (fields.isEmpty()) return null;
        var out = new WireWriter();
        out.uvarint(fields.size());
        fields.forEach((tag, text) -> {
            int begun = out.beginTag(tag);
            out.string(text, true);
            out.endTag(begun);
        });
        return out.toBytes();
    }
}
