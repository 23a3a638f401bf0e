package moldau.streams.kstream;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import moldau.streams.errors.TopologyException;

/// Options for printing records as `[label]: key, value`. The `with` methods change this object and return it.
public final class Printed<K, V> implements NamedOperation<Printed<K, V>> {
    private final OutputStream output;
    private String label;
    private KeyValueMapper<? super K, ? super V, String> mapper =
            (key, value) -> key + ", " + value;
    private String name;

    private Printed(OutputStream output) {
        this.output = output;
    }

    /// Prints to a file, which is emptied first.
    public static <K, V> Printed<K, V> toFile(String filePath) {
        Objects.requireNonNull(filePath, "filePath is null");
        if (filePath.isBlank()) {
            throw new TopologyException("Name the file that records are printed to.");
        }
        try {
            return new Printed<>(Files.newOutputStream(Path.of(filePath)));
        } catch (IOException e) {
            throw new TopologyException("Records cannot be printed to " + filePath + ": "
                    + e.getMessage());
        }
    }

    public static <K, V> Printed<K, V> toSysOut() {
        return new Printed<>(System.out);
    }

    /// Sets the label before each record. The default is the name of the stream's processor.
    public Printed<K, V> withLabel(String label) {
        this.label = Objects.requireNonNull(label, "label is null");
        return this;
    }

    /// Sets the function that formats each record.
    public Printed<K, V> withKeyValueMapper(
            KeyValueMapper<? super K, ? super V, String> mapper) {
        this.mapper = Objects.requireNonNull(mapper, "mapper is null");
        return this;
    }

    @Override
    public Printed<K, V> withName(String processorName) {
        this.name = processorName;
        return this;
    }

    public OutputStream output() {
        return output;
    }

    public String label() {
        return label;
    }

    public KeyValueMapper<? super K, ? super V, String> mapper() {
        return mapper;
    }

    public String name() {
        return name;
    }
}
