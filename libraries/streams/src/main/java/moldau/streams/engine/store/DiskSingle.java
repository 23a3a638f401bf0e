package moldau.streams.engine.store;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// The files of a store that has one database, in `<task>/rocksdb/<store>`.
final class DiskSingle implements DiskDatabases {
    private final String name;
    private final Predicate<DiskDatabase> fits;
    private final StorePosition progress = new StorePosition();
    private File directory;
    /// Null until it has been opened.
    private DiskDatabase base;
    private volatile boolean isOpen;

    /// @param fits tests whether an existing database has the layout that the store expects
    DiskSingle(String name, Predicate<DiskDatabase> fits) {
        this.name = name;
        this.fits = fits;
    }

    @Override
    public void open(StateStoreContext context, DiskValues values) {
        directory = new File(new File(context.stateDir(), "rocksdb"), name);
        DiskMeters meters = new DiskMeters(context, name, () -> isOpen ? List.of(base) : List.of());
        StoreRecovery recovery = StoreRecovery.of(context);
        DiskErrors errors = new DiskErrors(name, directory, recovery);
        Supplier<DiskDatabase> opening =
                () -> new DiskDatabase(errors, directory, values, context.appConfigs(), meters);
        DiskDatabase opened = DiskRules.openChecked(directory, recovery, errors, opening);
        try {
            if (DiskRules.mustBeWiped(context, opened)
                    || !fits.test(opened) && DiskRules.isRebuiltForNewLayout(name, directory, recovery)) {
                opened.destroy();
                opened = opening.get();
            }
            progress.merge(opened.position());
            progress.committed(progress.position());
            DiskRules.begin(context, opened, Map.of());
        } catch (RuntimeException failure) {
            throw DiskRules.abandoned(opened, failure);
        }
        base = opened;
        isOpen = true;
        if (context instanceof StoreContext own) own.keeps(this);
    }

    DiskDatabase base() {
        return base;
    }

    @Override
    public StorePosition progress() {
        return progress;
    }

    @Override
    public Path directory() {
        return directory.toPath();
    }

    @Override
    public long uncommittedBytes() {
        return base.uncommittedBytes();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        synchronized (progress) {
            Position position = progress.position();
            base.commit(changelogOffsets, position);
            progress.committed(position);
        }
    }

    @Override
    public void restored(Map<TopicPartition, Long> changelogOffsets) {
        if (!base.isLoading()) commit(changelogOffsets);
    }

    @Override
    public void discard() {
        base.discard();
    }

    @Override
    public boolean hasOnlyCommitted() {
        return base.hasOnlyCommitted();
    }

    @Override
    public void hurry() {
        base.hurry();
    }

    @Override
    public void verify() {
        base.verify();
    }

    @Override
    public void snapshot(Path to) {
        base.snapshot(to);
    }

    @Override
    public void flush() {
        base.flush();
    }

    @Override
    public Long committedOffset(TopicPartition changelog) {
        return base.committedOffset(changelog);
    }

    @Override
    public void close() {
        isOpen = false;
        if (base != null) base.close();
    }

    @Override
    public void abandon() {
        isOpen = false;
        if (base != null) base.abandon();
    }
}
