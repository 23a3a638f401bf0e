package moldau.tables.round;

import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;

/// The files that one commit adds to a table, and those that it takes away.
public record FileChange(List<DataFile> addedData, List<DeleteFile> addedDeletes, List<DataFile> removedData,
        List<DeleteFile> removedDeletes) {
    public FileChange() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    public FileChange addAll(List<DataFile> files) {
        addedData.addAll(files);
        return this;
    }

    /// @param rows how many the files must have
    public void addAll(List<DataFile> files, long rows) {
        long found = rows(files);
        if (found != rows) throw new IllegalStateException("writing " + rows + " rows again gave " + found);
        addAll(files);
    }

    public void add(DeleteFile file) {
        addedDeletes.add(file);
    }

    public void remove(DeleteFile file) {
        removedDeletes.add(file);
    }

    public void remove(StoredFile file) {
        removedData.add(file.data());
        removedDeletes.addAll(file.deletes());
    }

    public boolean onlyAppends() {
        return addedDeletes.isEmpty() && removedData.isEmpty() && removedDeletes.isEmpty();
    }

    /// By how many the table's rows grow.
    public long rows() {
        return rows(addedData) - rows(removedData) - rows(addedDeletes) + rows(removedDeletes);
    }

    private static long rows(List<? extends ContentFile<?>> files) {
        return files.stream().mapToLong(ContentFile::recordCount).sum();
    }
}
