package moldau.records.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.Collection;
import java.util.Map;

/// Gives a value to the validator as the tree that its own parser would make of the value's JSON.
final class ValidatorTree {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    /// Every number with this many digits has 64 bits.
    private static final int LONG_DIGITS = 18;

    private ValidatorTree() {}

    /// @param value as [moldau.records.json.PlainJson] writes values
    static JsonNode of(Object value) {
        return switch (value) {
            case null -> NODES.nullNode();
            case String text -> NODES.textNode(text);
            case Number number -> number(number);
            case Boolean flag -> NODES.booleanNode(flag);
            case Map<?, ?> map -> {
                ObjectNode object = NODES.objectNode();
                for (var each : map.entrySet()) object.set(each.getKey().toString(), of(each.getValue()));
                yield object;
            }
            case Collection<?> list -> {
                ArrayNode array = NODES.arrayNode(list.size());
                for (Object each : list) array.add(of(each));
                yield array;
            }
            case byte[] bytes -> NODES.textNode(Base64.getEncoder().encodeToString(bytes));
            default -> NODES.textNode(value.toString());
        };
    }

    /// The validator knows no NaN and no infinity, so it sees a fraction and the largest number in their places.
    private static JsonNode number(Number number) {
        return switch (number) {
            case BigDecimal exact when exact.scale() != 0 -> NODES.numberNode(exact.doubleValue());
            case BigDecimal exact when exact.precision() <= LONG_DIGITS -> whole(exact.longValue());
            case BigDecimal exact -> number(exact.toBigInteger());
            case BigInteger exact -> exact.bitLength() < Long.SIZE ? whole(exact.longValue()) : NODES.numberNode(exact);
            case Double real ->
                    NODES.numberNode(real.isNaN() ? 0.5 : Math.clamp(real, -Double.MAX_VALUE, Double.MAX_VALUE));
            case Float real -> number(Double.valueOf(real.toString()));
            default -> whole(number.longValue());
        };
    }

    private static JsonNode whole(long number) {
        return number == (int) number ? NODES.numberNode((int) number) : NODES.numberNode(number);
    }
}
