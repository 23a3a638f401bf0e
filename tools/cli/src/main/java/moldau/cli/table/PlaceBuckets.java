package moldau.cli.table;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.World;
import moldau.base.objectstore.AccessKey;
import moldau.base.objectstore.ObjectStore;
import moldau.server.backup.BackupLocation;

/// The open buckets of a place. Tables share a bucket's client, also if each has its own keys.
final class PlaceBuckets implements AutoCloseable {
    /// @param lender null for the user's own credentials
    private record Use(String bucket, Map<String, String> settings, AccessKey.Lender lender) {}

    private final World world;
    private final StoreConfig config;
    private final Map<String, String> environment;
    private final Map<Use, ObjectStore> stores = new ConcurrentHashMap<>();
    /// Null until a request is signed.
    private AccessKey.Own ownKeys;

    PlaceBuckets(World world, StoreConfig config, Map<String, String> environment) {
        this.world = world;
        this.config = config;
        this.environment = environment;
    }

    ObjectStore withOwnKeys(String name) {
        return stores.computeIfAbsent(new Use(name, config.bucket(Map.of()), null),
                use -> BackupLocation.bucket(world, name, use.settings, environment));
    }

    /// @param ofCatalog what the catalog has sent with the keys
    ObjectStore withLentKeys(String name, Map<String, String> ofCatalog, AccessKey.Lender lender) {
        return stores.computeIfAbsent(new Use(name, config.bucket(ofCatalog), lender),
                use -> s3().open(BackupLocation.describeBucket(world, name, use.settings, environment), lender));
    }

    /// The key with which any bucket of the user's would be reached now.
    synchronized AccessKey ownKey() {
        if (ownKeys != null) return ownKeys.current();
        try {
            ownKeys = s3().ownKeys(BackupLocation.describeBucket(world, "any", config.bucket(Map.of()), environment));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot sign requests: " + e.getMessage().replace("rsm.config.", ""));
        }
        return ownKeys.current();
    }

    private AccessKey.Uses s3() {
        return world.optionalPart("s3", AccessKey.Uses.class)
                .orElseThrow(() -> new IllegalArgumentException("the jars of the S3 client are not in lib/s3"));
    }

    /// Says why a call to a bucket is being repeated, if one is. Any thread may call this.
    Optional<String> outage() {
        return stores.values().stream().flatMap(each -> each.retrying().values().stream()).findFirst();
    }

    @Override
    public synchronized void close() {
        stores.values().forEach(ObjectStore::close);
        if (ownKeys != null) ownKeys.close();
    }
}
