package moldau.cli.server;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/// What a node gets for its token.
///
/// @param authority the certificate to know the others by
/// @param certificate its own
/// @param brokers where a broker listens for others, as `host:port`
/// @param shared settings that are the same at all nodes
/// @param user `sasl.jaas.config` of the first user, for commands beside the new node; may be empty
record Welcome(String authority, String certificate, String brokers, Map<String, String> shared, String user) {
    private static final int SETTINGS_MAX = 100;

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(authority);
        out.writeUTF(certificate);
        out.writeUTF(brokers);
        out.writeUTF(user);
        out.writeInt(shared.size());
        for (Map.Entry<String, String> each : shared.entrySet()) {
            out.writeUTF(each.getKey());
            out.writeUTF(each.getValue());
        }
    }

    static Welcome read(DataInputStream in) throws IOException {
        String authority = in.readUTF();
        String certificate = in.readUTF();
        String brokers = in.readUTF();
        String user = in.readUTF();
        var shared = new TreeMap<String, String>();
        int count = in.readInt();
        if (count < 0 || count > SETTINGS_MAX) throw new IOException("the response is malformed");
        for (int i = 0; i < count; i++) shared.put(in.readUTF(), in.readUTF());
        return new Welcome(authority, certificate, brokers, shared, user);
    }

    @Override
    public String toString() {
        return "Welcome[brokers=" + brokers + "]";
    }
}
