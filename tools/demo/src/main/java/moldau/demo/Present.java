package moldau.demo;

import java.time.Duration;
import java.util.ArrayList;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;

/// Remembers the last thing that every visitor did, until they have been quiet for a while.
final class Present implements Processor<String, PageView, Void, Void> {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(5);

    private final Duration patience;
    private KeyValueStore<String, PageView> present;
    private KeyValueStore<String, Long> seen;

    Present(Duration patience) {
        this.patience = patience;
    }

    @Override
    public void init(ProcessorContext<Void, Void> context) {
        present = context.getStateStore("present");
        seen = context.getStateStore("seen");
        context.schedule(LOOK_EVERY, PunctuationType.WALL_CLOCK_TIME, this::forget);
    }

    @Override
    public void process(Record<String, PageView> view) {
        present.put(view.key(), view.value());
        seen.put(view.key(), view.timestamp());
    }

    private void forget(long now) {
        var gone = new ArrayList<String>();
        try (var all = seen.all()) {
            while (all.hasNext()) {
                var each = all.next();
                if (each.value < now - patience.toMillis()) gone.add(each.key);
            }
        }
        for (String each : gone) {
            present.delete(each);
            seen.delete(each);
        }
    }
}
