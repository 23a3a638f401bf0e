package moldau.client.config;

import java.util.Map;
import moldau.base.settings.IgnoredSettings;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Setting;
import moldau.base.settings.Settings;
import org.slf4j.LoggerFactory;

/// The settings that each kind of client accepts, because Apache Kafka's client has them, and that have no effect.
public final class IgnoredClientSettings {
    private static final String BROKERS_ONLY = "only brokers validate tokens";

    private static final IgnoredSettings COMMON = new IgnoredSettings(Map.of(
            "sasl.oauthbearer.assertion.", "the built-in OAuth client authenticates with a client secret or reads its"
                    + " token from a file; assertions need a plug-in in sasl.oauthbearer.jwt.retriever.class",
            "sasl.oauthbearer.jwks.", BROKERS_ONLY,
            "sasl.oauthbearer.expected.", BROKERS_ONLY,
            "sasl.oauthbearer.allow.", BROKERS_ONLY))
            .and(BROKERS_ONLY, SecuritySettings.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS)
            .and("the client logs in by itself, with the login module of sasl.jaas.config",
                    SecuritySettings.SASL_LOGIN_CLASS)
            .and("the client renews Kerberos tickets itself and starts no program",
                    SecuritySettings.SASL_KERBEROS_KINIT_CMD)
            .and("a token is refreshed when a connection needs one, and not by a timer",
                    SecuritySettings.SASL_LOGIN_REFRESH_BUFFER_SECONDS,
                    SecuritySettings.SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS,
                    SecuritySettings.SASL_LOGIN_REFRESH_WINDOW_JITTER)
            .and("TLS uses the JDK's default source of randomness", SecuritySettings.SSL_SECURE_RANDOM_IMPLEMENTATION)
            .and("host names are resolved at each connection attempt, for as long as the call waits",
                    ConnectionSettings.BOOTSTRAP_RESOLVE_TIMEOUT_MS);

    private static final IgnoredSettings CONSUMERS = COMMON.and("the client always asks for stable offsets",
            ConsumerSettings.INTERNAL_THROW_ON_FETCH_STABLE_OFFSET_UNSUPPORTED);

    public static final IgnoredSettings PRODUCER = COMMON
            .and("a batch always takes its memory as it grows", ProducerSettings.BUFFER_MEMORY_ALLOCATION_STRATEGY)
            .and("transactions cannot be prepared, and always have a timeout",
                    ProducerSettings.TRANSACTION_TWO_PHASE_COMMIT_ENABLE);

    public static final IgnoredSettings CONSUMER = CONSUMERS.and("only a share consumer uses it",
            ConsumerSettings.SHARE_ACKNOWLEDGEMENT_MODE, ConsumerSettings.SHARE_ACQUIRE_MODE);

    /// A share consumer refuses the settings that its group decides, so those are not listed.
    public static final IgnoredSettings SHARE_CONSUMER = CONSUMERS
            .and("a share consumer commits no offsets", ConsumerSettings.AUTO_COMMIT_INTERVAL_MS)
            .and("a share consumer does not subscribe by pattern", ConsumerSettings.EXCLUDE_INTERNAL_TOPICS)
            .and("only fetch.max.bytes and max.poll.records limit a share fetch",
                    ConsumerSettings.MAX_PARTITION_FETCH_BYTES)
            .and("a share consumer does not push its metrics to brokers", ConnectionSettings.ENABLE_METRICS_PUSH);

    public static final IgnoredSettings ADMIN =
            COMMON.and("the admin client asks for metadata whenever a call needs it",
                    ConnectionSettings.METADATA_MAX_AGE_MS);

    private IgnoredClientSettings() {}

    /// Logs a warning for the given settings that are on `list`.
    public static void warn(IgnoredSettings list, Settings settings) {
        // A login plug-in is given all settings, and may well read these.
        boolean hasPlugIn = settings.isGiven(SecuritySettings.SASL_LOGIN_CALLBACK_HANDLER_CLASS)
                && settings.isGiven(SecuritySettings.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS);
        for (String each : list.warnings(settings, setting -> !hasPlugIn || !isOfTokens(setting))) {
            LoggerFactory.getLogger(IgnoredClientSettings.class).warn("{}", each);
        }
    }

    private static boolean isOfTokens(Setting<?> setting) {
        return setting.key().startsWith("sasl.oauthbearer.");
    }
}
