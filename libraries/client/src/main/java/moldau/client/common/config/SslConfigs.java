package moldau.client.common.config;

import java.util.Set;
import moldau.base.settings.SecurityKeys;
import moldau.base.settings.SecuritySettings;

/// Names and values of settings for TLS.
public final class SslConfigs {
    public static final String SSL_PROTOCOL_CONFIG = SecurityKeys.SSL_PROTOCOL;
    public static final String DEFAULT_SSL_PROTOCOL = "TLSv1.3";
    public static final String SSL_PROVIDER_CONFIG = SecurityKeys.SSL_PROVIDER;
    public static final String SSL_CIPHER_SUITES_CONFIG = SecurityKeys.SSL_CIPHER_SUITES;
    public static final String SSL_ENABLED_PROTOCOLS_CONFIG = SecurityKeys.SSL_ENABLED_PROTOCOLS;
    public static final String DEFAULT_SSL_ENABLED_PROTOCOLS = "TLSv1.2,TLSv1.3";
    public static final String SSL_KEYSTORE_TYPE_CONFIG = SecurityKeys.SSL_KEYSTORE_TYPE;
    public static final String DEFAULT_SSL_KEYSTORE_TYPE = "JKS";
    public static final String SSL_KEYSTORE_KEY_CONFIG = SecurityKeys.SSL_KEYSTORE_KEY;
    public static final String SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG = SecurityKeys.SSL_KEYSTORE_CERTIFICATE_CHAIN;
    public static final String SSL_TRUSTSTORE_CERTIFICATES_CONFIG = SecurityKeys.SSL_TRUSTSTORE_CERTIFICATES;
    public static final String SSL_KEYSTORE_LOCATION_CONFIG = SecurityKeys.SSL_KEYSTORE_LOCATION;
    public static final String SSL_KEYSTORE_PASSWORD_CONFIG = SecurityKeys.SSL_KEYSTORE_PASSWORD;
    public static final String SSL_KEY_PASSWORD_CONFIG = SecurityKeys.SSL_KEY_PASSWORD;
    public static final String SSL_TRUSTSTORE_TYPE_CONFIG = SecurityKeys.SSL_TRUSTSTORE_TYPE;
    public static final String DEFAULT_SSL_TRUSTSTORE_TYPE = "JKS";
    public static final String SSL_TRUSTSTORE_LOCATION_CONFIG = SecurityKeys.SSL_TRUSTSTORE_LOCATION;
    public static final String SSL_TRUSTSTORE_PASSWORD_CONFIG = SecurityKeys.SSL_TRUSTSTORE_PASSWORD;
    public static final String SSL_KEYMANAGER_ALGORITHM_CONFIG = SecurityKeys.SSL_KEYMANAGER_ALGORITHM;
    public static final String DEFAULT_SSL_KEYMANGER_ALGORITHM = "SunX509";
    public static final String SSL_TRUSTMANAGER_ALGORITHM_CONFIG = SecurityKeys.SSL_TRUSTMANAGER_ALGORITHM;
    public static final String DEFAULT_SSL_TRUSTMANAGER_ALGORITHM = "PKIX";
    public static final String SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG =
            SecurityKeys.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM;
    public static final String DEFAULT_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM = "https";
    public static final String SSL_SECURE_RANDOM_IMPLEMENTATION_CONFIG = SecurityKeys.SSL_SECURE_RANDOM_IMPLEMENTATION;
    public static final String SSL_ENGINE_FACTORY_CLASS_CONFIG = SecurityKeys.SSL_ENGINE_FACTORY_CLASS;

