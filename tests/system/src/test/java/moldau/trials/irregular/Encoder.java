package moldau.trials.irregular;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/// Writes the bytes of a case by walking Apache Kafka's schema. Neither side's own writer would write most of them.
final class Encoder {
    private static final String NULL = "null";
    private static final String NO_ELEMENTS = "[]";
    private static final int[] UNKNOWN_TAGS = {900, 70, 70};

    private final Case it;
    private Function<String, Object> scene;
    private final Function<String, Object> ofSecondElement;
    private final boolean isFlexible;
    private final List<Case> variations = new ArrayList<>();
    private ByteArrayOutputStream out = new ByteArrayOutputStream();

    /// @param scene gives the value of a word that the sample marks with `$`
    Encoder(Case it, Function<String, Object> scene) {
        this(it, scene, scene);
    }

    Encoder(Case it, Function<String, Object> scene, Function<String, Object> ofSecondElement) {
        this.it = it;
        this.ofSecondElement = ofSecondElement;
        this.scene = scene;
        this.isFlexible = it.sample().api().isFlexible(it.version());
    }

    /// The case with each oddity of each field.
    List<Case> variations() {
        frame();
        return variations;
    }

    /// Header and body, without the size in front.
    byte[] frame() {
        integer(it.key().id, Short.BYTES);
        integer(it.version(), Short.BYTES);
        integer(Broker.CORRELATION_ID, Integer.BYTES);
        integer(it.oddity() == Oddity.ODD_HEADER ? -1 : 0, Short.BYTES);
        if (isFlexible) unknownTags(0, it.oddity() == Oddity.ODD_HEADER);
        struct(it.key().messageType.requestSchemas()[it.version()], "");
        if (it.oddity() == Oddity.PADDED) out.writeBytes(new byte[] {0, 7, -1});
        return Arrays.copyOf(out.toByteArray(), out.size() - (it.oddity() == Oddity.CUT_SHORT ? 1 : 0));
    }

    private void struct(Schema schema, String prefix) {
        for (BoundField field : schema.fields()) {
            if (field.def.type instanceof TaggedFields tags) tags(new TreeMap<>(tags.fields()), prefix);
            else field(field.def.type, prefix + field.def.name, it.sample().value(prefix + field.def.name));
        }
    }

    private void tags(TreeMap<Integer, Field> known, String prefix) {
        known.values().removeIf(field -> it.sample().value(prefix + field.name) == null);
        unknownTags(known.size(), it.oddity() == Oddity.UNKNOWN_TAGS);
        for (Map.Entry<Integer, Field> tag : known.entrySet()) {
            ByteArrayOutputStream outer = out;
            out = new ByteArrayOutputStream();
            field(tag.getValue().type, prefix + tag.getValue().name, it.sample().value(prefix + tag.getValue().name));
            byte[] value = out.toByteArray();
            out = outer;
            varint(tag.getKey());
            varint(it.oddity() == Oddity.WRONG_TAG_SIZES ? 0 : value.length);
            out.writeBytes(value);
        }
    }

    private void unknownTags(int knownCount, boolean areThere) {
        varint(knownCount + (areThere ? UNKNOWN_TAGS.length : 0));
        if (!areThere) return;
        for (int tag : UNKNOWN_TAGS) {
            varint(tag);
            out.writeBytes(new byte[] {2, 'h', 'i'});
        }
    }

    /// @param given by the sample; null if it says nothing
    private void field(Type type, String path, String given) {
        String kind = type.isArray() ? "ARRAY" : type instanceof Schema ? "STRUCT"
                : ((Type.DocumentedType) type).typeName().replace("COMPACT_", "").replace("NULLABLE_", "");
        for (Oddity each : Oddity.of(kind)) variations.add(it.with(path, each));
        if (type.isNullable()) variations.add(it.with(path, Oddity.NULL));
        Oddity oddity = path.equals(it.path()) ? it.oddity() : Oddity.NONE;
        boolean isComposite = type.isArray() || type instanceof Schema;
        boolean isNull = type.isNullable() && (oddity == Oddity.NULL
                || oddity == Oddity.NONE && (NULL.equals(given) || given == null && !isComposite));
        String text = NULL.equals(given) || NO_ELEMENTS.equals(given) ? null : given;
        if (type instanceof Schema schema) {
            if (type.isNullable()) out.write(isNull ? -1 : 1);
            if (!isNull) struct(schema, path + ".");
        } else if (type.isArray()) {
            int count = isNull ? -1 : count(given, oddity);
            length(count, Integer.BYTES);
            Function<String, Object> outer = scene;
            for (int i = 0; i < count; i++) {
                element(type.arrayElementType().orElseThrow(), path, text);
                scene = ofSecondElement;
            }
            scene = outer;
        } else {
            Object value = text != null && text.startsWith("$") ? scene.apply(text.substring(1)) : text;
            if (isNull) length(-1, kind.equals("STRING") ? Short.BYTES : Integer.BYTES);
            else primitive(kind, value, oddity);
        }
    }

