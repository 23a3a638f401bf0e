package moldau.streams.kstream;

import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.Record;

/// A processor that calls an action for each record and forwards none.
@Deprecated
public class ForeachProcessor<K, V> implements Processor<K, V, Void, Void> {
    private final ForeachAction<K, V> action;

    public ForeachProcessor(ForeachAction<K, V> action) {
        this.action = action;
    }

    @Override
    public void process(Record<K, V> record) {
        action.apply(record.key(), record.value());
    }
}
