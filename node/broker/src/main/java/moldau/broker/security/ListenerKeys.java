package moldau.broker.security;

import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import moldau.base.Endpoint;
import moldau.base.fault.DiskFault;
import moldau.base.settings.Settings;
import moldau.base.tls.TlsEngines;
import moldau.base.tls.TlsIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One listener's TLS keys, which are reloaded at runtime. Open connections stay, and new ones get the new certificate.
/// If the new keys are unusable, that is logged and the previous ones stay in use.
final class ListenerKeys implements TlsEngines {
    private static final Logger LOG = LoggerFactory.getLogger(ListenerKeys.class);

    private static final int WARN_DAYS = 30;
    private static final long DAY_SECONDS = 86_400;

    private final String listener;
    private final Function<String, byte[]> files;
    private volatile TlsIdentity identity;
    private volatile Settings inUse;
    private volatile boolean mustRequireCertificates;
    /// The settings and file contents from which the current keys were loaded.
    private SortedMap<String, String> texts;
    private Map<String, byte[]> bytes;
    /// The last error that was logged, so that it is not repeated.
    private String lastLoggedError = "";
    private long lastWarnedDays = Long.MAX_VALUE;

    /// Loads the keys, which blocks.
    ///
    /// @param files gives the bytes of a file
    /// @throws IllegalArgumentException if the keys cannot be used
    ListenerKeys(String listener, Settings settings, Function<String, byte[]> files,
            TlsIdentity.ClientCertificate asked) {
        this.listener = listener;
        this.files = files;
        read(settings, noting -> TlsIdentity.read(settings, noting, asked));
    }

    /// @param reader is given the files, so that those which it reads are known
    private void read(Settings settings, Function<Function<String, byte[]>, TlsIdentity> reader) {
        var seen = new HashMap<String, byte[]>();
        TlsIdentity next = reader.apply(file -> seen.computeIfAbsent(file, files));
        inUse = settings;
        identity = next;
        texts = texts(settings);
        bytes = seen;
    }

    /// Logs once a day that the certificate expires soon, or has expired. It must not be called concurrently.
    void warn(long wallMs) {
        long seconds = secondsLeft(wallMs);
        long days = Math.floorDiv(seconds, DAY_SECONDS);
        if (days >= WARN_DAYS || days == lastWarnedDays) return;
        lastWarnedDays = days;
        if (seconds < 0) {
            LOG.error("The TLS certificate of listener {} has expired. Clients cannot connect until you replace the"
                    + " keystore; no restart is needed.", listener);
        } else {
            LOG.warn("The TLS certificate of listener {} expires in {} days. Replace the keystore; no restart is"
                    + " needed.",
                    listener, days);
        }
    }

    /// Returns the seconds until the certificate expires: negative afterwards, and `Long.MAX_VALUE` without a
    /// certificate.
    long secondsLeft(long wallMs) {
        return identity.ends().map(it -> it.getEpochSecond() - wallMs / 1_000).orElse(Long.MAX_VALUE);
    }

    private static SortedMap<String, String> texts(Settings settings) {
        var texts = new TreeMap<>(settings.given());
        texts.keySet().removeIf(key -> !key.startsWith("ssl."));
        return texts;
    }

    /// Reloads the keys if the settings or the files have changed. It blocks, and must not be called concurrently.
    void look(Settings settings, long wallMs) {
        try {
            if (texts(settings).equals(texts) && areFilesSame()) return;
            read(settings, noting -> identity.renewed(settings, noting, Instant.ofEpochMilli(wallMs)));
            lastLoggedError = "";
            LOG.info("Listener {} has reloaded its TLS keys and certificates", listener);
        } catch (IllegalArgumentException | DiskFault e) {
            if (lastLoggedError.equals(e.getMessage())) return;
            lastLoggedError = e.getMessage();
            LOG.error("The new TLS keys of listener {} are not usable, so the previous keys stay in use: {}",
                    listener, e.getMessage());
        }
    }

    private boolean areFilesSame() {
        for (Map.Entry<String, byte[]> each : bytes.entrySet()) {
            if (!Arrays.equals(each.getValue(), files.apply(each.getKey()))) return false;
        }
        return true;
    }

    /// The settings of the last keys that were usable. On any thread.
    Settings inUse() {
        return inUse;
    }

    Optional<String> subject() {
        return identity.subject();
    }

    boolean areThere() {
        return identity.hasKey();
    }

    /// Requires certificates of new clients, whatever the listener was opened with. Returns whether that is a change.
    boolean overrideClientAuth(boolean requires) {
        boolean isChange = requires != mustRequireCertificates;
        mustRequireCertificates = requires;
        return isChange;
    }

    @Override
    public SSLEngine accepting(Endpoint peer) {
        SSLEngine engine = identity.accepting(peer);
        if (mustRequireCertificates) engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine connecting(Endpoint to) {
        return identity.connecting(to);
    }
}
