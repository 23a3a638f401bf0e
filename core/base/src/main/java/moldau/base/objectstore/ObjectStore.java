package moldau.base.objectstore;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Secret;

/// The storage of tiered segments and backups: objects by key, each written once and whole. Every method blocks, may be
/// called on any thread, and throws [StoreFault] if the operation failed or its outcome is unknown.
public interface ObjectStore extends AutoCloseable {
    /// Starts an upload. The object is invisible until the upload is finished.
    Upload upload(String key);

    /// As [#upload(String)], for an object that others may be writing at the same time. One of them wins whole.
    ///
    /// @param writer letters, digits and hyphens that no other writer uses. An upload that was cut off is
    ///     [unfinished][#listUnfinished] under the key, a dot and this name.
    default Upload upload(String key, String writer) {
        return upload(key);
    }

    /// Reads a range of an object.
    ///
    /// @return an array-backed buffer at position 0, which is shorter than `bytes` only if the object ends earlier
    ByteBuffer read(String key, long position, int bytes);

    /// Deletes the object if it exists.
    void delete(String key);

    /// The keys of the objects directly in `folder`, which ends with a slash.
    List<String> list(String folder);

    /// The full paths of the folders directly in `folder`, each with a trailing slash.
    ///
    /// @param folder empty for the root
    List<String> folders(String folder);

    /// The size of each object in `folder` and in all folders below it, by its key. A store that knows the sizes
    /// overrides this, which reads the objects.
    default Map<String, Long> sizesBelow(String folder) {
        var sizes = new HashMap<String, Long>();
        for (String key : list(folder)) sizes.put(key, (long) read(key, 0, Integer.MAX_VALUE).remaining());
        for (String each : folders(folder)) sizes.putAll(sizesBelow(each));
        return sizes;
    }

    /// Lists the unfinished uploads in `folder` that [#delete] can remove. A bucket returns none, because its lifecycle
    /// rule for incomplete uploads removes what a killed process leaves.
    default List<String> listUnfinished(String folder) {
        return List.of();
    }

    @Override
    default void close() {}

    /// An upload in progress.
    interface Upload extends AutoCloseable {
        /// Takes all that remains of `bytes`.
        void write(ByteBuffer bytes);

        /// Makes the object durable, replacing any earlier object with the same key.
        void finish();

        /// Aborts the upload unless it is finished. Never throws.
        @Override
        void close();
    }

    /// The factory for S3-compatible stores, whose client is in a separate module.
    interface Buckets {
        /// Creates the store without sending any request.
        ///
        /// @throws IllegalArgumentException if there are no credentials, or the endpoint is invalid
        ObjectStore open(Bucket bucket);
    }

    /// @param endpoint null for Amazon's
    /// @param keyId null: this, `secret` and `token` come from another source
    /// @param token null for none
    /// @param credentialsFile the path of a file with credentials, or null
    /// @param credentialsProvider the class name of one of the AWS SDK's providers, or null to go by the environment
    /// @param storageClass null for the bucket's own
    /// @param partBytes of an upload in parts
    /// @param callMs how long a call may take with all its attempts
    /// @param attemptMs how long one attempt may take
    record Bucket(
            String name, String region, String endpoint, boolean isPathStyle, String keyId, Secret secret,
            Secret token, String credentialsFile, String credentialsProvider, String storageClass, int partBytes,
            long callMs, long attemptMs) {
        /// A bucket whose credentials are the given keys, or come from the environment.
        public Bucket(String name, String region, String endpoint, boolean isPathStyle, String keyId, Secret secret,
                Secret token, String storageClass, int partBytes, long callMs, long attemptMs) {
            this(name, region, endpoint, isPathStyle, keyId, secret, token, null, null, storageClass, partBytes, callMs,
                    attemptMs);
        }
    }
}
