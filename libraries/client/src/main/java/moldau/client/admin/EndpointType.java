package moldau.client.admin;

/// Whether a listener is a broker's or a controller's.
public enum EndpointType {
    UNKNOWN, BROKER, CONTROLLER;

    public byte id() {
        return (byte) ordinal();
    }

    public static EndpointType fromId(byte id) {
        return id > 0 && id < values().length ? values()[id] : UNKNOWN;
    }
}
