package moldau.base.objectstore;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.settings.Secret;

/// Where tiered segments lie: objects by key, each written once and whole. Every method blocks, may be called on any
/// thread, and throws [StoreFault] if the store did not do it, or may not have.
public interface ObjectStore extends AutoCloseable {
    /// Nothing of the object is seen before it is finished.
    Upload upload(String key);

    /// As [#upload(String)], for an object that others may be writing at the same time. One of them wins whole.
    ///
    /// @param writer letters, digits and hyphens that no other writer uses. An upload that was cut off is
    ///     [unfinished][#listUnfinished] under the key, a dot and this name.
    default Upload upload(String key, String writer) {
        return upload(key);
    }

    /// @return fewer bytes than asked for only where the object ends; from position 0 of a buffer with an array
    ByteBuffer read(String key, long position, int bytes);

    /// Nothing happens if there is none.
    void delete(String key);

    /// The keys of the objects directly in `folder`, which ends with a slash.
    List<String> list(String folder);

    /// The folders directly in `folder`, each from the top and with a slash at its end.
    ///
    /// @param folder empty for the top
    List<String> folders(String folder);

    /// As [#list], of the uploads that were begun and have not ended, if [#delete] removes them. A bucket has none of
    /// that kind: its lifecycle rule for incomplete uploads removes what a killed process leaves.
    default List<String> listUnfinished(String folder) {
        return List.of();
    }

    @Override
    default void close() {}

    /// An object on its way in.
    interface Upload extends AutoCloseable {
        /// Takes all that remains of `bytes`.
        void write(ByteBuffer bytes);

        /// When this returns the object is durable, and replaces one of its key.
        void finish();

        /// Gives it up, unless it is finished. Never fails.
        @Override
        void close();
    }

    /// Makes the stores of S3's protocol, whose client is a module of its own.
    interface Buckets {
        /// Asks nobody anything yet.
        ///
        /// @throws IllegalArgumentException if there are no credentials, or the endpoint is none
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
