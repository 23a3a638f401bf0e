package moldau.cli.server;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/// The response to a node that redeems a join token.
///
/// @param authority the CA's certificate
/// @param certificate the new node's certificate
/// @param brokers the `host:port` of an inter-broker listener
/// @param shared the settings that must be equal on all nodes
/// @param user the admin's `sasl.jaas.config`, for commands run on the new node; may be empty
/// @param metricsToken the cluster's token for metrics; may be empty
record JoinResponse(String authority, String certificate, String brokers, Map<String, String> shared, String user,
        String metricsToken) {
    private static final int SETTINGS_MAX = 100;

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(authority);
        out.writeUTF(certificate);
        out.writeUTF(brokers);
        out.writeUTF(user);
        out.writeUTF(metricsToken);
        out.writeInt(shared.size());
        for (Map.Entry<String, String> each : shared.entrySet()) {
            out.writeUTF(each.getKey());
            out.writeUTF(each.getValue());
        }
    }

    static JoinResponse read(DataInputStream in) throws IOException {
        String authority = in.readUTF();
        String certificate = in.readUTF();
        String brokers = in.readUTF();
        String user = in.readUTF();
        String metricsToken = in.readUTF();
        var shared = new TreeMap<String, String>();
        int count = in.readInt();
        if (count < 0 || count > SETTINGS_MAX) throw new IOException("the response is malformed");
        for (int i = 0; i < count; i++) shared.put(in.readUTF(), in.readUTF());
        return new JoinResponse(authority, certificate, brokers, shared, user, metricsToken);
    }

    @Override
    public String toString() {
        return "JoinResponse[brokers=" + brokers + "]";
    }
}
