package moldau.broker.tier;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.HashMap;
import moldau.base.Disk;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.World;
import moldau.base.fault.DiskFault;
import moldau.base.objectstore.ChunkSeal;
import moldau.base.objectstore.FolderStore;
import moldau.base.objectstore.KeyRing;
import moldau.base.objectstore.ObjectStore;
import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.broker.config.SettingsRefused;
import moldau.broker.config.TierStoreSettings;

/// Opens the object store and reads the key pairs that settings name. Backups and `moldau rekey` use it too. Every
/// method throws [SettingsRefused] if what is named cannot be had.
public final class TierStores {
    private TierStores() {}

    /// @param node the settings of a node that has remote storage
    public static ObjectStore open(World world, Settings node) {
        Settings store = TierStoreSettings.store(node);
        if (TierStoreSettings.place(node) == TierStoreSettings.Place.BUCKET) return bucket(world, store);
        Disk disk = world.disk(new LogDir(store.get(TierStoreSettings.ROOT)));
        // Its entries have the names of topics.
        disk.makePrivate(Path.ROOT);
        return new FolderStore(disk);
    }

    public static ObjectStore bucket(World world, Settings store) {
        ObjectStore.Buckets buckets = world.optionalPart("s3", ObjectStore.Buckets.class).orElseThrow(() ->
                SettingsRefused.because("Remote storage is configured for S3, but the S3 client is not installed. Put"
                        + " its jars in lib/s3."));
        ObjectStore.Bucket bucket = describeBucket(world, store);
        try {
            return buckets.open(bucket);
        } catch (IllegalArgumentException e) {
            throw SettingsRefused.because("The remote storage bucket cannot be used: " + e.getMessage());
        }
    }

    public static ObjectStore.Bucket describeBucket(World world, Settings store) {
        // Few stores beside Amazon's have a host name for each bucket.
        boolean isPathStyle = store.isGiven(TierStoreSettings.PATH_STYLE)
                ? store.get(TierStoreSettings.PATH_STYLE) : store.isGiven(TierStoreSettings.ENDPOINT);
        return new ObjectStore.Bucket(store.get(TierStoreSettings.BUCKET),
                store.get(TierStoreSettings.REGION), store.find(TierStoreSettings.ENDPOINT).orElse(null), isPathStyle,
                store.find(TierStoreSettings.KEY_ID).map(Secret::reveal).orElse(null),
                store.find(TierStoreSettings.KEY_SECRET).orElse(null),
                store.find(TierStoreSettings.SESSION_TOKEN).orElse(null),
                store.find(TierStoreSettings.CREDENTIALS_FILE).orElse(null),
                store.find(TierStoreSettings.CREDENTIALS_PROVIDER).map(String::strip).orElse(null),
                store.find(TierStoreSettings.STORAGE_CLASS).orElse(null), store.get(TierStoreSettings.PART_BYTES),
                store.get(TierStoreSettings.CALL_MS), store.get(TierStoreSettings.ATTEMPT_MS),
                TierStoreSettings.ROUTE.read(store, world::file));
    }

    public static KeyRing keys(World world, Settings store) {
        var pairs = new HashMap<String, KeyPair>();
        for (String pair : store.get(TierStoreSettings.KEY_PAIRS)) {
            try {
                pairs.put(pair, ChunkSeal.keyPair(pem(world, store, pair, "public"),
                        pem(world, store, pair, "private")));
            } catch (GeneralSecurityException | DiskFault | IllegalArgumentException e) {
                throw SettingsRefused.because("The files of the remote storage key pair '" + pair + "' are not the"
                        + " public and private key of one RSA key pair of at least 2048 bits: " + e.getMessage());
            }
        }
        return new KeyRing(store.get(TierStoreSettings.ENCRYPTS) ? store.get(TierStoreSettings.KEY_PAIR) : null, pairs);
    }

    private static String pem(World world, Settings store, String pair, String half) {
        return new String(world.file(store.given().get(TierStoreSettings.keyFile(pair, half))), StandardCharsets.UTF_8);
    }
}
