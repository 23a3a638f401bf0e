package moldau.client.common;

import java.util.Objects;

/// A broker and its address.
public class Node {
    private static final Node NONE = new Node(-1, "", -1);

    private final int id;
    private final String idString;
    private final String host;
    private final int port;
    private final String rack;
    private final boolean isFenced;

    public Node(int id, String host, int port) {
        this(id, host, port, null);
    }

    public Node(int id, String host, int port, String rack) {
        this(id, host, port, rack, false);
    }

    public Node(int id, String host, int port, String rack, boolean isFenced) {
        this(id, host, port, rack, isFenced, Integer.toString(id));
    }

    protected Node(int id, String host, int port, String rack, boolean isFenced, String idString) {
        this.id = id;
        this.idString = idString;
        this.host = host;
        this.port = port;
        this.rack = rack;
        this.isFenced = isFenced;
    }

    public static Node noNode() {
        return NONE;
    }

    /// Returns whether the node's address is unknown.
    public boolean isEmpty() {
        return host == null || host.isEmpty() || port < 0;
    }

    public int id() {
        return id;
    }

    public String idString() {
        return idString;
    }

    public String host() {
        return host;
    }

    public int port() {
        return port;
    }

    public boolean hasRack() {
        return rack != null;
    }

    /// Returns the broker's rack, or null.
    public String rack() {
        return rack;
    }

    public boolean isFenced() {
        return isFenced;
    }

    @Override
    public boolean equals(Object other) {
        return this == other || other instanceof Node that
                && id == that.id && port == that.port && isFenced == that.isFenced
                && Objects.equals(host, that.host) && Objects.equals(rack, that.rack);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, host, port, rack, isFenced);
    }

    @Override
    public String toString() {
        return host + ":" + port + " (id: " + id + " rack: " + rack + " isFenced: " + isFenced + ")";
    }
}
