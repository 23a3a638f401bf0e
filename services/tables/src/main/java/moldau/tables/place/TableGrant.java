package moldau.tables.place;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.base.objectstore.AccessKey;
import moldau.base.settings.Secret;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.io.StorageCredential;
import org.apache.iceberg.io.SupportsStorageCredentials;

/// What a catalog has sent with a table about the access to its files: `config` and `storage-credentials`.
///
/// Iceberg's client gives these only to a table's `FileIO`, so this class is one. It opens no file, because
/// `TableFiles` reads and writes them.
final class TableGrant implements FileIO, SupportsStorageCredentials {
    private static final long serialVersionUID = 1;
    private static final String KEY_ID = "s3.access-key-id";
    private static final String SECRET = "s3.secret-access-key";
    private static final String TOKEN = "s3.session-token";
    private static final String EXPIRES_AT_MS = "s3.session-token-expires-at-ms";

    private final Map<String, String> config;
    private final long receivedMs = System.currentTimeMillis();
    private List<StorageCredential> credentials = List.of();

    TableGrant(Map<String, String> config) {
        this.config = config;
    }

    /// The key for a file, if the catalog has handed one out.
    Optional<AccessKey> keyFor(String location) {
        Map<String, String> source = sourceFor(location);
        if (!TableFolder.plain(location).startsWith("s3:") || !hasKey(source)) return Optional.empty();
        String token = source.getOrDefault(TOKEN, "");
        return Optional.of(new AccessKey(source.get(KEY_ID), new Secret(source.get(SECRET)),
                token.isEmpty() ? null : new Secret(token)));
    }

    /// Whether the key for a file has had half of its time. The other half allows for slow requests and for clocks
    /// that differ. A catalog need not tell when a key expires.
    boolean isAgedFor(String location, long nowMs) {
        String expiresAtMs = sourceFor(location).getOrDefault(EXPIRES_AT_MS, "");
        return expiresAtMs.matches("\\d{1,18}") && nowMs - receivedMs >= Long.parseLong(expiresAtMs) - nowMs;
    }

    /// The settings for a file, such as the region and the endpoint of its bucket.
    Map<String, String> configFor(String location) {
        var all = new HashMap<>(config);
        all.putAll(sourceFor(location));
        return all;
    }

    /// The specification puts the credential with the longest prefix first, and the table's `config` last.
    private Map<String, String> sourceFor(String location) {
        String file = TableFolder.plain(location) + "/";
        return credentials.stream()
                .filter(each -> hasKey(each.config()) && file.startsWith(each.prefix().replaceFirst("^s3[an]", "s3")))
                .max(Comparator.comparingInt(each -> each.prefix().length())).map(StorageCredential::config)
                .orElse(config);
    }

    private static boolean hasKey(Map<String, String> source) {
        return !source.getOrDefault(KEY_ID, "").isEmpty() && !source.getOrDefault(SECRET, "").isEmpty();
    }

    @Override
    public void setCredentials(List<StorageCredential> all) {
        credentials = List.copyOf(all);
    }

    @Override
    public List<StorageCredential> credentials() {
        return credentials;
    }

    @Override
    public InputFile newInputFile(String location) {
        throw notForFiles(location);
    }

    @Override
    public OutputFile newOutputFile(String location) {
        throw notForFiles(location);
    }

    @Override
    public void deleteFile(String location) {
        throw notForFiles(location);
    }

    private static IllegalStateException notForFiles(String location) {
        return new IllegalStateException("the catalog's client must not touch " + location);
    }
}
