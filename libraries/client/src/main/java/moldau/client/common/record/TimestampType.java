package moldau.client.common.record;

import java.util.NoSuchElementException;

/// Whether the producer or the broker set a record's timestamp.
public enum TimestampType {
    NO_TIMESTAMP_TYPE(-1, "NoTimestampType"),
    CREATE_TIME(0, "CreateTime"),
    LOG_APPEND_TIME(1, "LogAppendTime");

    public final int id;
    public final String name;

    TimestampType(int id, String name) {
        this.id = id;
        this.name = name;
    }

    /// The type as the setting `message.timestamp.type` names it.
    public static TimestampType forName(String name) {
        for (TimestampType type : values()) {
            if (type.name.equals(name)) {
                return type;
            }
        }
        throw new NoSuchElementException("Unknown timestamp type " + name + ": expected CreateTime or LogAppendTime");
    }

    @Override
    public String toString() {
        return name;
    }
}
