package moldau.client.common.config;

import moldau.base.settings.SecurityKeys;
import moldau.base.settings.SecuritySettings;

/// Names and values of settings for SASL.
public final class SaslConfigs {
    public static final String SASL_MECHANISM = SecurityKeys.SASL_MECHANISM;
    public static final String GSSAPI_MECHANISM = "GSSAPI";
    public static final String DEFAULT_SASL_MECHANISM = "GSSAPI";
    public static final String SASL_JAAS_CONFIG = SecurityKeys.SASL_JAAS_CONFIG;
    public static final String SASL_CLIENT_CALLBACK_HANDLER_CLASS = SecurityKeys.SASL_CLIENT_CALLBACK_HANDLER_CLASS;
    public static final String SASL_LOGIN_CALLBACK_HANDLER_CLASS = SecurityKeys.SASL_LOGIN_CALLBACK_HANDLER_CLASS;
    public static final String SASL_LOGIN_CLASS = SecurityKeys.SASL_LOGIN_CLASS;
    public static final String SASL_KERBEROS_SERVICE_NAME = SecurityKeys.SASL_KERBEROS_SERVICE_NAME;
    public static final String SASL_KERBEROS_KINIT_CMD = SecurityKeys.SASL_KERBEROS_KINIT_CMD;
    public static final String DEFAULT_KERBEROS_KINIT_CMD = "/usr/bin/kinit";
    public static final String SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR =
            SecurityKeys.SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR;
    public static final double DEFAULT_KERBEROS_TICKET_RENEW_WINDOW_FACTOR = 0.8;
    public static final String SASL_KERBEROS_TICKET_RENEW_JITTER = SecurityKeys.SASL_KERBEROS_TICKET_RENEW_JITTER;
    public static final double DEFAULT_KERBEROS_TICKET_RENEW_JITTER = 0.05;
    public static final String SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN =
            SecurityKeys.SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN;
    public static final long DEFAULT_KERBEROS_MIN_TIME_BEFORE_RELOGIN = 60000L;
    public static final String SASL_LOGIN_REFRESH_WINDOW_FACTOR = SecurityKeys.SASL_LOGIN_REFRESH_WINDOW_FACTOR;
    public static final double DEFAULT_LOGIN_REFRESH_WINDOW_FACTOR = 0.8;
    public static final String SASL_LOGIN_REFRESH_WINDOW_JITTER = SecurityKeys.SASL_LOGIN_REFRESH_WINDOW_JITTER;
    public static final double DEFAULT_LOGIN_REFRESH_WINDOW_JITTER = 0.05;
    public static final String SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS =
            SecurityKeys.SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS;
    public static final short DEFAULT_LOGIN_REFRESH_MIN_PERIOD_SECONDS = 60;
    public static final String SASL_LOGIN_REFRESH_BUFFER_SECONDS = SecurityKeys.SASL_LOGIN_REFRESH_BUFFER_SECONDS;
    public static final short DEFAULT_LOGIN_REFRESH_BUFFER_SECONDS = 300;
    public static final String SASL_LOGIN_CONNECT_TIMEOUT_MS = SecurityKeys.SASL_LOGIN_CONNECT_TIMEOUT_MS;
    public static final String SASL_LOGIN_READ_TIMEOUT_MS = SecurityKeys.SASL_LOGIN_READ_TIMEOUT_MS;
    public static final String SASL_LOGIN_RETRY_BACKOFF_MAX_MS = SecurityKeys.SASL_LOGIN_RETRY_BACKOFF_MAX_MS;
    public static final long DEFAULT_SASL_LOGIN_RETRY_BACKOFF_MAX_MS = 10000L;
    public static final String SASL_LOGIN_RETRY_BACKOFF_MS = SecurityKeys.SASL_LOGIN_RETRY_BACKOFF_MS;
    public static final long DEFAULT_SASL_LOGIN_RETRY_BACKOFF_MS = 100L;
    public static final String SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS = SecurityKeys.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS;
    public static final String DEFAULT_SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS =
            "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever";
    public static final String SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS = SecurityKeys.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS;
    public static final String DEFAULT_SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS =
            "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator";
    public static final String SASL_OAUTHBEARER_SCOPE = SecurityKeys.SASL_OAUTHBEARER_SCOPE;
    public static final String SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID =
            SecurityKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID;
    public static final String SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET =
            SecurityKeys.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET;
    public static final String SASL_OAUTHBEARER_ASSERTION_ALGORITHM = SecurityKeys.SASL_OAUTHBEARER_ASSERTION_ALGORITHM;
    public static final String DEFAULT_SASL_OAUTHBEARER_ASSERTION_ALGORITHM = "RS256";
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_AUD = SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_AUD;
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_EXP_SECONDS =
            SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_EXP_SECONDS;
    public static final int DEFAULT_SASL_OAUTHBEARER_ASSERTION_CLAIM_EXP_SECONDS = 300;
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_ISS = SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_ISS;
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_JTI_INCLUDE =
            SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_JTI_INCLUDE;
    public static final boolean DEFAULT_SASL_OAUTHBEARER_ASSERTION_CLAIM_JTI_INCLUDE = false;
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_NBF_SECONDS =
            SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_NBF_SECONDS;
    public static final int DEFAULT_SASL_OAUTHBEARER_ASSERTION_CLAIM_NBF_SECONDS = 60;
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_SUB = SecurityKeys.SASL_OAUTHBEARER_ASSERTION_CLAIM_SUB;
    public static final String SASL_OAUTHBEARER_ASSERTION_FILE = SecurityKeys.SASL_OAUTHBEARER_ASSERTION_FILE;
    public static final String SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE =
            SecurityKeys.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE;
    public static final String SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_PASSPHRASE =
            SecurityKeys.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_PASSPHRASE;
    public static final String SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE =
            SecurityKeys.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE;
    public static final String SASL_OAUTHBEARER_SCOPE_CLAIM_NAME = SecurityKeys.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME;
    public static final String DEFAULT_SASL_OAUTHBEARER_SCOPE_CLAIM_NAME = "scope";
    public static final String SASL_OAUTHBEARER_SUB_CLAIM_NAME = SecurityKeys.SASL_OAUTHBEARER_SUB_CLAIM_NAME;
    public static final String DEFAULT_SASL_OAUTHBEARER_SUB_CLAIM_NAME = "sub";
    public static final String SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL = SecurityKeys.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL;
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_URL = SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL;
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS =
            SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS;
    public static final long DEFAULT_SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS = 3600000L;
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS =
            SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS;
    public static final long DEFAULT_SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS = 10000L;
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS =
            SecurityKeys.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS;
    public static final long DEFAULT_SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS = 100L;
    public static final String SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS = SecurityKeys.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS;
    public static final int DEFAULT_SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS = 30;
    public static final String SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE =
            SecurityKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE;
    public static final String SASL_OAUTHBEARER_EXPECTED_AUDIENCE = SecurityKeys.SASL_OAUTHBEARER_EXPECTED_AUDIENCE;
    public static final String SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER =
            SecurityKeys.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER;
    public static final String SASL_OAUTHBEARER_EXPECTED_ISSUER = SecurityKeys.SASL_OAUTHBEARER_EXPECTED_ISSUER;
    public static final String SASL_OAUTHBEARER_HEADER_URLENCODE = SecurityKeys.SASL_OAUTHBEARER_HEADER_URLENCODE;
    public static final boolean DEFAULT_SASL_OAUTHBEARER_HEADER_URLENCODE = false;

