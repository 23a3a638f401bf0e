package moldau.cli.race;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import moldau.records.json.PlainJson;

/// The type of a made-up value. It draws values at random, and describes itself to Avro and to Protobuf.
sealed interface SampleType {
    /// Returns a value as [PlainJson] writes it.
    Object draw(RandomGenerator random);

    /// Returns the type's Avro schema, as [PlainJson] writes it.
    Object avro();

    /// Returns what stands before the name of a Protobuf field of this type.
    String protobuf();

    /// Returns the declarations that a Protobuf field of this type needs.
    String messages();

    record Scalar(String avro, String protobuf, Function<RandomGenerator, Object> drawing) implements SampleType {
        static final Scalar FLAG = new Scalar("boolean", "bool", RandomGenerator::nextBoolean);
        /// An amount below 1,000, with two decimal places.
        static final Scalar MONEY = new Scalar("double", "double", random -> random.nextInt(100_000) / 100.0);
        /// A number with all the digits of a double.
        static final Scalar MEASUREMENT = new Scalar("double", "double", RandomGenerator::nextDouble);

        static Scalar below(int bound) {
            return new Scalar("long", "int64", random -> random.nextLong(bound));
        }

        static Scalar text(Function<RandomGenerator, Object> drawing) {
            return new Scalar("string", "string", drawing);
        }

        static Scalar oneOf(String... texts) {
            return text(random -> texts[random.nextInt(texts.length)]);
        }

        static Scalar numbered(String start, int bound) {
            return text(random -> start + random.nextInt(bound));
        }

        @Override
        public Object draw(RandomGenerator random) {
            return drawing.apply(random);
        }

        @Override
        public String messages() {
            return "";
        }
    }

    record Struct(String name, SequencedMap<String, SampleType> fields) implements SampleType {
        Struct(String name) {
            this(name, new LinkedHashMap<>());
        }

        Struct with(String field, SampleType type) {
            var more = new LinkedHashMap<>(fields);
            more.put(field, type);
            return new Struct(name, more);
        }

        @Override
        public Map<String, Object> draw(RandomGenerator random) {
            var values = LinkedHashMap.<String, Object>newLinkedHashMap(fields.size());
            fields.forEach((field, type) -> values.put(field, type.draw(random)));
            return values;
        }

        @Override
        public Object avro() {
            return PlainJson.object("type", "record", "name", name, "fields", fields.entrySet().stream()
                    .map(each -> PlainJson.object("name", each.getKey(), "type", each.getValue().avro())).toList());
        }

        @Override
        public String protobuf() {
            return name;
        }

        @Override
        public String messages() {
            var lines = new ArrayList<String>();
            fields.forEach((field, type) -> lines.add(
                    type.messages() + type.protobuf() + " " + field + " = " + (lines.size() + 1) + ";\n"));
            return "message " + name + " {\n" + String.join("", lines) + "}\n";
        }
    }

    /// A list of one to `sizeMax` elements.
    record Several(Struct element, int sizeMax) implements SampleType {
        @Override
        public List<?> draw(RandomGenerator random) {
            return Stream.generate(() -> element.draw(random)).limit(1 + random.nextInt(sizeMax)).toList();
        }

        @Override
        public Object avro() {
            return PlainJson.object("type", "array", "items", element.avro());
        }

        @Override
        public String protobuf() {
            return "repeated " + element.protobuf();
        }

        @Override
        public String messages() {
            return element.messages();
        }
    }
}
