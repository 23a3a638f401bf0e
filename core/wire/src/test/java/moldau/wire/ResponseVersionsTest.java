package moldau.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.List;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.JoinGroupResponse;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whatever a handler sets, the client gets a response that it can read at the version that it asked for.
final class ResponseVersionsTest {
    static List<Generated> responses() throws ReflectiveOperationException {
        return Generated.all().stream().filter(each -> Response.class.isAssignableFrom(each.type())).toList();
    }

    @ParameterizedTest
    @MethodSource("responses")
    void everyVersionIsWrittenWithAllFieldsSet(Generated type) throws ReflectiveOperationException {
        Message full = full(type.type());
        for (int version = type.versionMin(); version <= type.versionMax(); version++) {
            ByteBuffer bytes = written(full, version);
            var in = new WireReader(bytes.duplicate());

            Message read = type.read(in, version);

            assertEquals(bytes.limit(), in.position(), "bytes read at version " + version);
            assertEquals(bytes, written(read, version), "version " + version);
        }
    }

    @Test
    void aFieldThatTheVersionLacksIsLeftOutAndNoted() {
        var token = CreateDelegationTokenResponse.DEFAULT.withTokenId("id");
        var out = new WireWriter();

        token.withTokenRequesterPrincipalName("alice").write(out.begin(), 2);

        assertEquals("CreateDelegationTokenResponse.tokenRequesterPrincipalName", out.omitted());
        assertEquals(written(token, 2), ByteBuffer.wrap(out.toBytes()));
        assertNull(out.begin().omitted());
    }

    @Test
    void aNullThatTheVersionDoesNotAllowIsAnEmptyString() {
        assertEquals(written(JoinGroupResponse.DEFAULT, 6),
                written(JoinGroupResponse.DEFAULT.withProtocolName(null), 6));
        assertEquals(written(deleted(""), 5), written(deleted(null), 5));
        assertEquals(written(described(""), 11), written(described(null), 11));
    }

    private static Message deleted(String name) {
        return DeleteTopicsResponse.DEFAULT.withResponses(List.of(DeleteTopicsResponse.Topic.DEFAULT.withName(name)));
    }

    private static Message described(String name) {
        return MetadataResponse.DEFAULT.withTopics(List.of(MetadataResponse.Topic.DEFAULT.withName(name)));
    }

    private static ByteBuffer written(Message message, int version) {
        var out = new WireWriter().begin();
        message.write(out, version);
        return ByteBuffer.wrap(out.toBytes());
    }

    /// A message in which no field, however deep, has its default.
    private static Message full(Class<?> type) throws ReflectiveOperationException {
        Object preset = type.getField("DEFAULT").get(null);
        RecordComponent[] fields = type.getRecordComponents();
        var types = new Class<?>[fields.length];
        var values = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            types[i] = fields[i].getType();
            values[i] = fields[i].getAccessor().invoke(preset) instanceof Boolean flag
                    ? !flag : value(fields[i].getGenericType());
        }
        return (Message) type.getConstructor(types).newInstance(values);
    }

    private static Object value(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType list) return List.of(value(list.getActualTypeArguments()[0]));
        if (type == byte.class || type == Byte.class) return (byte) 77;
        if (type == short.class || type == Short.class) return (short) 77;
        if (type == int.class || type == Integer.class) return 77;
        if (type == long.class || type == Long.class) return 77L;
        if (type == double.class) return 77.0;
        if (type == Uuid.class) return new Uuid(77, 77);
        if (type == String.class) return "set";
        if (type == byte[].class) return new byte[] {77};
        if (type == ByteBuffer.class) return ByteBuffer.wrap(new byte[] {77});
        return full((Class<?>) type);
    }
}
