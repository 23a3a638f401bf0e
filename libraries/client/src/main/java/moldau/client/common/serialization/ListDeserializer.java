package moldau.client.common.serialization;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import moldau.client.common.config.ConfigException;
import moldau.client.common.config.NamedClass;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;

/// Reads what [ListSerializer] wrote, into a list of the class that is asked for.
public class ListDeserializer<Inner> implements Deserializer<List<Inner>> {
    private Deserializer<Inner> inner;
    private Class<?> listClass;

    /// Creates a deserializer that takes the list's class and the elements' serde from `configure`.
    public ListDeserializer() {
    }

    public <L extends List<Inner>> ListDeserializer(
            Class<L> listClass, Deserializer<Inner> innerDeserializer) {
        if (listClass == null || innerDeserializer == null) {
            throw new IllegalArgumentException("A ListDeserializer needs the class of its lists"
                    + " and the deserializer of their elements");
        }
        this.listClass = listClass;
        this.inner = innerDeserializer;
    }

    public Deserializer<Inner> innerDeserializer() {
        return inner;
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        if (listClass != null || inner != null) {
            throw new ConfigException("This ListDeserializer is already initialized. Only one from the no-argument"
                    + " constructor can be configured");
        }
        ListSettings settings = new ListSettings(configs, isKey);
        Class<?> type = settings.type();
        Serde<Inner> serde = settings.inner();
        listClass = type;
        inner = serde.deserializer();
        inner.configure(configs, isKey);
    }

    @Override
    public List<Inner> deserialize(String topic, byte[] data) {
        return deserialize(topic, null, data);
    }

    @Override
    public List<Inner> deserialize(String topic, Headers headers, byte[] data) {
        if (data == null) {
            return null;
        }
        try {
            return read(topic, headers, ByteBuffer.wrap(data));
        } catch (BufferUnderflowException _) {
            throw new SerializationException("These " + data.length
                    + " bytes are not a whole list: they were written by another serializer");
        }
    }

    private List<Inner> read(String topic, Headers headers, ByteBuffer data) {
        byte layout = data.get();
        return switch (layout) {
            case ListSerializer.CONSTANT_SIZE -> readSameSize(topic, headers, data);
            case ListSerializer.VARIABLE_SIZE -> readSized(topic, headers, data);
            default -> throw new SerializationException("A list begins with 0 or 1, not with "
                    + layout + ": it was written by another serializer");
        };
    }

    private List<Inner> readSameSize(String topic, Headers headers, ByteBuffer data) {
        int size = FixedSize.of(inner);
        if (size == 0) {
            throw new SerializationException("The list's elements have one size, but "
                    + (inner == null ? "no deserializer" : inner.getClass().getName())
                    + " reads ones that differ: it is not the one they were written for");
        }
        int nullCount = data.getInt();
        if (nullCount < 0 || nullCount > data.remaining() / Integer.BYTES) {
            throw new BufferUnderflowException();
        }
        ByteBuffer nulls = data.slice(data.position(), nullCount * Integer.BYTES);
        data.position(data.position() + nulls.remaining());
        int count = count(data);
        int nextNull = nulls.hasRemaining() ? nulls.getInt() : -1;
        List<Inner> list = newList();
        for (int index = 0; index < count; index++) {
            if (index == nextNull) {
                list.add(null);
                nextNull = nulls.hasRemaining() ? nulls.getInt() : -1;
            } else {
                list.add(element(topic, headers, data, size));
            }
        }
        return list;
    }

    private List<Inner> readSized(String topic, Headers headers, ByteBuffer data) {
        int count = count(data);
        List<Inner> list = newList();
        for (int index = 0; index < count; index++) {
            int size = data.getInt();
            list.add(size == -1 ? null : element(topic, headers, data, size));
        }
        return list;
    }

    private static int count(ByteBuffer data) {
        int count = data.getInt();
        if (count < 0) {
            throw new SerializationException("A list cannot have " + count + " elements: the data is corrupt");
        }
        return count;
    }

    private Inner element(String topic, Headers headers, ByteBuffer data, int size) {
        if (size < 0 || size > data.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[size];
        data.get(bytes);
        return inner.deserialize(topic, headers, bytes);
    }

    @SuppressWarnings("unchecked")
    private List<Inner> newList() {
        return (List<Inner>) NamedClass.instance(listClass);
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }
}
