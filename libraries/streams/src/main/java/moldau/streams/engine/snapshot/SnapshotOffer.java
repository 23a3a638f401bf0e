package moldau.streams.engine.snapshot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Lists the contents of a task's snapshot: its persistent stores that have a changelog. The list is empty if the
/// serving instance does not have the task open.
public record SnapshotOffer(List<Store> stores) {
    static final SnapshotOffer NOTHING = new SnapshotOffer(List.of());

    /// @param directory relative to the task's directory, with `/` as the separator
    /// @param topicId the id of the changelog that the store was built from, to detect a recreated topic
    /// @param offset the last changelog offset that the files contain
    /// @param leaderEpoch one in which the changelog had that offset; -1 if it is not known
    public record Store(
            String name, String directory, String topicId, long offset, int leaderEpoch, List<File> files) {}

    /// @param path relative to the store's directory
    public record File(String path, long bytes) {}

    public long bytes() {
        return files().stream().mapToLong(File::bytes).sum();
    }

    /// Returns the files of all stores, with paths relative to the task's directory.
    List<File> files() {
        return stores.stream().flatMap(store -> store.files.stream()
                .map(each -> new File(store.directory + "/" + each.path, each.bytes))).toList();
    }

    byte[] write() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(stores.size());
        for (Store store : stores) {
            out.writeUTF(store.name);
            out.writeUTF(store.directory);
            out.writeUTF(store.topicId);
            out.writeLong(store.offset);
            out.writeInt(store.files.size());
            for (File each : store.files) {
                out.writeUTF(each.path);
                out.writeLong(each.bytes);
            }
        }
        for (Store store : stores) out.writeInt(store.leaderEpoch);
        return bytes.toByteArray();
    }

    /// @throws IOException if the offer is malformed, or names a path outside its store's directory
    static SnapshotOffer read(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        List<Store> stores = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            Store store =
                    new Store(in.readUTF(), below(in.readUTF()), in.readUTF(), in.readLong(), -1, new ArrayList<>());
            if (!store.directory.equals(store.name) && !store.directory.equals("rocksdb/" + store.name)) {
                throw new IOException("store " + store.name + " does not belong to " + store.directory);
            }
            for (int more = in.readInt(); more > 0; more--) {
                File file = new File(below(in.readUTF()), in.readLong());
                if (file.bytes < 0) throw new IOException(file.path + " has " + file.bytes + " bytes");
                store.files.add(file);
            }
            stores.add(store);
        }
        for (int i = 0; i < stores.size(); i++) {
            Store store = stores.get(i);
            stores.set(i,
                    new Store(store.name, store.directory, store.topicId, store.offset, in.readInt(), store.files));
        }
        return new SnapshotOffer(stores);
    }

    private static String below(String path) throws IOException {
        for (String name : path.split("/", -1)) {
            if (!name.matches("[\\w.-]+") || name.matches("\\.\\.?")) {
                throw new IOException(path + " is not a file of a store");
            }
        }
        return path;
    }
}
