package moldau.wire.conversation;

import java.nio.charset.StandardCharsets;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;

/// The tagged field in the header of an ApiVersions request in which a client inside a node presents the node's pass.
/// Apache Kafka skips the field, as it skips every unknown tag.
public final class NodePassTag {
    /// The number is far above the tags that Apache Kafka assigns, which count up from 0.
    private static final int TAG = 0x4d4f;

    private NodePassTag() {}

    /// Writes the tagged fields of a header.
    static void write(WireWriter out, String pass) {
        out.uvarint(1);
        int start = out.beginTag(TAG);
        for (byte each : pass.getBytes(StandardCharsets.US_ASCII)) out.int8(each);
        out.endTag(start);
    }

    /// Reads all tagged fields of a header.
    ///
    /// @return null if the header has no pass
    public static String read(WireReader in) {
        String pass = null;
        for (int left = in.tagCount(); left > 0; left--) {
            int tag = in.uvarint();
            int size = in.uvarint();
            int start = in.position();
            in.skip(size);
            if (tag == TAG) pass = in.textAt(start, size);
        }
        return pass;
    }
}
