package moldau.client.consumer;

import java.util.Locale;

/// How a share consumer acknowledges a record.
public enum AcknowledgeType {
    /// The record is processed.
    ACCEPT(1),
    /// The record is delivered again, to any member, up to the group's delivery limit.
    RELEASE(2),
    /// The record cannot be processed, and is not delivered again.
    REJECT(3),
    /// The record is still being processed. Its lock is extended, and a later poll returns it again.
    RENEW(4);

    /// The code of this type in the protocol.
    public final byte id;

    AcknowledgeType(int id) {
        this.id = (byte) id;
    }

    public static AcknowledgeType forId(byte id) {
        for (AcknowledgeType each : values()) if (each.id == id) return each;
        throw new IllegalArgumentException("No type of acknowledgement has the id " + id + ".");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
