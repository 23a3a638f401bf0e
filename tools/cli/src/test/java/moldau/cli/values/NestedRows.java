package moldau.cli.values;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.records.json.PlainJson;

/// A random nested record, with its schema in each format, its type in SQL, and random rows of it as JSON.
final class NestedRows {
    private static final List<String> TEXTS = List.of("tea", "Tea", "it's", "čaj 😀", "a \"b\"", "007", "9", "10", "");
    private static final List<String> KEYS = List.of("k0", "k1", "k2");

    private sealed interface Shape {}

    private enum Leaf implements Shape {
        WHOLE("bigint", "long", "int64"),
        REAL("double", "double", "double"),
        TEXT("varchar", "string", "string"),
        FLAG("boolean", "boolean", "bool"),
        TIME("timestamptz", Map.of("type", "long", "logicalType", "timestamp-millis"), "google.protobuf.Timestamp");

        final String sql;
        final Object avro;
        final String protobuf;

        Leaf(String sql, Object avro, String protobuf) {
            this.sql = sql;
            this.avro = avro;
            this.protobuf = protobuf;
        }
    }

    private record Many(Shape element) implements Shape {}

    private record Keyed(Shape element) implements Shape {}

    private record Nest(String name, Map<String, Shape> fields) implements Shape {}

    private final Scalars scalars;
    private final Random random;
    private final List<Nest> nests = new ArrayList<>();
    private final Nest root;
    private int names;

    NestedRows(Scalars scalars) {
        this.scalars = scalars;
        this.random = scalars.random();
        root = nest(0);
    }

    private Nest nest(int depth) {
        var fields = new LinkedHashMap<String, Shape>();
        for (int i = random.nextInt(2, 5) + (depth == 0 ? 3 : 0); i > 0; i--) {
            Shape shape =
                    depth < 3 && scalars.oneIn(2 + depth) ? nest(depth + 1) : scalars.pick(List.of(Leaf.values()));
            fields.put("f" + names++, scalars.oneIn(4) ? new Many(shape) : scalars.oneIn(7) ? new Keyed(shape) : shape);
        }
        nests.addFirst(new Nest("N" + names++, fields));
        return nests.getFirst();
    }

    String row() {
        return PlainJson.write(value(root));
    }

    /// Protobuf has no null for a list, a map or their elements.
    private static boolean isOptional(Shape shape) {
        return shape instanceof Leaf || shape instanceof Nest;
    }

    private Object value(Shape shape) {
        return switch (shape) {
            case Leaf.WHOLE -> scalars.oneIn(20) ? (1L << 53) + random.nextInt(9) : random.nextInt(-20, 120);
            case Leaf.REAL -> scalars.oneIn(3) ? random.nextInt(9) : BigDecimal.valueOf(random.nextInt(-200, 900), 2);
            case Leaf.TEXT -> scalars.pick(TEXTS);
            case Leaf.FLAG -> random.nextBoolean();
            case Leaf.TIME -> "2026-03-0%dT0%d:30:00.25%s".formatted(random.nextInt(1, 9), random.nextInt(9),
                    scalars.pick(List.of("Z", "+09:00", "-03:30")));
            case Many many -> scalars.some(() -> value(many.element));
            case Keyed keyed -> {
                var entries = new TreeMap<String, Object>();
                for (String each : KEYS) if (!scalars.oneIn(3)) entries.put(each, value(keyed.element));
                yield entries;
            }
            case Nest nest -> {
                var fields = new LinkedHashMap<String, Object>();
                nest.fields.forEach((name, each) -> {
                    if (!isOptional(each) || !scalars.oneIn(6)) fields.put(name, value(each));
                    else if (scalars.oneIn(2)) fields.put(name, null);
                });
                yield fields;
            }
        };
    }

    /// The argument `columns` of DuckDB's `read_json`.
    ///
    /// @param hasMaps false for JSON without a schema, in which a map is an object like any other
    String columns(boolean hasMaps) {
        return root.fields.entrySet().stream().map(each -> each.getKey() + ": '" + sql(each.getValue(), hasMaps) + "'")
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String sql(Shape shape, boolean hasMaps) {
        return switch (shape) {
            case Leaf leaf -> leaf.sql;
            case Many many -> sql(many.element, hasMaps) + "[]";
            case Keyed keyed when hasMaps -> "map(varchar, " + sql(keyed.element, true) + ")";
            case Keyed keyed -> KEYS.stream().map(each -> each + " " + sql(keyed.element, false))
                    .collect(Collectors.joining(", ", "struct(", ")"));
            case Nest nest -> nest.fields.entrySet().stream().map(it -> it.getKey() + " " + sql(it.getValue(), hasMaps))
                    .collect(Collectors.joining(", ", "struct(", ")"));
        };
    }

    String avro() {
        return PlainJson.write(avro(root));
    }

    private static Object avro(Shape shape) {
        return switch (shape) {
            case Leaf leaf -> leaf.avro;
            case Many many -> Map.of("type", "array", "items", avro(many.element));
            case Keyed keyed -> Map.of("type", "map", "values", avro(keyed.element));
            case Nest nest -> Map.of("type", "record", "name", nest.name, "fields", nest.fields.entrySet().stream()
                    .map(it -> Map.of("name", it.getKey(), "type", List.of("null", avro(it.getValue())))).toList());
        };
    }

    String protobuf() {
        var text = new StringBuilder("syntax = 'proto3'; import 'google/protobuf/timestamp.proto';\n");
        for (Nest nest : nests) {
            text.append("message ").append(nest.name).append(" {\n");
            int number = 1;
            for (var each : nest.fields.entrySet()) {
                text.append("%s%s %s = %d;\n".formatted(isOptional(each.getValue()) ? "optional " : "",
                        protobuf(each.getValue()), each.getKey(), number++));
            }
            text.append("}\n");
        }
        return text.toString();
    }

    private static String protobuf(Shape shape) {
        return switch (shape) {
            case Leaf leaf -> leaf.protobuf;
            case Many many -> "repeated " + protobuf(many.element);
            case Keyed keyed -> "map<string, " + protobuf(keyed.element) + ">";
            case Nest nest -> nest.name;
        };
    }
}
