package moldau.server;

import java.util.List;
import moldau.base.Addresses;
import moldau.base.settings.Settings;
import moldau.broker.Node;
import moldau.broker.access.NodePass;
import moldau.broker.config.AccessSettings;
import moldau.http.Call;
import moldau.http.Callers;
import moldau.http.Refusal;
import moldau.http.ReverseProxies;
import moldau.state.cluster.Acl;
import moldau.state.cluster.Acls;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.HostRange;

/// Decides for which address the brokers authorize the requests that the console and the registry send for a caller.
final class CallerAddresses implements Callers {
    private static final String LOCALHOST = "127.0.0.1";

    /// @param namesHosts whether one of these ACLs is for a particular host
    private record Checked(Acls acls, boolean namesHosts) {}

    private final Node node;
    private final boolean hasAuthorizer;
    private final boolean hasPlugin;
    private volatile Checked checked = new Checked(Acls.NONE, false);

    /// @param hasPlugin whether the authorizer is a plug-in, whose policies the node cannot see
    CallerAddresses(Node node, boolean hasPlugin) {
        this.node = node;
        this.hasAuthorizer = !node.settings().settings().get(AccessSettings.AUTHORIZER_CLASS_NAME).isEmpty();
        this.hasPlugin = hasPlugin;
    }

    /// @throws EndpointRefused if the setting has something that is neither an address nor a network
    static ReverseProxies trustedProxies(Settings settings) {
        List<HostRange> networks =
                settings.get(AccessSettings.TRUSTED_PROXIES).stream().map(CallerAddresses::network).toList();
        return networks.isEmpty() ? ReverseProxies.NONE
                : new ReverseProxies(address -> networks.stream().anyMatch(each -> each.has(address)));
    }

    private static HostRange network(String text) {
        if (HostRange.of(text) instanceof HostRange network) return network;
        if (Addresses.bytes(text) instanceof byte[] address) return new HostRange(address, address.length * Byte.SIZE);
        String key = AccessSettings.TRUSTED_PROXIES.key();
        throw new EndpointRefused(EndpointRefused.Reason.NO_ADDRESS,
                key + " has " + text + ", which is neither an IP address nor a network")
                .remedy("for example", key + "=10.0.0.7,10.1.0.0/16");
    }

    /// A caller at 127.0.0.1 runs on the node's machine. Each broker sees that caller as it sees any other client on
    /// this machine. On another broker, 127.0.0.1 would stand for a different machine.
    @Override
    public String address(Call call) {
        if (!hasAuthorizer && !node.audit().isOn()) return THIS_MACHINE;
        byte[] address = Addresses.bytes(call.client().replace("[", "").replace("]", ""));
        if (address == null) throw new Refusal(403, "Your IP address is unknown, so ACLs cannot be checked.");
        String text = Addresses.text(address);
        return text.equals(LOCALHOST) ? THIS_MACHINE : text;
    }

    /// The brokers' audit entries of the console's changes need the address too. The registry and the REST proxy make
    /// their own entries, and may have too many callers for each address to have its own connections.
    @Override
    public String sharedAddress(Call call) {
        boolean isAudited = node.audit().isOn() && call.path().startsWith("/api/");
        return isAudited ? address(call) : Callers.super.sharedAddress(call);
    }

    @Override
    public String consolePass() {
        ClusterImage image = node.vitals().image();
        BrokerImage self = image == null ? null : image.broker(node.settings().nodeId());
        return self == null ? null : NodePass.forConsole(self);
    }

    /// False if the console has its own password, whose user the brokers do not know, or if an unfenced broker is not
    /// Moldau.
    @Override
    public boolean areKnownToBrokers() {
        ClusterImage image = ConsolePassword.isSet(node.settings()) ? null : node.vitals().image();
        if (image == null) return false;
        for (var each : image.brokers()) if (!each.getValue().fenced() && !each.getValue().isMoldau()) return false;
        return true;
    }

    @Override
    public void checkBrokers(Call call) {
        if (!addressesMatter() || address(call).equals(THIS_MACHINE)) return;
        ClusterImage image = node.vitals().image();
        if (image == null) throw new Refusal(503, "The node cannot read the cluster's metadata at the moment.");
        checkBrokers(image);
    }

    static void checkBrokers(ClusterImage image) {
        for (var each : image.brokers()) {
            if (each.getValue().fenced() || each.getValue().isMoldau()) continue;
            throw new Refusal(403, "Broker " + each.getKey() + " runs Apache Kafka or an older Moldau, and cannot apply"
                    + " ACLs for a host to users of the console. Until it is upgraded, open the console at 127.0.0.1"
                    + " on the node's own machine.");
        }
    }

    @Override
    public boolean addressesMatter() {
        if (!hasAuthorizer) return false;
        ClusterImage image = hasPlugin ? null : node.vitals().image();
        if (image == null) return true;
        Acls acls = image.acls();
        Checked last = checked;
        if (last.acls != acls) {
            var namesHosts = new boolean[1];
            acls.each((_, acl) -> namesHosts[0] |= !acl.host().equals(Acl.ANY));
            last = new Checked(acls, namesHosts[0]);
            checked = last;
        }
        return last.namesHosts;
    }
}
