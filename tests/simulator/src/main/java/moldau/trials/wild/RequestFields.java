package moldau.trials.wild;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.wire.Message;
import moldau.wire.Show;
import moldau.wire.message.Api;
import moldau.wire.message.Request;

/// Builds a request of any API and version from values by the names of its fields, so that a new API needs no work.
///
/// A name may have its struct in front, as in `Config.name`. A field without a value keeps its default, except that a
/// list of structs gets one element. A single value stands for a list of one.
final class RequestFields {
    /// As a value, it leaves a field at its default.
    static final Object ABSENT = new Object();
    /// As a value, it fills a struct that is null by default.
    static final Object FILLED = new Object();
    /// AddPartitionsToTxn has its older fields under this prefix.
    private static final String OLD = "v3AndBelow";
    private static final Map<String, Class<?>> TYPES = Stream.of(Request.class.getPermittedSubclasses())
            .collect(Collectors.toUnmodifiableMap(Class::getSimpleName, each -> each));

    private final Map<String, Object> values;
    private final WrongNumbers numbers;
    private final int version;

    private RequestFields(Map<String, Object> values, WrongNumbers numbers, int version) {
        this.values = values;
        this.numbers = numbers;
        this.version = version;
    }

    /// @param numbers sees every number before it goes into the request
    static Request build(Api api, int version, Map<String, Object> values, WrongNumbers numbers) {
        try {
            Class<?> type = TYPES.get(api.apiName() + "Request");
            return (Request) new RequestFields(values, numbers, version).struct(type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot build a request of " + api, e);
        }
    }

    private Object struct(Class<?> type) throws ReflectiveOperationException {
        var preset = (Message) type.getField("DEFAULT").get(null);
        var present = new FieldNames();
        preset.show(present, version);
        RecordComponent[] fields = type.getRecordComponents();
        var types = new Class<?>[fields.length];
        var arguments = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            types[i] = fields[i].getType();
            arguments[i] = fields[i].getAccessor().invoke(preset);
            if (present.names.contains(fields[i].getName())) arguments[i] = field(fields[i], arguments[i]);
        }
        return type.getConstructor(types).newInstance(arguments);
    }

    private Object field(RecordComponent field, Object preset) throws ReflectiveOperationException {
        String plain = field.getName().replace(OLD, "");
        String name = Character.toLowerCase(plain.charAt(0)) + plain.substring(1);
        Object given = values.getOrDefault(field.getDeclaringRecord().getSimpleName() + '.' + name, values.get(name));
        if (given == ABSENT) return preset;
        if (given instanceof Supplier<?> supplier) given = supplier.get();
        if (field.getGenericType() instanceof ParameterizedType list) {
            var element = (Class<?>) list.getActualTypeArguments()[0];
            boolean hasStructs = Message.class.isAssignableFrom(element);
            if (hasStructs) return given instanceof List ? given : List.of(struct(element));
            if (given == null) return preset;
            var elements = new ArrayList<>();
            for (Object each : given instanceof List<?> all ? all : List.of(given)) {
                elements.add(value(name, element, each));
            }
            return elements;
        }
        if (given == FILLED) return struct(field.getType());
        return value(name, field.getType(), given == null ? preset : given);
    }

    private Object value(String name, Class<?> type, Object value) {
        if (!(value instanceof Number number)) return value;
        if (type == double.class) return numbers.fraction(number.doubleValue());
        long right = number.longValue();
        if (type == long.class || type == Long.class) return numbers.whole(name, right, Long.SIZE);
        if (type == int.class || type == Integer.class) return (int) numbers.whole(name, right, Integer.SIZE);
        if (type == short.class || type == Short.class) return (short) numbers.whole(name, right, Short.SIZE);
        return (byte) numbers.whole(name, right, Byte.SIZE);
    }

    /// The first value of each name in a message, however deep it lies.
    static Map<String, Object> of(Message message) {
        var found = new HashMap<String, Object>();
        try {
            for (RecordComponent each : message.getClass().getRecordComponents()) {
                Object value = each.getAccessor().invoke(message);
                if (value instanceof List<?> list) value = list.isEmpty() ? null : list.getFirst();
                if (value instanceof Message inner) of(inner).forEach(found::putIfAbsent);
                else if (value != null) found.put(each.getName(), value);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return found;
    }

    /// Notes which fields a version has.
    private static final class FieldNames implements Show {
        final Set<String> names = new HashSet<>();

        @Override
        public void name(String field) {
            names.add(field);
        }

        @Override
        public void begin() {}

        @Override
        public void end() {}

        @Override
        public void beginList() {}

        @Override
        public void endList() {}

        @Override
        public void nothing() {}

        @Override
        public void bool(boolean value) {}

        @Override
        public void integer(long value) {}

        @Override
        public void number(double value) {}

        @Override
        public void text(String value) {}

        @Override
        public void bytes(ByteBuffer value) {}
    }
}
