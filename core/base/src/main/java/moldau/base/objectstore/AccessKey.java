package moldau.base.objectstore;

import moldau.base.settings.Secret;

/// Credentials that sign requests to S3 and to other services of AWS.
///
/// @param token of a session; null for a key that does not expire
public record AccessKey(String id, Secret secret, Secret token) {
    /// The keys of this process, which change when its role is renewed or its file is replaced.
    public interface Own extends AutoCloseable {
        /// @throws StoreFault if there is none now
        AccessKey current();

        @Override
        void close();
    }

    /// Has keys that another service hands out, each for some objects and for some time. Any thread may call it.
    /// A location has the form `s3://bucket/key`.
    public interface Lender {
        /// The key for one request.
        ///
        /// @throws StoreFault if there is none now
        AccessKey keyFor(String location);

        /// Reports that the store has refused the key for this location, so that the next one is a new one.
        void hasExpired(String location);
    }

    /// The uses of keys beyond a bucket with its own credentials. They are in the module of the S3 client.
    public interface Uses {
        /// The keys with which this bucket would be opened.
        ///
        /// @throws IllegalArgumentException if there are no credentials
        Own ownKeys(ObjectStore.Bucket bucket);

        /// As [ObjectStore.Buckets#open], with the keys of `lender` in place of the bucket's credentials.
        ObjectStore open(ObjectStore.Bucket bucket, Lender lender);
    }
}
