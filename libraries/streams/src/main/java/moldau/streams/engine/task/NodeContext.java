package moldau.streams.engine.task;

/// What the library's own processors may ask beyond the public contexts. Every context that a task
/// gives to a processor is one.
public interface NodeContext {
    /// Counts a record that is skipped because of its key, value or time.
    void dropped(Drop why);

    /// Says in `init` that the processor keeps results in a store until they are due. See [HeldChanges].
    void defersResults();

    /// The record at work.
    RecordOrigin origin();

    /// Sets what [#origin] says until the current record is done, for results that waited.
    void origin(RecordOrigin origin);

    /// Keeps a number with the committed offsets, where it outlives the instance.
    void noteTime(String key, long value);

    /// What was noted last, also by an instance before; -1 if nothing was.
    long notedTime(String key);

    /// The stream time of the aggregation that fills this store. The inputs of a cogroup share it.
    OperatorTime operatorTime(String store);
}
