package moldau.plugins;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import moldau.base.fault.Malformed;
import moldau.base.settings.Settings;
import moldau.broker.connection.Principal;
import moldau.broker.plugin.PrincipalMaker;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslServer;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;

/// `principal.builder.class`, of one listener. Kafka makes a builder for each connection, and builders may rely on that
/// and remember whom they have built: so no instance is used twice.
final class AdaptedPrincipals implements PrincipalMaker {
    private final Plugin<KafkaPrincipalBuilder> plugin;
    private final String listener;
    private final Settings settings;

    /// @throws SettingsRefused if no builder can be made
    AdaptedPrincipals(Plugin<KafkaPrincipalBuilder> plugin, String listener, Settings settings) {
        this.plugin = plugin;
        this.listener = listener;
        this.settings = settings;
        plugin.begin("its constructor", () -> with(_ -> null));
    }

    /// Keeps the plug-in's own principal object, because its authorizer may need more than the name.
    private record Built(KafkaPrincipal principal, AdaptedPrincipals by) implements Principal.Made {
        @Override
        public byte[] toBytes() {
            return by.plugin.now("serialize",
                    () -> Objects.requireNonNull(by.with(builder -> builder.serialize(principal))), new byte[0]);
        }
    }

    static KafkaPrincipal toKafkaPrincipal(Principal ours) {
        return ours.made() instanceof Built built
                ? built.principal : new KafkaPrincipal(ours.type(), ours.name(), ours.byToken());
    }

    private Principal ours(KafkaPrincipal it) {
        return new Principal(it.getPrincipalType(), it.getName(), it.tokenAuthenticated(), new Built(it, this), null);
    }

    private <A> A with(Function<KafkaPrincipalBuilder, A> use) throws ReflectiveOperationException, IOException {
        KafkaPrincipalBuilder builder = plugin.make();
        try {
            if (builder instanceof Configurable it) it.configure(new HashMap<>(settings.given()));
            return use.apply(builder);
        } finally {
            if (builder instanceof Closeable it) it.close();
        }
    }

    @Override
    public Principal make(Context arrival) {
        return plugin.now("build", () -> {
            KafkaPrincipal built = with(builder -> builder.build(context(arrival)));
            Objects.requireNonNull(built, "the builder returned no principal");
            // A client that authenticated with a delegation token must not be able to create more tokens.
            if (arrival.user() != null && arrival.user().byToken()) built.tokenAuthenticated(true);
            return ours(built);
        }, null);
    }

    private AuthenticationContext context(Context it) {
        InetAddress address = ClientContext.address(it.host());
        if (it.mechanism() != null) {
            FinishedLogin login = switch (it.mechanism()) {
                case "OAUTHBEARER" -> new OAuthBearerSaslServer(it);
                case "PLAIN" -> new PlainSaslServer(it);
                default -> new FinishedLogin(it);
            };
            return new SaslAuthenticationContext(login,
                    SecurityProtocol.valueOf(it.protocol().name()), address, listener, Optional.ofNullable(it.tls()));
        }
        return it.tls() == null ? new PlaintextAuthenticationContext(address, listener)
                : new SslAuthenticationContext(it.tls(), address, listener);
    }

    @Override
    public Principal read(byte[] bytes) {
        Principal read = bytes == null || bytes.length == 0 ? null
                : plugin.now("deserialize", () -> ours(with(builder -> builder.deserialize(bytes))), null);
        if (read == null) throw new Malformed(plugin + " could not deserialize the principal");
        return read;
    }
}
