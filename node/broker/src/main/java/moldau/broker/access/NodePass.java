package moldau.broker.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import moldau.base.Addresses;
import moldau.base.fault.Malformed;
import moldau.broker.connection.ClientConnection;
import moldau.broker.connection.ConsoleClient;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.wire.ScramMechanism;

/// A broker's signed statement about a client that runs in the broker's own process. The client presents the pass to
/// every broker that it connects to. A pass never changes the principal of a connection.
///
/// ```text
///   <broker id> <address> <signature>    the client works for an HTTP caller at this address
///   <broker id> self <signature>         the client does the node's own work: see NodeWorkAuthorizer
///   <broker id> console <signature>      as a second line: the client is the console's, see ConsoleClient
/// ```
///
/// The signature is an HMAC whose key is the broker's incarnation id. That id is random, is new at every start, and
/// reaches the other brokers in the metadata log. Reading that log requires `ClusterAction`, and a principal with
/// `ClusterAction` can already name any address in an Envelope request.
public final class NodePass {
    private static final String SELF = "self";
    private static final String CONSOLE = "console";

    private NodePass() {}

    /// Returns the pass for the node's own clients.
    public static String forSelf(BrokerImage issuer) {
        return signed(issuer, SELF);
    }

    /// Returns the second line of the pass for the console's clients.
    public static String forConsole(BrokerImage issuer) {
        return signed(issuer, CONSOLE);
    }

    /// Returns the pass for a client that works for a caller.
    ///
    /// @param address an IP address, in the form of [Addresses#text]
    public static String forCaller(BrokerImage issuer, String address) {
        assert Addresses.bytes(address) != null : address;
        return signed(issuer, address);
    }

    private static String signed(BrokerImage issuer, String subject) {
        String statement = issuer.id() + " " + subject;
        byte[] signature = ScramMechanism.SHA_256.signature(bytes(issuer.incarnation().toString()), statement);
        return statement + " " + HexFormat.of().formatHex(signature);
    }

    /// Applies a pass to the connection that presented it.
    ///
    /// @throws Malformed if no registered broker has signed the pass. The connection must then be closed, because its
    ///     requests would be authorized for the wrong address.
    public static void apply(String pass, ClusterImage image, ClientConnection client) {
        for (String line : pass.split("\n", 2)) applyLine(line, image, client);
    }

    /// Marks a node's own client on a broker where no permission depends on that. An invalid pass is ignored.
    public static void recognize(String pass, ClusterImage image, ClientConnection client) {
        for (String line : pass.split("\n", 2)) {
            String subject = subject(line, image);
            if (SELF.equals(subject) || CONSOLE.equals(subject)) applyLine(line, image, client);
        }
    }

    /// Returns null unless a registered broker has signed the line.
    private static String subject(String line, ClusterImage image) {
        String[] parts = line.split(" ");
        BrokerImage issuer = parts.length == 3 && parts[0].matches("\\d{1,10}")
                && Long.parseLong(parts[0]) <= Integer.MAX_VALUE ? image.broker(Integer.parseInt(parts[0])) : null;
        return issuer != null && MessageDigest.isEqual(bytes(signed(issuer, parts[1])), bytes(line)) ? parts[1] : null;
    }

    private static void applyLine(String pass, ClusterImage image, ClientConnection client) {
        String subject = subject(pass, image);
        if (subject == null) {
            throw new Malformed("the client presented a node pass that no registered broker has signed");
        }
        if (subject.equals(SELF)) client.worksForNode();
        else if (subject.equals(CONSOLE)) ConsoleClient.confirm(client);
        else client.worksFor(subject);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
