package moldau.tables.place;

import moldau.base.objectstore.ObjectStore;

/// A folder of a directory or a bucket.
///
/// @param prefix of its keys: empty, or ending with a slash
/// @param location as Iceberg's metadata names it, without a final slash
public record TableFolder(ObjectStore store, String prefix, String location) {
    public TableFolder child(String name) {
        return new TableFolder(store, prefix + name + "/", location + "/" + name);
    }

    /// Returns the key of a file, or null if it lies outside this folder.
    String key(String file) {
        String own = plain(location) + "/";
        String other = plain(file);
        return other.startsWith(own) ? prefix + other.substring(own.length()) : null;
    }

    boolean isAt(String other) {
        return plain(location).equals(plain(other));
    }

    /// Engines spell one location in several ways.
    static String plain(String location) {
        return location.replaceFirst("^file:/+", "/").replaceFirst("^s3[an]:", "s3:").replaceFirst("/+$", "");
    }
}
