package moldau.server.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.backup.BackupFailure;
import moldau.backup.BackupStore;
import moldau.base.LogDir;
import moldau.base.World;
import moldau.base.objectstore.FolderStore;
import moldau.base.objectstore.KeyRing;
import moldau.base.objectstore.ObjectStore;
import moldau.base.os.PrivateFiles;
import moldau.base.settings.Settings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.config.TierStoreSettings;
import moldau.broker.tier.TierStores;

/// Opens the directory or bucket that an operator names for backups. A bucket and the key pairs have the settings
/// of remote storage.
public final class BackupLocation {
    private static final String S3 = "s3://";

    private BackupLocation() {}

    /// @param location a directory, or `s3://bucket/prefix`
    /// @param settings of a bucket and of encryption, under the keys that remote storage has after `rsm.config.`
    /// @param environment gives the region and the endpoint where `settings` does not
    /// @param creates whether a missing directory is created. Its parent must exist, because it may be a mount.
    public static BackupStore open(
            World world, String location, Map<String, String> settings, Map<String, String> environment,
            boolean creates) {
        String bare = location.replaceAll("(?<=[^/:])/+$", "");
        KeyRing keys = keys(world, parse(settings));
        if (!isBucket(bare)) {
            if (bare.isBlank() || bare.contains("://") || bare.contains("\0")) {
                throw BackupFailure.refused("'" + location + "' is neither a directory nor s3://bucket/prefix");
            }
            return new BackupStore(new FolderStore(world.disk(new LogDir(directory(bare, creates)))), "", bare, keys);
        }
        String[] parts = bare.substring(S3.length()).split("/", 2);
        return new BackupStore(bucket(world, parts[0], settings, environment), parts.length == 1 ? "" : parts[1] + "/",
                bare, keys);
    }

    /// Opens a bucket by the parameters of [#open].
    public static ObjectStore bucket(
            World world, String name, Map<String, String> settings, Map<String, String> environment) {
        try {
            return TierStores.bucket(world, ofBucket(name, settings, environment));
        } catch (SettingsRefused e) {
            throw refusal(e);
        }
    }

    /// What [#bucket] would open.
    public static ObjectStore.Bucket describeBucket(
            World world, String name, Map<String, String> settings, Map<String, String> environment) {
        return TierStores.describeBucket(world, ofBucket(name, settings, environment));
    }

    private static Settings ofBucket(String name, Map<String, String> settings, Map<String, String> environment) {
        var all = new HashMap<>(settings);
        all.put(TierStoreSettings.BUCKET.key(), name);
        all.putIfAbsent(TierStoreSettings.REGION.key(), Stream.of("AWS_REGION", "AWS_DEFAULT_REGION")
                .map(environment::get).filter(it -> it != null && !it.isBlank()).findFirst().orElse("us-east-1"));
        all.computeIfAbsent(TierStoreSettings.ENDPOINT.key(), _ -> environment.get("AWS_ENDPOINT_URL"));
        Settings store = parse(all);
        if (store.isGiven(TierStoreSettings.KEY_ID) != store.isGiven(TierStoreSettings.KEY_SECRET)) {
            throw BackupFailure.refused(TierStoreSettings.KEY_ID.key() + " and " + TierStoreSettings.KEY_SECRET.key()
                    + " must be set together");
        }
        return store;
    }

    static boolean isBucket(String location) {
        return location.startsWith(S3);
    }

    private static Settings parse(Map<String, String> texts) {
        for (String key : texts.keySet()) {
            // Reject settings that have no effect here, or the operator might wrongly believe that backups are
            // compressed or encrypted.
            boolean isKnown = key.matches("(storage|encryption)\\..*") && TierStoreSettings.STORE.has(key)
                    || key.startsWith(TierStoreSettings.KEY_PAIRS.key() + ".") && key.endsWith(".key.file");
            if (!isKnown) throw BackupFailure.refused("a backup's location has no setting '" + key + "'");
            if (key.startsWith("encryption.") && !texts.containsKey(TierStoreSettings.ENCRYPTS.key())) {
                throw BackupFailure.refused(key + " needs " + TierStoreSettings.ENCRYPTS.key()
                        + ": true to encrypt new backups, or false to only read encrypted ones");
            }
        }
        return switch (Settings.parse(TierStoreSettings.STORE, texts)) {
            case Settings.Parsed.Good(Settings store) -> store;
            case Settings.Parsed.Bad bad -> throw BackupFailure.refused(String.join(" ", bad.complaints()));
        };
    }

    private static KeyRing keys(World world, Settings store) {
        List<String> missing = TierStoreSettings.missingKeys(store);
        if (!missing.isEmpty()) throw BackupFailure.refused(String.join(" ", missing));
        try {
            return TierStores.keys(world, store);
        } catch (SettingsRefused e) {
            throw refusal(e);
        }
    }

    private static BackupFailure refusal(SettingsRefused e) {
        return BackupFailure.refused(e.getMessage().replace("rsm.config.", "").replace("remote storage ", ""));
    }

    private static String directory(String location, boolean creates) {
        Path path = Path.of(location).toAbsolutePath().normalize();
        if (Files.isDirectory(path)) return path.toString();
        if (!creates) throw BackupFailure.notFound("there is no directory " + location);
        try {
            PrivateFiles.createDirectory(path);
            return path.toString();
        } catch (IOException e) {
            throw BackupFailure.refused("cannot create the directory " + location + (Files.exists(path)
                    ? ": a file has that name" : ": its parent must exist and be writable"));
        }
    }
}
