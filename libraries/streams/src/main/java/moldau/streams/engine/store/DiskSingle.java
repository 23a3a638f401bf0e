package moldau.streams.engine.store;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import moldau.client.TopicPartition;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.query.Position;

/// The files of a store that has one database, in `<task>/rocksdb/<store>`.
record DiskSingle(DiskBase base, Path directory, StorePosition progress) implements StoreFiles {
    /// @param isOpen whether the store that has the database is
    static DiskBase open(StateStoreContext context, String name, DiskValues values, StorePosition progress,
            BooleanSupplier isOpen) {
        progress.follow(context, name);
        File directory = new File(new File(context.stateDir(), "rocksdb"), name);
        AtomicReference<DiskBase> shown = new AtomicReference<>();
        DiskMeters meters =
                new DiskMeters(context, name, () -> isOpen.getAsBoolean() ? List.of(shown.get()) : List.of());
        StoreRecovery recovery = StoreRecovery.of(context);
        DiskErrors errors = new DiskErrors(name, directory, recovery);
        Supplier<DiskBase> opening = () -> new DiskBase(errors, directory, values, context.appConfigs(), meters);
        DiskBase base = DiskRules.openChecked(directory, recovery, errors, opening);
        try {
            if (DiskRules.mustBeWiped(context, base)) {
                base.destroy();
                base = opening.get();
            }
            shown.set(base);
            progress.merge(base.position());
            progress.committed(progress.position());
            DiskRules.begin(context, base, Map.of());
        } catch (RuntimeException failure) {
            throw DiskRules.abandoned(base, failure);
        }
        if (context instanceof StoreContext own) own.keeps(new DiskSingle(base, directory.toPath(), progress));
        return base;
    }

    @Override
    public long uncommittedBytes() {
        return base.uncommittedBytes();
    }

    @Override
    public void commit(Map<TopicPartition, Long> changelogOffsets) {
        Position position = progress.position();
        base.commit(changelogOffsets, position);
        progress.committed(position);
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
}
