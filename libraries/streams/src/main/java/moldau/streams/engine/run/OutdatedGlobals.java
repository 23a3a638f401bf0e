package moldau.streams.engine.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.os.DurableFile;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.streams.engine.clients.PolledRecords;
import moldau.streams.engine.clients.TaskConsumer;
import moldau.streams.engine.store.RawKeys;
import moldau.streams.errors.ProcessorStateException;
import moldau.streams.processor.StateStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the global stores that may have missed tombstones while they were open, and repairs tables by a
/// [GlobalTableSweep]. Until all are repaired, the empty file `global/moldau-outdated` has the next start rebuild them.
/// A store that cannot be repaired fails the instance.
final class OutdatedGlobals implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutdatedGlobals.class);

    private final Application application;
    private final Map<TopicPartition, String> inputs;
    private final Set<String> tables;
    private final TombstoneWatch watch;
    private final Path mark;
    private final TreeSet<String> toSweep = new TreeSet<>();
    private GlobalTableSweep sweep;

    /// @param inputs a live view of the store that each partition fills
    /// @param tables a live view of the stores whose keys are those of their topics
    OutdatedGlobals(Application application, Map<TopicPartition, String> inputs, Set<String> tables) {
        this.application = application;
        this.inputs = inputs;
        this.tables = tables;
        this.watch = new TombstoneWatch(application);
        this.mark = application.directory().global().resolve("moldau-outdated");
    }

    boolean areMarked() {
        return Files.exists(mark);
    }

    void mark(boolean isOutdated) {
        try {
            if (!isOutdated) Files.deleteIfExists(mark);
            else if (Files.isDirectory(mark.getParent())) DurableFile.ORDINARY.replace(mark, "");
        } catch (IOException failure) {
            throw new ProcessorStateException(mark + " cannot be written: " + failure, failure);
        }
    }

    void watch(TopicPartition input, ReaderAge age) {
        watch.watch(input, age);
    }

    /// Takes the outcome of a poll, before the stores are committed.
    void read(TaskConsumer reader, List<PolledRecords> came, StoreAge age) {
        Map<TopicPartition, Integer> counts = new HashMap<>();
        for (PolledRecords each : came) counts.put(each.partition(), each.records().size());
        long nowMs = application.world().clock().wallMs();
        long currentMs = nowMs;
        for (TopicPartition each : inputs.keySet()) {
            if (reader.next(each) instanceof OffsetAndMetadata next) {
                watch.read(each, next.offset(), counts.getOrDefault(each, 0));
            }
            currentMs = Math.min(currentMs, watch.currentMs(each));
        }
        age.follows(currentMs, nowMs);
        try {
            for (TopicPartition each : watch.takeOutdated()) found(inputs.get(each));
        } catch (Refused | Unreachable failure) {
            LOG.debug("The age of the global stores is checked again after the next poll", failure);
        }
    }

    private void found(String store) {
        // The sweep may have met a key whose tombstone has gone since.
        if (sweep != null && sweep.store.equals(store)) close();
        if (!toSweep.add(store)) return;
        mark(true);
        LOG.warn("The global store {} was behind for longer than delete.retention.ms of its topic, and may have keys"
                + " that were deleted meanwhile", store);
    }

    boolean isSweeping() {
        return !toSweep.isEmpty();
    }

    /// Advances the repair by one poll.
    ///
    /// @param commit writes the stores' changes
    void sweep(TaskConsumer reader, Map<String, StateStore> stores, Runnable commit) {
        String store = sweep == null ? toSweep.first() : sweep.store;
        if (!tables.contains(store) || !RawKeys.areKnownOf(stores.get(store))) {
            throw beyondRepair(store, "it is not a plain table");
        }
        if (sweep == null) {
            Set<TopicPartition> its = new TreeSet<>(inputs.keySet());
            its.removeIf(each -> !inputs.get(each).equals(store));
            sweep = new GlobalTableSweep(
                    store, its, application.clients().globalConsumer(application.clientId() + "-sweep"));
        }
        switch (sweep.step(reader)) {
            case READING -> { }
            case TOO_MANY_KEYS -> throw beyondRepair(store, "its topic has too many records for this heap");
            case COMPLETE -> {
                long deleted = RawKeys.deleteIf(stores.get(store), sweep::lacks);
                commit.run();
                LOG.info("The global store {} matches its topic again, after {} keys were deleted", store, deleted);
                end(store);
            }
        }
    }

    private static ProcessorStateException beyondRepair(String store, String why) {
        return new ProcessorStateException("The global store " + store + " may have keys that were deleted, and cannot"
                + " be repaired, because " + why + ". Start the instance again, which rebuilds it. If that fails too,"
                + " raise delete.retention.ms of its topic above the time that a restore takes.");
    }

    private void end(String store) {
        close();
        toSweep.remove(store);
        mark(!toSweep.isEmpty());
    }

    @Override
    public void close() {
        if (sweep != null) sweep.close();
        sweep = null;
    }
}
