package moldau.streams.engine.dsl;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import moldau.streams.kstream.KeyValueMapper;
import moldau.streams.kstream.Printed;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;

/// Implements `KStream.print`, which writes one line for each record. All tasks share one writer.
final class Printing<K, V> implements ProcessorSupplier<K, V, Void, Void> {
    private final String label;
    private final KeyValueMapper<? super K, ? super V, String> mapper;
    private final PrintWriter writer;

    /// @param stream name of the stream, if there is no other label
    Printing(Printed<K, V> printed, String stream) {
        this.label = printed.label() != null ? printed.label() : stream;
        this.mapper = printed.mapper();
        this.writer = new PrintWriter(printed.output(), false, StandardCharsets.UTF_8);
    }

    @Override
    public Processor<K, V, Void, Void> get() {
        return this::print;
    }

    private void print(Record<K, V> record) {
        synchronized (writer) {
            writer.println("[" + label + "]: " + mapper.apply(record.key(), record.value()));
            writer.flush();
        }
    }
}
