package moldau.cli.values;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.records.json.PlainJson;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Type;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;

/// A random Avro schema. Apache Avro writes its values, and says what bytes and JSON mean.
final class AvroSamples implements Sample.Source {
    private static final List<Type> PRIMITIVES =
            List.of(Type.BOOLEAN, Type.INT, Type.LONG, Type.FLOAT, Type.DOUBLE, Type.STRING, Type.STRING, Type.BYTES);
    private static final List<LogicalType> TIMES = List.of(LogicalTypes.date(), LogicalTypes.timeMicros(),
            LogicalTypes.timestampMillis(), LogicalTypes.timestampMicros(), LogicalTypes.timestampNanos(),
            LogicalTypes.localTimestampMicros());
    private static final int FIXED_DECIMAL_BYTES = 20;

    /// @param datum as Avro's generic writer takes it
    private record Value(Object datum, Object plain) {}

    private final Scalars scalars;
    private final Schema schema;
    private int namedTypes;

    AvroSamples(Scalars scalars) {
        this.scalars = scalars;
        this.schema = record(scalars.names(6, 10), 2);
    }

    private Schema record(List<String> names, int depth) {
        return Schema.createRecord("R" + namedTypes++, null, "shop", false, names.stream().map(name ->
                // A null that went missing on its way would come back as this default.
                scalars.oneIn(12) ? new Schema.Field(name, Schema.createUnion(Schema.create(Type.STRING),
                        Schema.create(Type.NULL)), null, "unset") : new Schema.Field(name, type(depth))).toList());
    }

    private Schema type(int depth) {
        if (!scalars.oneIn(3)) return branch(depth);
        var branches = new LinkedHashMap<String, Schema>();
        if (!scalars.oneIn(4)) branches.put("null", Schema.create(Type.NULL));
        Stream.generate(() -> branch(depth)).limit(scalars.pick(List.of(1, 1, 2, 4)))
                .forEach(each -> branches.putIfAbsent(each.getFullName(), each));
        return Schema.createUnion(List.copyOf(branches.values()));
    }

    private Schema branch(int depth) {
        return switch (scalars.random().nextInt(depth == 0 ? 10 : 13)) {
            case 0, 1 -> {
                LogicalType time = scalars.pick(TIMES);
                yield time.addToSchema(Schema.create(time.getName().equals("date") ? Type.INT : Type.LONG));
            }
            case 2 -> LogicalTypes.decimal(scalars.pick(List.of(9, 20, 38, 45)), scalars.random().nextInt(10))
                    .addToSchema(scalars.oneIn(2) ? Schema.create(Type.BYTES) : fixed(FIXED_DECIMAL_BYTES));
            case 3 -> scalars.oneIn(2) ? fixed(3)
                    : Schema.createEnum("E" + namedTypes++, null, "shop", List.of("NEW", "true", "NaN"));
            case 10 -> Schema.createArray(type(depth - 1));
            case 11 -> Schema.createMap(type(depth - 1));
            case 12 -> record(scalars.names(1, 3), depth - 1);
            default -> Schema.create(scalars.pick(PRIMITIVES));
        };
    }

    private Schema fixed(int size) {
        return Schema.createFixed("F" + namedTypes++, null, "shop", size);
    }

    @Override
    public String schema() {
        return schema.toString();
    }

