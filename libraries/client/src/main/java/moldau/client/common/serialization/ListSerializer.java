package moldau.client.common.serialization;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import moldau.client.common.config.ConfigException;
import moldau.client.common.header.Headers;

/// Writes a list with the serializer of its elements.
///
/// Elements of a fixed size follow a list of the indexes of null elements. Other elements are each preceded by their
/// size, which is -1 for null.
public class ListSerializer<Inner> implements Serializer<List<Inner>> {
    static final byte CONSTANT_SIZE = 0;
    static final byte VARIABLE_SIZE = 1;

    private Serializer<Inner> inner;

    /// Creates a serializer that takes the elements' serde from `configure`.
    public ListSerializer() {
    }

    public ListSerializer(Serializer<Inner> serializer) {
        if (serializer == null) {
            throw new IllegalArgumentException(
                    "A ListSerializer needs the serializer of its elements");
        }
        this.inner = serializer;
    }

    public Serializer<Inner> getInnerSerializer() {
        return inner;
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        if (inner != null) {
            throw new ConfigException("This ListSerializer is already initialized. Only one from the no-argument"
                    + " constructor can be configured");
        }
        Serde<Inner> serde = new ListSettings(configs, isKey).inner();
        inner = serde.serializer();
        inner.configure(configs, isKey);
    }

    @Override
    public byte[] serialize(String topic, List<Inner> data) {
        return serialize(topic, null, data);
    }

    @Override
    public byte[] serialize(String topic, Headers headers, List<Inner> data) {
        if (data == null) {
            return null;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        try {
            boolean sameSize = FixedSize.of(inner) > 0;
            out.writeByte(sameSize ? CONSTANT_SIZE : VARIABLE_SIZE);
            if (sameSize) {
                writeNulls(out, data);
            }
            out.writeInt(data.size());
            for (Inner element : data) {
                byte[] each = element == null ? null : inner.serialize(topic, headers, element);
                if (!sameSize) {
                    out.writeInt(each == null ? -1 : each.length);
                }
                if (each != null) {
                    out.write(each);
                }
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    private void writeNulls(DataOutputStream out, List<Inner> data) throws IOException {
        int[] nulls = new int[data.size()];
        int count = 0;
        int index = 0;
        for (Inner element : data) {
            if (element == null) {
                nulls[count++] = index;
            }
            index++;
        }
        out.writeInt(count);
        for (int at = 0; at < count; at++) {
            out.writeInt(nulls[at]);
        }
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }
}
