package moldau.client.consumer;

import java.util.Locale;

/// What a share consumer says of a record.
public enum AcknowledgeType {
    /// It is done.
    ACCEPT(1),
    /// It is to be delivered again, to this member or another, until the group's delivery limit.
    RELEASE(2),
    /// It cannot be done, and is not to be delivered again.
    REJECT(3),
    /// It is still being worked on: its lock begins anew, and a later poll returns it again.
    RENEW(4);

    /// Its code in the protocol.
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
