package moldau.base.settings;

import static moldau.base.settings.Setting.ofBoolean;
import static moldau.base.settings.Setting.ofClass;
import static moldau.base.settings.Setting.ofDouble;
import static moldau.base.settings.Setting.ofInt;
import static moldau.base.settings.Setting.ofList;
import static moldau.base.settings.Setting.ofLong;
import static moldau.base.settings.Setting.ofPassword;
import static moldau.base.settings.Setting.ofShort;
import static moldau.base.settings.Setting.ofString;

import java.util.List;
import java.util.Map;

/// TLS and SASL settings, the same keys for clients, brokers and controllers.
///
/// Limits and importance are those of clients; the broker's table lists where it differs.
public final class SecuritySettings {
    public static final SettingTable TABLE = new SettingTable();

    public static final Setting<String> SASL_CLIENT_CALLBACK_HANDLER_CLASS =
            TABLE.add(ofClass(SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS)
                    .note("Plug-in that handles the callbacks of a third-party SASL mechanism, such as AWS_MSK_IAM."));
    public static final Setting<Secret> SASL_JAAS_CONFIG =
            TABLE.add(ofPassword(SecurityKeys.SASL_JAAS_CONFIG)
                    .note("Credentials for SASL in the form of a JAAS entry. Only clients load third-party "
                            + "login modules."));
    public static final Setting<String> SASL_KERBEROS_KINIT_CMD =
            TABLE.add(ofString(SecurityKeys.SASL_KERBEROS_KINIT_CMD, "/usr/bin/kinit").low()
                    .note("Path of the `kinit` command; no program is started."));
    public static final Setting<Long> SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN =
            TABLE.add(ofLong(SecurityKeys.SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN, 60_000).low()
                    .note("Shortest time between two Kerberos logins."));
    public static final Setting<String> SASL_KERBEROS_SERVICE_NAME =
            TABLE.add(ofString(SecurityKeys.SASL_KERBEROS_SERVICE_NAME)
                    .note("Kerberos name of the brokers' service."));
    public static final Setting<Double> SASL_KERBEROS_TICKET_RENEW_JITTER =
            TABLE.add(ofDouble(SecurityKeys.SASL_KERBEROS_TICKET_RENEW_JITTER, 0.05).low()
                    .note("Random part of the time until a ticket is renewed."));
    public static final Setting<Double> SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR =
            TABLE.add(ofDouble(SecurityKeys.SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR, 0.8).low()
                    .note("Share of a ticket's life after which it is renewed."));
    public static final Setting<String> SASL_LOGIN_CALLBACK_HANDLER_CLASS =
            TABLE.add(ofClass(SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS)
                    .note("Plug-in that handles the callbacks of a SASL login, such as fetching a token."));
    public static final Setting<String> SASL_LOGIN_CLASS =
            TABLE.add(ofClass(SecurityKeys.SASL_LOGIN_CLASS)
                    .note("Plug-in that performs the SASL login."));
    public static final Setting<Integer> SASL_LOGIN_CONNECT_TIMEOUT_MS =
            TABLE.add(ofInt(SecurityKeys.SASL_LOGIN_CONNECT_TIMEOUT_MS).low()
                    .note("How long to wait for a connection to the identity provider."));
    public static final Setting<Integer> SASL_LOGIN_READ_TIMEOUT_MS =
            TABLE.add(ofInt(SecurityKeys.SASL_LOGIN_READ_TIMEOUT_MS).low()
                    .note("How long to wait for an answer of the identity provider."));
    public static final Setting<Short> SASL_LOGIN_REFRESH_BUFFER_SECONDS =
            TABLE.add(ofShort(SecurityKeys.SASL_LOGIN_REFRESH_BUFFER_SECONDS, 300).between(0, 3_600).low()
                    .note("Seconds before expiry by which a credential has to be refreshed."));
    public static final Setting<Short> SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS =
            TABLE.add(ofShort(SecurityKeys.SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS, 60).between(0, 900).low()
                    .note("Shortest time between two refreshes of a credential."));
    public static final Setting<Double> SASL_LOGIN_REFRESH_WINDOW_FACTOR =
            TABLE.add(ofDouble(SecurityKeys.SASL_LOGIN_REFRESH_WINDOW_FACTOR, 0.8).between(0.5, 1.0).low()
                    .note("Share of a credential's life after which it is refreshed."));
    public static final Setting<Double> SASL_LOGIN_REFRESH_WINDOW_JITTER =
            TABLE.add(ofDouble(SecurityKeys.SASL_LOGIN_REFRESH_WINDOW_JITTER, 0.05).between(0.0, 0.25).low()
                    .note("Random part of the time until a credential is refreshed."));
    public static final Setting<Long> SASL_LOGIN_RETRY_BACKOFF_MAX_MS =
            TABLE.add(ofLong(SecurityKeys.SASL_LOGIN_RETRY_BACKOFF_MAX_MS, 10_000).low()
                    .note("Longest pause between tries to reach the identity provider."));
    public static final Setting<Long> SASL_LOGIN_RETRY_BACKOFF_MS =
            TABLE.add(ofLong(SecurityKeys.SASL_LOGIN_RETRY_BACKOFF_MS, 100).low()
                    .note("First pause between tries to reach the identity provider."));
    public static final Setting<String> SASL_MECHANISM =
            TABLE.add(ofString(SecurityKeys.SASL_MECHANISM, "GSSAPI")
                    .note("SASL mechanism to authenticate with."));
    public static final Setting<Boolean> SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE =
            TABLE.add(ofBoolean(SecurityKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE, false)
                    .note("Whether tokens are accepted although no expected audience is set."));
    public static final Setting<Boolean> SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER =
            TABLE.add(ofBoolean(SecurityKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER, false)
                    .note("Whether tokens are accepted although no expected issuer is set."));
    public static final Setting<String> SASL_OAUTHBEARER_ASSERTION_ALGORITHM =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_ALGORITHM, "RS256")
                    .oneOfIgnoringCase("ES256", "RS256")
                    .note("How the assertion is signed."));
    public static final Setting<String> SASL_OAUTHBEARER_ASSERTION_CLAIM_AUD =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_AUD)
                    .note("Audience claimed by the assertion."));
    public static final Setting<Integer> SASL_OAUTHBEARER_ASSERTION_CLAIM_EXP_SECONDS =
            TABLE.add(ofInt(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_EXP_SECONDS, 300).between(0, 86_400)
                    .low()
                    .note("Seconds until the assertion expires."));
    public static final Setting<String> SASL_OAUTHBEARER_ASSERTION_CLAIM_ISS =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_ISS)
                    .note("Issuer claimed by the assertion."));
    public static final Setting<Boolean> SASL_OAUTHBEARER_ASSERTION_CLAIM_JTI_INCLUDE =
            TABLE.add(ofBoolean(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_JTI_INCLUDE, false)
                    .note("Whether the assertion carries an id of its own."));
    public static final Setting<Integer> SASL_OAUTHBEARER_ASSERTION_CLAIM_NBF_SECONDS =
            TABLE.add(ofInt(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_NBF_SECONDS, 60).between(0, 3_600)
                    .low()
                    .note("Seconds before its creation from which the assertion is valid."));
    public static final Setting<String> SASL_OAUTHBEARER_ASSERTION_CLAIM_SUB =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_SUB)
                    .note("Subject claimed by the assertion."));
    public static final Setting<String> SASL_OAUTHBEARER_ASSERTION_FILE =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_FILE)
                    .note("File with a ready assertion."));
    public static final Setting<String> SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE)
                    .note("File with the key that signs the assertion."));
    public static final Setting<Secret> SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_PASSPHRASE =
            TABLE.add(ofPassword(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_PASSPHRASE)
                    .note("Passphrase of the key that signs the assertion."));
    public static final Setting<String> SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE)
                    .note("File with further headers and claims of the assertion."));
    public static final Setting<String> SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID)
                    .note("Client id for the client credentials grant."));
    public static final Setting<Secret> SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET =
            TABLE.add(ofPassword(SecurityKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET)
                    .note("Client secret for the client credentials grant."));
    public static final Setting<Integer> SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS =
            TABLE.add(ofInt(SecurityKeys.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS, 30).low()
                    .note("Seconds the clocks of both sides may differ."));
    public static final Setting<List<String>> SASL_OAUTHBEARER_EXPECTED_AUDIENCE =
            TABLE.add(ofList(SecurityKeys.SASL_OAUTHBEARER_EXPECTED_AUDIENCE).high()
                    .note("Audiences of which a token must name one."));
    public static final Setting<String> SASL_OAUTHBEARER_EXPECTED_ISSUER =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_EXPECTED_ISSUER).high()
                    .note("Issuer a token must name."));
    public static final Setting<Boolean> SASL_OAUTHBEARER_HEADER_URLENCODE =
            TABLE.add(ofBoolean(SecurityKeys.SASL_OAUTHBEARER_HEADER_URLENCODE, false).low()
                    .note("Whether client id and secret are URL-encoded in the header."));
    public static final Setting<Long> SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS =
            TABLE.add(ofLong(SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS, 3_600_000).low()
                    .note("How often the issuer's keys are fetched again."));
    public static final Setting<Long> SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS =
            TABLE.add(ofLong(SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS, 10_000).low()
                    .note("Longest pause between tries to fetch the issuer's keys."));
    public static final Setting<Long> SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS =
            TABLE.add(ofLong(SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS, 100).low()
                    .note("First pause between tries to fetch the issuer's keys."));
    public static final Setting<String> SASL_OAUTHBEARER_JWKS_ENDPOINT_URL =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL)
                    .note("Where the issuer's keys are."));
    public static final Setting<String> SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS =
            TABLE.add(ofClass(SecurityKeys.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS,
                    "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever")
                    .note("Plug-in that gets tokens."));
    public static final Setting<String> SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS =
            TABLE.add(ofClass(SecurityKeys.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS,
                    "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator")
                    .note("Plug-in that checks tokens."));
    public static final Setting<String> SASL_OAUTHBEARER_SCOPE =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_SCOPE)
                    .note("Scope asked for."));
    public static final Setting<String> SASL_OAUTHBEARER_SCOPE_CLAIM_NAME =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME, "scope").low()
                    .note("Name of the claim that holds the scope."));
    public static final Setting<String> SASL_OAUTHBEARER_SUB_CLAIM_NAME =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_SUB_CLAIM_NAME, "sub").low()
                    .note("Name of the claim that holds the subject."));
    public static final Setting<String> SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL =
            TABLE.add(ofString(SecurityKeys.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL)
                    .note("Where tokens are issued."));
    public static final Setting<String> SECURITY_PROVIDERS =
            TABLE.add(ofString(SecurityKeys.SECURITY_PROVIDERS).low()
                    .note("Plug-ins that add security algorithms."));
    public static final Setting<List<String>> SSL_CIPHER_SUITES =
            TABLE.add(ofList(SecurityKeys.SSL_CIPHER_SUITES).low()
                    .note("Cipher suites that may be used; empty means the usual ones."));
    public static final Setting<List<String>> SSL_ENABLED_PROTOCOLS =
            TABLE.add(ofList(SecurityKeys.SSL_ENABLED_PROTOCOLS, "TLSv1.2", "TLSv1.3")
                    .note("TLS versions that may be used."));
    public static final Setting<String> SSL_ENDPOINT_IDENTIFICATION_ALGORITHM =
            TABLE.add(ofString(SecurityKeys.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM, "https").low()
                    .note("How the server's host name is verified; empty turns the check off."));
    public static final Setting<String> SSL_ENGINE_FACTORY_CLASS =
            TABLE.add(ofClass(SecurityKeys.SSL_ENGINE_FACTORY_CLASS).low()
                    .note("Plug-in that makes TLS engines."));
    public static final Setting<Secret> SSL_KEY_PASSWORD =
            TABLE.add(ofPassword(SecurityKeys.SSL_KEY_PASSWORD).high()
                    .note("Password of the private key."));
    public static final Setting<String> SSL_KEYMANAGER_ALGORITHM =
            TABLE.add(ofString(SecurityKeys.SSL_KEYMANAGER_ALGORITHM, "SunX509").low()
                    .note("Algorithm that picks a key."));
    public static final Setting<Secret> SSL_KEYSTORE_CERTIFICATE_CHAIN =
            TABLE.add(ofPassword(SecurityKeys.SSL_KEYSTORE_CERTIFICATE_CHAIN).high()
                    .note("The certificate chain itself, as PEM."));
    public static final Setting<Secret> SSL_KEYSTORE_KEY =
            TABLE.add(ofPassword(SecurityKeys.SSL_KEYSTORE_KEY).high()
                    .note("The private key itself, as PEM."));
    public static final Setting<String> SSL_KEYSTORE_LOCATION =
            TABLE.add(ofString(SecurityKeys.SSL_KEYSTORE_LOCATION).high()
                    .note("File of the keystore."));
    public static final Setting<Secret> SSL_KEYSTORE_PASSWORD =
            TABLE.add(ofPassword(SecurityKeys.SSL_KEYSTORE_PASSWORD).high()
                    .note("Password of the keystore."));
    public static final Setting<String> SSL_KEYSTORE_TYPE =
            TABLE.add(ofString(SecurityKeys.SSL_KEYSTORE_TYPE, "JKS")
                    .note("Format of the keystore."));
    public static final Setting<String> SSL_PROTOCOL =
            TABLE.add(ofString(SecurityKeys.SSL_PROTOCOL, "TLSv1.3")
                    .note("TLS version to start with."));
    public static final Setting<String> SSL_PROVIDER =
            TABLE.add(ofString(SecurityKeys.SSL_PROVIDER)
                    .note("Provider of the TLS implementation."));
    public static final Setting<String> SSL_SECURE_RANDOM_IMPLEMENTATION =
            TABLE.add(ofString(SecurityKeys.SSL_SECURE_RANDOM_IMPLEMENTATION).low()
                    .note("Source of randomness for TLS."));
    public static final Setting<String> SSL_TRUSTMANAGER_ALGORITHM =
            TABLE.add(ofString(SecurityKeys.SSL_TRUSTMANAGER_ALGORITHM, "PKIX").low()
                    .note("Algorithm that decides whom to trust."));
    public static final Setting<Secret> SSL_TRUSTSTORE_CERTIFICATES =
            TABLE.add(ofPassword(SecurityKeys.SSL_TRUSTSTORE_CERTIFICATES).high()
                    .note("The trusted certificates themselves, as PEM."));
    public static final Setting<String> SSL_TRUSTSTORE_LOCATION =
            TABLE.add(ofString(SecurityKeys.SSL_TRUSTSTORE_LOCATION).high()
                    .note("File of the truststore."));
    public static final Setting<Secret> SSL_TRUSTSTORE_PASSWORD =
            TABLE.add(ofPassword(SecurityKeys.SSL_TRUSTSTORE_PASSWORD).high()
                    .note("Password of the truststore."));
    public static final Setting<String> SSL_TRUSTSTORE_TYPE =
            TABLE.add(ofString(SecurityKeys.SSL_TRUSTSTORE_TYPE, "JKS")
                    .note("Format of the truststore."));

    private SecuritySettings() {}

    /// Whether any client with these settings uses TLS or SASL, also under a prefix such as `consumer.`. A program that
    /// serves what it reads over such a connection asks its own callers for a login.
    public static boolean isSecured(Map<String, String> settings) {
        return settings.entrySet().stream().anyMatch(each -> each.getKey().matches("(.*\\.)?security\\.protocol")
                && !each.getValue().strip().equalsIgnoreCase("PLAINTEXT"));
    }
}