    private static int count(String given, Oddity oddity) {
        return switch (oddity) {
            case EMPTY -> 0;
            case FILLED -> 1;
            case TWICE -> 2;
            default -> NO_ELEMENTS.equals(given) ? 0 : 1;
        };
    }

    private void element(Type type, String path, String given) {
        if (type instanceof Schema schema) struct(schema, path + ".");
        else field(type, path + NO_ELEMENTS, given);
    }

    private void primitive(String kind, Object value, Oddity oddity) {
        switch (kind) {
            case "STRING" -> sized(bytes(value, oddity), Short.BYTES);
            case "BYTES" -> sized(bytes(value, oddity), Integer.BYTES);
            case "RECORDS" -> sized(OddBatches.of(bytes(value, oddity), oddity), Integer.BYTES);
            case "BOOLEAN" -> out.write("true".equals(value) == (oddity == Oddity.FLIPPED) ? 0 : 2);
            case "UUID" -> {
                Uuid id = oddity == Oddity.UNKNOWN ? new Uuid(7, 8)
                        : oddity != Oddity.ZERO && value instanceof Uuid known ? known : Uuid.ZERO_UUID;
                integer(id.getMostSignificantBits(), Long.BYTES);
                integer(id.getLeastSignificantBits(), Long.BYTES);
            }
            case "FLOAT64" -> integer(Double.doubleToLongBits(
                    oddity == Oddity.NOT_A_NUMBER ? Double.NaN : number(value, oddity, Long.SIZE)), Long.BYTES);
            default -> {
                int bits = Integer.parseInt(kind.replaceAll("\\D", ""));
                integer(number(value, oddity, bits), bits / Byte.SIZE);
            }
        }
    }

    /// Odd names end in the scene's own, so that no case finds what an earlier one has left.
    private byte[] bytes(Object value, Oddity oddity) {
        String own = "x" + scene.apply("name");
        Object odd = switch (oddity) {
            case EMPTY -> "";
            case UNKNOWN -> own;
            case ILLEGAL -> " /ž\0(" + own;
            case LONG -> "y".repeat(300) + own;
            case LONGEST -> "z".repeat(Short.MAX_VALUE - own.length()) + own;
            default -> value == null ? "" : value;
        };
        return odd instanceof byte[] bytes ? bytes : odd.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static long number(Object value, Oddity oddity, int bits) {
        long plain = value == null ? 0 : Long.parseLong(value.toString());
        return switch (oddity) {
            case ZERO -> 0;
            case MINUS_ONE -> -1;
            case MINUS_TWO -> -2;
            case ONE_MORE -> plain + 1;
            case MAX -> Long.MAX_VALUE >> Long.SIZE - bits;
            case MIN -> Long.MIN_VALUE >> Long.SIZE - bits;
            default -> plain;
        };
    }

    private void sized(byte[] bytes, int lengthBytes) {
        length(bytes.length, lengthBytes);
        out.writeBytes(bytes);
    }

    /// @param length -1 for null
    private void length(int length, int fixedBytes) {
        int written = length < 0 && it.oddity() == Oddity.ODD_LENGTHS ? -5 : length;
        if (isFlexible) varint(written + 1);
        else integer(written, fixedBytes);
    }

    private void varint(int value) {
        int rest = value;
        for (int bytes = 1; (rest & ~0x7F) != 0 || bytes < 3 && it.oddity() == Oddity.ODD_LENGTHS; bytes++) {
            out.write(rest & 0x7F | 0x80);
            rest >>>= 7;
        }
        out.write(rest);
    }

    private void integer(long value, int bytes) {
        out.write(ByteBuffer.allocate(Long.BYTES).putLong(value).array(), Long.BYTES - bytes, bytes);
    }
}
