package moldau.trials.tables;

import static moldau.records.json.PlainJson.object;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import moldau.records.json.PlainJson;
import moldau.trials.tables.Shape.Scalar;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;

/// Avro, with a union of null and its type for each field.
final class AvroValues implements ValueFormat {
    @Override
    public String type() {
        return "AVRO";
    }

    @Override
    public List<Scalar> scalars() {
        return List.of(Scalar.values());
    }

    @Override
    public String schema(Shape.Struct shape) {
        return PlainJson.write(typeOf(shape));
    }

    private static Object typeOf(Shape shape) {
        return switch (shape) {
            case Shape.Struct struct -> object("type", "record", "name", "R" + struct.number(), "fields", struct
                    .fields().stream().map(it -> object("name", it.name(), "type", List.of("null", typeOf(it.shape()))))
                    .toList());
            case Shape.ListOf(Shape item) -> object("type", "array", "items", typeOf(item));
            case Shape.MapOf(Shape item) -> object("type", "map", "values", typeOf(item));
            case Scalar scalar -> switch (scalar) {
                case DECIMAL_9, DECIMAL_30 -> object("type", "bytes", "logicalType", "decimal", "scale", 2,
                        "precision", scalar == Scalar.DECIMAL_9 ? 9 : 30);
                case DATE -> object("type", "int", "logicalType", "date");
                case TIMESTAMP -> object("type", "long", "logicalType", "timestamp-micros");
                default -> scalar.name().toLowerCase(Locale.ROOT);
            };
        };
    }

    @Override
    public byte[] encode(Shape.Struct shape, Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        write(shape, value, EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }

    private static void write(Shape shape, Object value, Encoder out) throws IOException {
        switch (shape) {
            case Shape.Struct struct -> {
                for (Shape.Field each : struct.fields()) {
                    Object own = ((Map<?, ?>) value).get(each.name());
                    out.writeIndex(own == null ? 0 : 1);
                    if (own != null) write(each.shape(), own, out);
                }
            }
            case Shape.ListOf(Shape item) -> {
                out.setItemCount(((List<?>) value).size());
                for (Object each : (List<?>) value) write(item, each, out);
                out.writeArrayEnd();
            }
            case Shape.MapOf(Shape item) -> {
                out.setItemCount(((Map<?, ?>) value).size());
                for (Map.Entry<?, ?> each : ((Map<?, ?>) value).entrySet()) {
                    out.writeString((String) each.getKey());
                    write(item, each.getValue(), out);
                }
                out.writeMapEnd();
            }
            case Scalar scalar -> {
                switch (scalar) {
                    case BOOLEAN -> out.writeBoolean((Boolean) value);
                    case INT, LONG -> out.writeLong(((Number) value).longValue());
                    case FLOAT -> out.writeFloat((Float) value);
                    case DOUBLE -> out.writeDouble((Double) value);
                    case STRING -> out.writeString((String) value);
                    case BYTES -> out.writeBytes((byte[]) value);
                    case DECIMAL_9, DECIMAL_30 -> out.writeBytes(((BigDecimal) value).unscaledValue().toByteArray());
                    case DATE -> out.writeLong(((LocalDate) value).toEpochDay());
                    case TIMESTAMP -> out.writeLong(Shape.micros((Instant) value));
                }
            }
        }
    }
}
