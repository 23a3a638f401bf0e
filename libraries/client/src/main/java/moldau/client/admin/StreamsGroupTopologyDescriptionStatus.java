package moldau.client.admin;

/// Whether a topology's description is available.
public enum StreamsGroupTopologyDescriptionStatus {
    NOT_REQUESTED, NOT_STORED, ERROR, AVAILABLE;

    public byte id() {
        return (byte) ordinal();
    }

    public static StreamsGroupTopologyDescriptionStatus forId(byte id) {
        if (id < 0 || id >= values().length) throw new IllegalArgumentException("No status has the id " + id + ".");
        return values()[id];
    }
}
