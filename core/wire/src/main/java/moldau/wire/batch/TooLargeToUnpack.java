package moldau.wire.batch;

import moldau.base.fault.Malformed;

/// A batch may be sound, but reading it would take more memory in one piece than its reader has.
public final class TooLargeToUnpack extends Malformed {
    private static final long serialVersionUID = 1;

    /// @param what such as "a record"
    public TooLargeToUnpack(String what, long bytes, long bytesMax) {
        super(what + " needs " + bytes + " bytes of memory, but this node's heap allows " + bytesMax
                + "; send smaller records and batches, or raise the heap");
    }
}