    @Override
    @SuppressWarnings("unchecked")
    public Sample next() {
        Value value = value(schema);
        try {
            var binary = new ByteArrayOutputStream();
            var json = new ByteArrayOutputStream();
            write(value.datum, EncoderFactory.get().binaryEncoder(binary, null));
            write(value.datum, EncoderFactory.get().jsonEncoder(schema, json));
            Object written = read(DecoderFactory.get().binaryDecoder(binary.toByteArray(), null));
            return new Sample(binary.toByteArray(), (Map<String, Object>) value.plain,
                    json.toString(StandardCharsets.UTF_8),
                    bytes -> written.equals(read(DecoderFactory.get().binaryDecoder(bytes, null))),
                    text -> written.equals(read(jsonDecoder(text))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(Object datum, Encoder out) throws IOException {
        new GenericDatumWriter<>(schema).write(datum, out);
        out.flush();
    }

    private Decoder jsonDecoder(String text) {
        try {
            return DecoderFactory.get().jsonDecoder(schema, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Object read(Decoder in) {
        try {
            return new GenericDatumReader<>(schema, schema, new GenericData().setFastReaderEnabled(false))
                    .read(null, in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Value value(Schema type) {
        if (type.getLogicalType() != null) return logical(type, type.getLogicalType());
        return switch (type.getType()) {
            case NULL -> new Value(null, null);
            case BOOLEAN -> scalar(scalars.oneIn(2));
            case INT -> scalar((int) scalars.whole());
            case LONG -> scalar(scalars.whole());
            case FLOAT -> scalar((float) scalars.real());
            case DOUBLE -> scalar(scalars.real());
            case STRING -> scalar(scalars.text());
            case BYTES, FIXED -> {
                boolean isFixed = type.getType() == Type.FIXED;
                byte[] bytes = scalars.bytes(isFixed ? type.getFixedSize() : scalars.random().nextInt(5));
                yield new Value(isFixed ? new GenericData.Fixed(type, bytes) : ByteBuffer.wrap(bytes),
                        Base64.getEncoder().encodeToString(bytes));
            }
            case ENUM -> {
                String symbol = scalars.pick(type.getEnumSymbols());
                yield new Value(new GenericData.EnumSymbol(type, symbol), symbol);
            }
            case UNION -> union(type);
            case ARRAY, MAP, RECORD -> structure(type);
        };
    }

    private static Value scalar(Object datum) {
        return new Value(datum, PlainJson.read(PlainJson.write(datum)));
    }

    private Value union(Schema union) {
        Schema branch = scalars.pick(union.getTypes());
        Value value = value(branch);
        boolean isOptional = union.getTypes().size() == 2 && union.getTypes().getFirst().isNullable();
        // An object of one field could be taken for the name of a branch.
        if (isOptional && !(value.plain instanceof Map)) return value;
        String name = branch.isNullable() ? null : branch.getFullName();
        return new Value(value.datum, new Sample.Choice(name, value.plain));
    }

    private Value structure(Schema type) {
        if (type.getType() == Type.ARRAY) {
            List<Value> items = scalars.some(() -> value(type.getElementType()));
            return new Value(new ArrayList<>(items.stream().map(Value::datum).toList()),
                    items.stream().map(Value::plain).toList());
        }
        boolean isMap = type.getType() == Type.MAP;
        var data = new LinkedHashMap<String, Object>();
        var plain = new LinkedHashMap<String, Object>();
        for (String name : isMap ? scalars.some(scalars::text)
                : type.getFields().stream().map(Schema.Field::name).toList()) {
            Value value = value(isMap ? type.getValueType() : type.getField(name).schema());
            data.put(name, value.datum);
            plain.put(name, value.plain);
        }
        if (isMap) return new Value(data, plain);
        var record = new GenericData.Record(type);
        data.forEach(record::put);
        return new Value(record, plain);
    }

    private Value logical(Schema type, LogicalType logical) {
        if (logical instanceof LogicalTypes.Decimal it) {
            BigDecimal number = scalars.decimal(it.getPrecision(), it.getScale());
            var conversion = new Conversions.DecimalConversion();
            return new Value(type.getType() == Type.FIXED ? conversion.toFixed(number, type, it)
                    : conversion.toBytes(number, type, it), number);
        }
        Instant at = scalars.time().truncatedTo(logical.getName().endsWith("nanos") ? ChronoUnit.NANOS
                : logical.getName().endsWith("micros") ? ChronoUnit.MICROS : ChronoUnit.MILLIS);
        LocalDateTime local = LocalDateTime.ofInstant(at, ZoneOffset.UTC);
        return switch (logical.getName()) {
            case "date" -> new Value(new TimeConversions.DateConversion().toInt(local.toLocalDate(), type, logical),
                    local.toLocalDate().toString());
            case "time-micros" -> new Value(local.toLocalTime().toNanoOfDay() / 1_000,
                    DateTimeFormatter.ISO_TIME.format(local));
            case "timestamp-millis" -> new Value(at.toEpochMilli(), at.toString());
            case "timestamp-nanos" -> new Value(ChronoUnit.NANOS.between(Instant.EPOCH, at), at.toString());
            default -> new Value(new TimeConversions.TimestampMicrosConversion().toLong(at, type, logical),
                    logical.getName().startsWith("local") ? local.toString() : at.toString());
        };
    }
}
