package moldau.broker.security;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.base.settings.Settings;
import moldau.broker.config.AccessSettings;
import moldau.broker.config.ListenerSettings;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.PluginSettings;
import moldau.broker.connection.Principal;
import moldau.wire.message.DescribeClusterResponse.OwnAccess;
import moldau.wire.message.DescribeClusterResponse.OwnLogin;
import moldau.wire.sasl.Jaas;

/// Who this node is to the other nodes, as far as its own settings tell. `moldau apply` asks for that, so that it does
/// not remove the user or the ACLs on which the cluster runs.
public final class OwnPrincipals {
    private static final String UNKNOWN = "";

    private final NodeSettings node;
    /// Only the constructor of [ListenerNetworks] adds to it.
    private final List<Supplier<OwnLogin>> logins = new ArrayList<>();

    OwnPrincipals(NodeSettings node) {
        this.node = node;
    }

    void addAnonymous(String listener) {
        add(listener, "", "", Principal.ANONYMOUS::name);
    }

    /// With Kerberos and with tokens, another server has a say in the name.
    void addSasl(String listener, String mechanism, Jaas.Entry entry) {
        boolean hasPassword = mechanism.equals("PLAIN") || mechanism.startsWith("SCRAM-");
        String user = hasPassword ? entry.options().getOrDefault("username", UNKNOWN) : UNKNOWN;
        add(listener, mechanism, user, () -> user);
    }

    /// @param isAskedFor whether this node's settings of that listener ask clients for certificates
    void addCertificate(String listener, ListenerKeys keys, boolean isAskedFor) {
        // A broker's file need not say what the controllers' listener asks for.
        boolean listens = node.listeners().stream().anyMatch(each -> each.name().equals(listener));
        String anonymous = listens ? Principal.ANONYMOUS.name() : UNKNOWN;
        add(listener, "", "", () -> isAskedFor ? certifiedName(listener, keys) : anonymous);
    }

    private String certifiedName(String listener, ListenerKeys keys) {
        try {
            var names = new CertificateNames(settings(listener).get(AccessSettings.SSL_PRINCIPAL_MAPPING_RULES));
            return keys.subject().map(names::of).orElse(UNKNOWN);
        } catch (IllegalArgumentException _) {
            // Nothing has validated the rules of a listener that this node does not open.
            return UNKNOWN;
        }
    }

    private void add(String listener, String mechanism, String user, Supplier<String> name) {
        logins.add(() -> {
            var builders = PluginSettings.classes(settings(listener), AccessSettings.PRINCIPAL_BUILDER_CLASS);
            String known = builders.isEmpty() ? name.get() : UNKNOWN;
            return new OwnLogin(known.isEmpty() ? UNKNOWN : "User:" + known, mechanism, user);
        });
    }

    private Settings settings(String listener) {
        return ListenerSettings.of(node.settings(), listener);
    }

    /// On any thread.
    public OwnAccess describeTo(Principal caller) {
        Settings settings = node.settings();
        String authorizer = settings.get(AccessSettings.AUTHORIZER_CLASS_NAME);
        return new OwnAccess(logins.stream().map(Supplier::get).distinct().toList(),
                !authorizer.isEmpty() && !PluginSettings.isPlugin(authorizer),
                List.copyOf(AccessSettings.superUsers(settings)), AccessSettings.isOpenWithoutAcl(settings),
                caller.toString());
    }
}