    public static final String SSL_PROTOCOL_DOC = SecuritySettings.SSL_PROTOCOL.note();
    public static final String SSL_PROVIDER_DOC = SecuritySettings.SSL_PROVIDER.note();
    public static final String SSL_CIPHER_SUITES_DOC = SecuritySettings.SSL_CIPHER_SUITES.note();
    public static final String SSL_ENABLED_PROTOCOLS_DOC = SecuritySettings.SSL_ENABLED_PROTOCOLS.note();
    public static final String SSL_KEYSTORE_TYPE_DOC = SecuritySettings.SSL_KEYSTORE_TYPE.note();
    public static final String SSL_KEYSTORE_KEY_DOC = SecuritySettings.SSL_KEYSTORE_KEY.note();
    public static final String SSL_KEYSTORE_CERTIFICATE_CHAIN_DOC =
            SecuritySettings.SSL_KEYSTORE_CERTIFICATE_CHAIN.note();
    public static final String SSL_TRUSTSTORE_CERTIFICATES_DOC = SecuritySettings.SSL_TRUSTSTORE_CERTIFICATES.note();
    public static final String SSL_KEYSTORE_LOCATION_DOC = SecuritySettings.SSL_KEYSTORE_LOCATION.note();
    public static final String SSL_KEYSTORE_PASSWORD_DOC = SecuritySettings.SSL_KEYSTORE_PASSWORD.note();
    public static final String SSL_KEY_PASSWORD_DOC = SecuritySettings.SSL_KEY_PASSWORD.note();
    public static final String SSL_TRUSTSTORE_TYPE_DOC = SecuritySettings.SSL_TRUSTSTORE_TYPE.note();
    public static final String SSL_TRUSTSTORE_LOCATION_DOC = SecuritySettings.SSL_TRUSTSTORE_LOCATION.note();
    public static final String SSL_TRUSTSTORE_PASSWORD_DOC = SecuritySettings.SSL_TRUSTSTORE_PASSWORD.note();
    public static final String SSL_KEYMANAGER_ALGORITHM_DOC = SecuritySettings.SSL_KEYMANAGER_ALGORITHM.note();
    public static final String SSL_TRUSTMANAGER_ALGORITHM_DOC = SecuritySettings.SSL_TRUSTMANAGER_ALGORITHM.note();
    public static final String SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_DOC =
            SecuritySettings.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM.note();
    public static final String SSL_SECURE_RANDOM_IMPLEMENTATION_DOC =
            SecuritySettings.SSL_SECURE_RANDOM_IMPLEMENTATION.note();
    public static final String SSL_ENGINE_FACTORY_CLASS_DOC = SecuritySettings.SSL_ENGINE_FACTORY_CLASS.note();

    /// The settings that a broker can change at runtime.
    public static final Set<String> RECONFIGURABLE_CONFIGS = Set.of(SSL_KEYSTORE_TYPE_CONFIG,
            SSL_KEYSTORE_LOCATION_CONFIG, SSL_KEYSTORE_PASSWORD_CONFIG, SSL_KEY_PASSWORD_CONFIG,
            SSL_TRUSTSTORE_TYPE_CONFIG, SSL_TRUSTSTORE_LOCATION_CONFIG, SSL_TRUSTSTORE_PASSWORD_CONFIG,
            SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG, SSL_KEYSTORE_KEY_CONFIG, SSL_TRUSTSTORE_CERTIFICATES_CONFIG);
    public static final Set<String> NON_RECONFIGURABLE_CONFIGS = Set.of("ssl.client.auth", SSL_PROTOCOL_CONFIG,
            SSL_PROVIDER_CONFIG, SSL_CIPHER_SUITES_CONFIG, SSL_ENABLED_PROTOCOLS_CONFIG,
            SSL_KEYMANAGER_ALGORITHM_CONFIG, SSL_TRUSTMANAGER_ALGORITHM_CONFIG,
            SSL_ENDPOINT_IDENTIFICATION_ALGORITHM_CONFIG, SSL_SECURE_RANDOM_IMPLEMENTATION_CONFIG,
            SSL_ENGINE_FACTORY_CLASS_CONFIG);

    public SslConfigs() {
    }

    public static void addClientSslSupport(ConfigDef config) {
        config.withClientSslSupport();
    }
}