    public static final String SASL_MECHANISM_DOC = SecuritySettings.SASL_MECHANISM.note();
    public static final String SASL_JAAS_CONFIG_DOC = SecuritySettings.SASL_JAAS_CONFIG.note();
    public static final String SASL_CLIENT_CALLBACK_HANDLER_CLASS_DOC =
            SecuritySettings.SASL_CLIENT_CALLBACK_HANDLER_CLASS.note();
    public static final String SASL_LOGIN_CALLBACK_HANDLER_CLASS_DOC =
            SecuritySettings.SASL_LOGIN_CALLBACK_HANDLER_CLASS.note();
    public static final String SASL_LOGIN_CLASS_DOC = SecuritySettings.SASL_LOGIN_CLASS.note();
    public static final String SASL_KERBEROS_SERVICE_NAME_DOC = SecuritySettings.SASL_KERBEROS_SERVICE_NAME.note();
    public static final String SASL_KERBEROS_KINIT_CMD_DOC = SecuritySettings.SASL_KERBEROS_KINIT_CMD.note();
    public static final String SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR_DOC =
            SecuritySettings.SASL_KERBEROS_TICKET_RENEW_WINDOW_FACTOR.note();
    public static final String SASL_KERBEROS_TICKET_RENEW_JITTER_DOC =
            SecuritySettings.SASL_KERBEROS_TICKET_RENEW_JITTER.note();
    public static final String SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN_DOC =
            SecuritySettings.SASL_KERBEROS_MIN_TIME_BEFORE_RELOGIN.note();
    public static final String SASL_LOGIN_REFRESH_WINDOW_FACTOR_DOC =
            SecuritySettings.SASL_LOGIN_REFRESH_WINDOW_FACTOR.note();
    public static final String SASL_LOGIN_REFRESH_WINDOW_JITTER_DOC =
            SecuritySettings.SASL_LOGIN_REFRESH_WINDOW_JITTER.note();
    public static final String SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS_DOC =
            SecuritySettings.SASL_LOGIN_REFRESH_MIN_PERIOD_SECONDS.note();
    public static final String SASL_LOGIN_REFRESH_BUFFER_SECONDS_DOC =
            SecuritySettings.SASL_LOGIN_REFRESH_BUFFER_SECONDS.note();
    public static final String SASL_LOGIN_CONNECT_TIMEOUT_MS_DOC =
            SecuritySettings.SASL_LOGIN_CONNECT_TIMEOUT_MS.note();
    public static final String SASL_LOGIN_READ_TIMEOUT_MS_DOC = SecuritySettings.SASL_LOGIN_READ_TIMEOUT_MS.note();
    public static final String SASL_LOGIN_RETRY_BACKOFF_MAX_MS_DOC =
            SecuritySettings.SASL_LOGIN_RETRY_BACKOFF_MAX_MS.note();
    public static final String SASL_LOGIN_RETRY_BACKOFF_MS_DOC = SecuritySettings.SASL_LOGIN_RETRY_BACKOFF_MS.note();
    public static final String SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_JWT_RETRIEVER_CLASS.note();
    public static final String SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_JWT_VALIDATOR_CLASS.note();
    public static final String SASL_OAUTHBEARER_SCOPE_DOC = SecuritySettings.SASL_OAUTHBEARER_SCOPE.note();
    public static final String SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID_DOC =
            SecuritySettings.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_ID.note();
    public static final String SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET_DOC =
            SecuritySettings.SASL_OAUTHBEARER_CLIENT_CREDENTIALS_CLIENT_SECRET.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_ALGORITHM_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_ALGORITHM.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_AUD_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_CLAIM_AUD.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_EXP_SECONDS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_CLAIM_EXP_SECONDS.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_ISS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_CLAIM_ISS.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_JTI_INCLUDE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_CLAIM_JTI_INCLUDE.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_NBF_SECONDS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_CLAIM_NBF_SECONDS.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_CLAIM_SUB_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_CLAIM_SUB.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_FILE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_FILE.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_FILE.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_PASSPHRASE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_PRIVATE_KEY_PASSPHRASE.note();
    public static final String SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ASSERTION_TEMPLATE_FILE.note();
    public static final String SASL_OAUTHBEARER_SCOPE_CLAIM_NAME_DOC =
            SecuritySettings.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME.note();
    public static final String SASL_OAUTHBEARER_SUB_CLAIM_NAME_DOC =
            SecuritySettings.SASL_OAUTHBEARER_SUB_CLAIM_NAME.note();
    public static final String SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL_DOC =
            SecuritySettings.SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL.note();
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_URL_DOC =
            SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL.note();
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_REFRESH_MS.note();
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MAX_MS.note();
    public static final String SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_JWKS_ENDPOINT_RETRY_BACKOFF_MS.note();
    public static final String SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS_DOC =
            SecuritySettings.SASL_OAUTHBEARER_CLOCK_SKEW_SECONDS.note();
    public static final String SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_AUDIENCE.note();
    public static final String SASL_OAUTHBEARER_EXPECTED_AUDIENCE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_EXPECTED_AUDIENCE.note();
    public static final String SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER_DOC =
            SecuritySettings.SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER.note();
    public static final String SASL_OAUTHBEARER_EXPECTED_ISSUER_DOC =
            SecuritySettings.SASL_OAUTHBEARER_EXPECTED_ISSUER.note();
    public static final String SASL_OAUTHBEARER_HEADER_URLENCODE_DOC =
            SecuritySettings.SASL_OAUTHBEARER_HEADER_URLENCODE.note();

    public SaslConfigs() {
    }

    public static void addClientSaslSupport(ConfigDef config) {
        config.withClientSaslSupport();
    }
}
