package moldau.broker.upkeep;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.base.LogDir;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.Work;
import moldau.base.fault.DiskFault;
import moldau.broker.storage.CheckpointNotes;
import moldau.broker.storage.DataDirectories;
import moldau.broker.storage.DataDirectory;
import moldau.broker.storage.LogOpener;
import moldau.log.Logs;
import moldau.log.TopicPartition;

/// The checkpoint files of all directories: what every shard noted last, written together. Any loop
/// may note; the files are written on `Work`, one after the other.
public final class CheckpointWriter implements LogUpkeep.Notes {
    private final Map<LogDir, DataDirectory> byPath = new TreeMap<>();
    private final Map<String, TreeMap<Integer, CheckpointNotes.Note>> noted = new TreeMap<>();
    /// The notes that could not be written. Each is written at its shard's next note, even if nothing has changed.
    private final Set<String> unwritten = new HashSet<>();
    /// The files of start offsets that a bug has kept from being written.
    private final Set<String> failedStarts = new HashSet<>();
    private final Work work;
    private final Loop answerOn;
    private final LogOpener.Failures failures;
    private final DataDirectories dirs;

    public CheckpointWriter(DataDirectories dirs, Work work, Loop answerOn, LogOpener.Failures failures) {
        this.dirs = dirs;
        this.work = work;
        this.answerOn = answerOn;
        this.failures = failures;
        for (DataDirectory each : dirs.found()) byPath.put(each.disk().dir(), each);
    }

    @Override
    public List<LogDir> places() {
        var places = new ArrayList<LogDir>();
        for (LogDir each : byPath.keySet()) if (!dirs.isOffline(each)) places.add(each);
        return places;
    }

    @Override
    public void note(LogDir directory, Logs.Checkpoint kind, int shard, Map<TopicPartition, Long> offsets) {
        DataDirectory of = byPath.get(directory);
        CheckpointNotes.Note note = of.noted().note(offsets);
        work.run(this, () -> write(of, kind, shard, note), answerOn, failure -> {
            if (failure != null) failures.failed(of, failure);
        });
    }

    @Override
    public void whenWritten(Loop loop, Task task, Task failed) {
        var next = new Task[1];
        work.run(this, () -> next[0] = failedStarts.isEmpty() ? task : failed, loop, _ -> next[0].run());
    }

    /// In the lane of this object only.
    private void write(DataDirectory directory, Logs.Checkpoint kind, int shard, CheckpointNotes.Note note) {
        var shards = noted.computeIfAbsent(directory + " " + kind, _ -> new TreeMap<>());
        String noteName = directory + " " + kind + " " + shard;
        boolean isOwed = unwritten.remove(noteName);
        CheckpointNotes.Note earlier = shards.put(shard, note);
        if (earlier != null) directory.noted().release(earlier);
        if (note.equals(earlier) && !isOwed) return;
        var all = new ArrayList<CheckpointNotes.Note>();
        if (!directory.noted().inherits(kind)) all.add(CheckpointNotes.found(directory.stillNoted(kind)));
        all.addAll(shards.values());
        try {
            directory.noted().write(kind, all);
            failedStarts.remove(directory + " " + kind);
        } catch (DiskFault fault) {
            // The note stays, or the next write for another shard would take this shard's logs out of the file.
            unwritten.add(noteName);
            // What is on disk is older and still true; a full disk takes no directory offline.
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
        } catch (RuntimeException | Error bug) {
            unwritten.add(noteName);
            if (kind == Logs.Checkpoint.LOG_START) failedStarts.add(directory + " " + kind);
            throw bug;
        }
    }
}
