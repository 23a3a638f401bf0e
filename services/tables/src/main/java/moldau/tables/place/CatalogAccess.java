package moldau.tables.place;

import java.util.Map;
import moldau.base.objectstore.AccessKey;

/// What a catalog's place needs from its command: the user's settings and credentials, and the object stores.
public interface CatalogAccess {
    /// The settings as they are now. They are asked for again when the catalog refuses a login.
    CatalogSettings settings();

    /// The current key of the user's buckets.
    AccessKey ownKey();

    /// Opens the folder at a location that the catalog has given, with the user's own credentials.
    ///
    /// @throws IllegalArgumentException if it is neither a directory nor in S3
    TableFolder open(String location);

    /// Opens a folder in S3 with keys that the catalog hands out.
    ///
    /// @param config what the catalog says about the bucket, by Iceberg's names
    TableFolder open(String location, Map<String, String> config, AccessKey.Lender keys);

    /// As [TablePlace#isWaiting].
    boolean isWaiting();
}
