package moldau.tables.place;

import java.util.List;
import java.util.Map;
import org.apache.iceberg.Schema;

/// A directory, a bucket or a catalog's namespace that holds tables.
public interface TablePlace extends AutoCloseable {
    /// The names of all tables, in order.
    List<String> names();

    /// Returns the current version, or null if there is no such table.
    TableVersion load(String name);

    /// Creates a table without rows, unless another writer was first.
    void create(String name, Schema schema, Map<String, String> properties);

    /// Makes sure that writers can rely on this place, before the first commit.
    ///
    /// @throws IllegalArgumentException if they cannot
    void prepareForWriting();

    /// Whether a call to a bucket has failed, and is being repeated. Any thread may call this.
    boolean isWaiting();

    @Override
    void close();
}
