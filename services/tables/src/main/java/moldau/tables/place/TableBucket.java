package moldau.tables.place;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import moldau.base.objectstore.ObjectStore;

/// The storage of a table in Amazon S3 Tables. It refuses to list and to delete objects, and removes the files that no
/// snapshot names by itself. So a sweep finds nothing here, and only expires snapshots.
record TableBucket(ObjectStore store) implements ObjectStore {
    /// Returns the folder with such a store if it lies in S3 Tables, and as it is otherwise.
    static TableFolder ifManaged(TableFolder folder) {
        // Amazon reserves this ending of a bucket's name.
        boolean isManaged = TableFolder.plain(folder.location()).matches("(?s)s3://[^/]+--table-s3(/.*)?");
        return isManaged ? new TableFolder(new TableBucket(folder.store()), folder.prefix(), folder.location())
                : folder;
    }

    @Override
    public Upload upload(String key) {
        return store.upload(key);
    }

    @Override
    public boolean create(String key, String writer, ByteBuffer bytes) {
        return store.create(key, writer, bytes);
    }

    @Override
    public ByteBuffer read(String key, long position, int bytes) {
        return store.read(key, position, bytes);
    }

    @Override
    public void delete(String key) {}

    @Override
    public List<String> list(String folder) {
        return List.of();
    }

    @Override
    public List<String> folders(String folder) {
        return List.of();
    }

    @Override
    public Map<Operation, String> retrying() {
        return store.retrying();
    }
}
