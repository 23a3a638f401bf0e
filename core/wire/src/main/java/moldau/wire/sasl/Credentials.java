package moldau.wire.sasl;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.base.Random;
import moldau.base.World;
import moldau.base.settings.Secret;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.wire.ScramMechanism;

/// A client's SASL mechanism and credentials.
///
/// @param mechanism the SASL name, such as `SCRAM-SHA-512`
/// @param byToken whether the user and password belong to a delegation token (KIP-48)
/// @param tokens replaces user and password for OAUTHBEARER; null otherwise
/// @param tickets replaces user and password for GSSAPI; null otherwise
public record Credentials(
        String mechanism, String user, Secret password, boolean byToken, Bearer.Supplier tokens,
        Tickets tickets) {
    public static final String GSSAPI = "GSSAPI";
    public static final String OAUTHBEARER = "OAUTHBEARER";

    Credentials(String mechanism, String user, Secret password, boolean byToken) {
        this(mechanism, user, password, byToken, null, null);
    }

    /// Reads the credentials from a client's settings.
    ///
    /// @throws IllegalArgumentException if they are missing or invalid
    public static Credentials of(World world, Settings settings) {
        String mechanism = settings.get(SecuritySettings.SASL_MECHANISM);
        Optional<Secret> text = settings.find(SecuritySettings.SASL_JAAS_CONFIG);
        if (mechanism.equals(OAUTHBEARER)) {
            Jaas.Entry entry = text.map(it -> Jaas.entry(it.reveal()))
                    .orElseGet(() -> new Jaas.Entry(module(mechanism), Map.of()));
            return of(world, settings, mechanism, entry);
        }
        if (text.isPresent()) return of(world, settings, mechanism, Jaas.entry(text.get().reveal()));
        Jaas.Entry entry = JaasFile.find(world::file, List.of("KafkaClient"), module(mechanism));
        if (entry == null) {
            throw new IllegalArgumentException(
                    "sasl.jaas.config is missing: it holds the credentials for authentication");
        }
        return of(world, settings, mechanism, entry);
    }

    /// Creates credentials for OAUTHBEARER.
    public static Credentials of(Bearer.Supplier tokens) {
        return new Credentials(OAUTHBEARER, "", new Secret(""), false, tokens, null);
    }

    /// The mechanism that logs in with these credentials.
    ///
    /// @param random for the nonces of SCRAM
    public Mechanism toMechanism(Random random) {
        return new BuiltInMechanism(this, random);
    }

    /// The module that JAAS has for a mechanism, without its package.
    public static String module(String mechanism) {
        if (mechanism.equals(GSSAPI)) return "Krb5LoginModule";
        if (mechanism.equals(OAUTHBEARER)) return "OAuthBearerLoginModule";
        return ScramMechanism.of(mechanism) != null ? "ScramLoginModule" : "PlainLoginModule";
    }

    /// Reads the credentials from a JAAS entry.
    ///
    /// @param settings further options for OAUTHBEARER and GSSAPI
    /// @throws IllegalArgumentException if the credentials are missing or invalid
    public static Credentials of(World world, Settings settings, String mechanism, Jaas.Entry entry) {
        if (mechanism.equals(OAUTHBEARER)) {
            TokenSource source = TokenSource.of(world, settings, entry.options());
            return of(new BackgroundRenewal(source, world.web()::inBackground));
        }
        boolean isScram = ScramMechanism.of(mechanism) != null;
        if (!isScram && !mechanism.equals("PLAIN") && !mechanism.equals(GSSAPI)) {
            throw new IllegalArgumentException("sasl.mechanism " + mechanism
                    + " is not supported yet: expected PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER or GSSAPI");
        }
        check(mechanism, entry);
        if (mechanism.equals(GSSAPI)) {
            return new Credentials(mechanism, "", new Secret(""), false, null,
                    new Tickets(world, settings, entry.options()));
        }
        return new Credentials(mechanism, entry.option("username"), new Secret(entry.option("password")),
                "true".equalsIgnoreCase(entry.options().get("tokenauth")));
    }

    /// @throws IllegalArgumentException if the entry is for another mechanism
    public static void check(String mechanism, Jaas.Entry entry) {
        String module = module(mechanism);
        if (entry.moduleName().equals(module)) return;
        throw new IllegalArgumentException("sasl.jaas.config names " + entry.moduleName() + " where " + mechanism
                + " needs " + module);
    }
}
