package moldau.cli.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.failure.Failure;
import moldau.broker.config.TierStoreSettings;
import moldau.tables.place.CatalogSettings;
import moldau.tables.place.CatalogSettings.OwnCredentials;
import org.apache.iceberg.util.EnvironmentUtil;

/// The file of `--store-config`, and how it ranks against the environment and against what a catalog says.
final class StoreConfig {
    private static final String OF_CATALOG = "catalog.";
    private static final String REGION = TierStoreSettings.REGION.key();
    private static final String ENDPOINT = TierStoreSettings.ENDPOINT.key();
    /// Our settings for a bucket's address, by Iceberg's names.
    private static final Map<String, String> ADDRESS = Map.of("client.region", REGION, "s3.endpoint", ENDPOINT,
            "s3.path-style-access", TierStoreSettings.PATH_STYLE.key());
    private static final Map<String, String> KEY = Map.of("s3.access-key-id", TierStoreSettings.KEY_ID.key(),
            "s3.secret-access-key", TierStoreSettings.KEY_SECRET.key(),
            "s3.session-token", TierStoreSettings.SESSION_TOKEN.key());
    private static final List<String> SOURCE_SETTINGS = List.of(TierStoreSettings.KEY_ID.key(),
            TierStoreSettings.CREDENTIALS_FILE.key(), TierStoreSettings.CREDENTIALS_PROVIDER.key());
    private static final List<String> SOURCE_VARIABLES = List.of("AWS_ACCESS_KEY_ID", "AWS_WEB_IDENTITY_TOKEN_FILE",
            "AWS_SHARED_CREDENTIALS_FILE", "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
            "AWS_CONTAINER_CREDENTIALS_FULL_URI");

    private final Map<String, String> storage = new HashMap<>();
    private final Map<String, String> environment;
    /// Null for a directory or a bucket.
    private final CatalogSettings catalog;

    /// @param url of the catalog; null for a directory or a bucket
    StoreConfig(Map<String, String> file, Map<String, String> environment, String url) {
        this.environment = environment;
        var ofCatalog = new HashMap<String, String>();
        file.forEach((key, value) -> {
            if (url != null && key.startsWith(OF_CATALOG)) ofCatalog.put(key.substring(OF_CATALOG.length()), value);
            else if (key.startsWith("storage.") && TierStoreSettings.STORE.has(key)) storage.put(key, value);
            else throw unknown(key);
        });
        var resolved = new HashMap<>(EnvironmentUtil.resolveAll(ofCatalog));
        fill(storage, ADDRESS, resolved);
        if (ownCredentials() != OwnCredentials.IN_SETTINGS) fill(storage, KEY, resolved);
        // Iceberg's client would mix these into what the catalog hands out.
        resolved.keySet().removeAll(KEY.keySet());
        this.catalog = url == null ? null : new CatalogSettings(url, resolved, ownCredentials(), region());
    }

    /// Adds to `ours` what it lacks and `icebergs` has.
    private static void fill(Map<String, String> ours, Map<String, String> names, Map<String, String> icebergs) {
        names.forEach((theirName, ourName) -> {
            if (icebergs.get(theirName) instanceof String value && !value.isBlank()) ours.putIfAbsent(ourName, value);
        });
    }

    private OwnCredentials ownCredentials() {
        if (SOURCE_SETTINGS.stream().anyMatch(storage::containsKey)) return OwnCredentials.IN_SETTINGS;
        return SOURCE_VARIABLES.stream().anyMatch(each -> variable(each) != null) ? OwnCredentials.IN_VARIABLES
                : OwnCredentials.NOWHERE;
    }

    private String region() {
        return Stream.of(storage.get(REGION), variable("AWS_REGION"), variable("AWS_DEFAULT_REGION"))
                .filter(Objects::nonNull).findFirst().orElse(null);
    }

    private String variable(String name) {
        return environment.get(name) instanceof String value && !value.isBlank() ? value : null;
    }

    CatalogSettings catalog() {
        return catalog;
    }

    /// The `storage.*` settings of a bucket. A catalog's region comes before `AWS_REGION`, which platforms set to
    /// the region of the machine.
    ///
    /// @param ofCatalog what a catalog has sent with the keys for the bucket, by Iceberg's names
    Map<String, String> bucket(Map<String, String> ofCatalog) {
        var all = new HashMap<>(storage);
        all.computeIfAbsent(ENDPOINT, _ -> variable("AWS_ENDPOINT_URL"));
        fill(all, ADDRESS, ofCatalog);
        if (catalog != null) all.computeIfAbsent(REGION, _ -> catalog.awsRegion());
        return all;
    }

    /// A secret that has slipped onto a line of its own is read as a name, and must not be printed.
    private static Failure unknown(String key) {
        return Failure.usage(key.startsWith("storage.") || key.startsWith(OF_CATALOG)
                ? "this place has no setting '" + Printable.escape(key) + "'"
                : "each setting in the file of " + TableCommand.STORE_CONFIG + " must begin with 'storage.' or '"
                        + OF_CATALOG + "', and one does not");
    }
}
