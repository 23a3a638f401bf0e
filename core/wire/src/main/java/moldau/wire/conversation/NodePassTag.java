package moldau.wire.conversation;

import java.nio.charset.StandardCharsets;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;

/// The tagged field in the header of an ApiVersions request in which a client inside a node presents the node's pass.
/// Apache Kafka skips the field, as it skips every unknown tag.
///
/// A second line of the pass travels in a field of its own.
public final class NodePassTag {
    /// The number is far above the tags that Apache Kafka assigns, which count up from 0.
    private static final int TAG = 0x4d4f;
    private static final int SECOND_TAG = 0x4d50;

    private NodePassTag() {}

    /// Writes the tagged fields of a header.
    static void write(WireWriter out, String pass) {
        String[] lines = pass.split("\n", 2);
        out.uvarint(lines[0].isEmpty() ? lines.length - 1 : lines.length);
        if (!lines[0].isEmpty()) write(out, TAG, lines[0]);
        if (lines.length > 1) write(out, SECOND_TAG, lines[1]);
    }

    private static void write(WireWriter out, int tag, String line) {
        int start = out.beginTag(tag);
        for (byte each : line.getBytes(StandardCharsets.US_ASCII)) out.int8(each);
        out.endTag(start);
    }

    /// Reads all tagged fields of a header.
    ///
    /// @return null if the header has no pass
    public static String read(WireReader in) {
        String pass = null;
        String second = null;
        for (int left = in.tagCount(); left > 0; left--) {
            int tag = in.uvarint();
            int size = in.uvarint();
            int start = in.position();
            in.skip(size);
            if (tag == TAG) pass = in.textAt(start, size);
            if (tag == SECOND_TAG) second = in.textAt(start, size);
        }
        if (second == null) return pass;
        return pass == null ? second : pass + "\n" + second;
    }
}
