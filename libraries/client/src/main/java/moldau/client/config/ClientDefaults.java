package moldau.client.config;

/// The defaults that are also public constants, such as `ConsumerConfig.DEFAULT_FETCH_MAX_BYTES`. All other defaults
/// are in the tables of settings.
public final class ClientDefaults {
    public static final boolean ALLOW_AUTO_CREATE_TOPICS = true;
    public static final long BOOTSTRAP_RESOLVE_TIMEOUT_MS = 0;
    public static final boolean EXCLUDE_INTERNAL_TOPICS = true;
    public static final int FETCH_MAX_BYTES = 52_428_800;
    public static final int FETCH_MAX_WAIT_MS = 500;
    public static final int FETCH_MIN_BYTES = 1;
    public static final String GROUP_PROTOCOL = "classic";
    public static final String ISOLATION_LEVEL = "read_committed";
    public static final int MAX_PARTITION_FETCH_BYTES = 1_048_576;
    public static final int MAX_POLL_RECORDS = 500;
    public static final long METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS = 300_000;
    public static final String METADATA_RECOVERY_STRATEGY = "rebootstrap";
    public static final long RETRY_BACKOFF_MAX_MS = 1_000;
    public static final long RETRY_BACKOFF_MS = 100;
    public static final String SECURITY_PROTOCOL = "PLAINTEXT";
    public static final String SHARE_ACQUIRE_MODE = "BATCH_OPTIMIZED";
    public static final long SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS = 30_000;
    public static final long SOCKET_CONNECTION_SETUP_TIMEOUT_MS = 10_000;

    private ClientDefaults() {
    }
}
