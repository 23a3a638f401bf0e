package moldau.registry.connect;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import moldau.base.Printable;
import moldau.records.format.ConnectMetadata;
import moldau.records.format.DataType;
import moldau.records.format.Declaration;
import moldau.records.format.NamedBranch;
import moldau.records.format.NamedRecord;
import moldau.records.format.TimeValue;
import moldau.records.json.PlainJson;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the types in which a sink gets the values of a schema. What Connect has no type for becomes text, so that
/// nothing is lost: a union or a record within itself as JSON, and a time with microseconds as ISO 8601.
final class SinkTypes {
    private static final Logger LOG = LoggerFactory.getLogger(SinkTypes.class);
    /// The limit on expanded record types. Types that each use the next one twice would otherwise expand exponentially.
    private static final int RECORDS_MAX = 10_000;
    private static final int NAMES_LOGGED = 20;

    private final ConverterSettings settings;
    private final Integer version;
    private final OptionalDefaults defaults;
    private final Set<DataType> enclosing = new HashSet<>();
    private final ArrayDeque<String> path = new ArrayDeque<>();
    private final List<String> asJson = new ArrayList<>();
    private int records;

    private SinkTypes(ConverterSettings settings, Integer version, OptionalDefaults defaults) {
        this.defaults = defaults;
        this.settings = settings;
        this.version = version;
    }

    /// @param version for the outermost struct; null for none
    static SinkType of(Declaration whole, Integer version, String subject, ConverterSettings settings,
            OptionalDefaults defaults) {
        var types = new SinkTypes(settings, version, defaults);
        SinkType type = types.convert(whole);
        if (!types.asJson.isEmpty()) {
            LOG.warn("The sink gets these parts of {} as JSON in a string, because Connect has no type for unions,"
                    + " untyped values and recursive records: {}", subject, String.join(", ", types.asJson));
        }
        return type;
    }

    /// Whether a source connector has given the record its schema.
    static boolean isFromConnect(DataType.Fields record) {
        return record.connect().name() != null || String.valueOf(record.name()).startsWith(SourceSchema.UNNAMED);
    }

    private SinkType convert(Declaration place) {
        return switch (place.type()) {
            case DataType.Simple simple -> simple(simple, place);
            case DataType.Decimal decimal -> decimal(decimal, place);
            case DataType.Time time -> time(time, place);
            case DataType.Logical logical -> logical(logical, place);
            case DataType.ListOf list -> list(list, place);
            case DataType.MapOf map -> map(element(map.item()), place);
            case DataType.OneOf _ -> json(place);
            case DataType.Fields record -> mayExpand(record) ? struct(record, place) : json(place);
        };
    }

    /// No column is made of an element, so its default could only take the place of null.
    private SinkType element(Declaration place) {
        return convert(place.isRequired() ? place : withoutDefault(place));
    }

    private static Declaration withoutDefault(Declaration place) {
        return new Declaration(place.type(), place.isRequired(), () -> null, place.number(), place.symbols(),
                place.connect());
    }

    private boolean mayExpand(DataType.Fields record) {
        return !enclosing.contains(record) && ++records <= RECORDS_MAX;
    }

    private SinkType simple(DataType.Simple type, Declaration place) {
        return switch (type) {
            case ANY -> json(place);
            case BOOLEAN -> typed(SchemaBuilder.bool(), place, Boolean.class::cast);
            case INT32 -> switch (String.valueOf(place.connect().type())) {
                case "int8" -> typed(SchemaBuilder.int8(), place, value -> number(value).byteValueExact());
                case "int16" -> typed(SchemaBuilder.int16(), place, value -> number(value).shortValueExact());
                default -> typed(SchemaBuilder.int32(), place, value -> number(value).intValueExact());
            };
            case INT64 -> typed(SchemaBuilder.int64(), place, value -> number(value).longValueExact());
            case FLOAT -> typed(SchemaBuilder.float32(), place,
                    it -> it instanceof Float ? it : Float.valueOf(it.toString()));
            case DOUBLE -> typed(SchemaBuilder.float64(), place,
                    it -> it instanceof Double ? it : Double.valueOf(it.toString()));
            case TEXT -> text(place);
            case BYTES -> typed(SchemaBuilder.bytes(), place, value -> Base64.getDecoder().decode((String) value));
            case DATE -> typed(Date.builder(), place, value -> inUtc(LocalDate.parse((String) value).atStartOfDay()));
        };
    }

    private static SinkType decimal(DataType.Decimal type, Declaration place) {
        SchemaBuilder builder = Decimal.builder(type.scale());
        if (type.precision() != SourceSchema.DEFAULT_PRECISION || place.connect().name() == null) {
            builder.parameter(ConnectMetadata.PRECISION, Integer.toString(type.precision()));
        }
        // Avro's decimals of hundreds of digits are decoded as Base64.
        return typed(builder, place, value -> value instanceof String text && type != DataType.Decimal.UNSIGNED_64
                ? new BigDecimal(new BigInteger(Base64.getDecoder().decode(text)), type.scale())
                : number(value).setScale(type.scale()));
    }

    private SinkType time(DataType.Time type, Declaration place) {
        if (type.digits() > 3 && !settings.cutsTimes()) return text(place);
        return switch (type.kind()) {
            case INSTANT -> typed(Timestamp.builder(), place,
                    value -> java.util.Date.from(OffsetDateTime.parse((String) value).toInstant()));
            // 24:00 is decoded as a number.
            case TIME_OF_DAY -> typed(Time.builder(), place, value -> value instanceof Long count
                    ? new java.util.Date(type.digits() == 3 ? count : count / 1_000)
                    : inUtc(LocalTime.parse((String) value).atDate(LocalDate.EPOCH)));
            default -> text(place);
        };
    }

    private SinkType logical(DataType.Logical type, Declaration place) {
        UnaryOperator<Object> meaning = value -> Optional.ofNullable(type.meaningOf(value))
                .orElseThrow(() -> new IllegalArgumentException(Printable.of(PlainJson.write(value)).toString()));
        String name = place.connect().name();
        // Sinks know Debezium's types by their names, and expect them as they are spelled.
        boolean isOfDebezium = name != null ? name.startsWith("io.debezium.")
                : type.spelled() instanceof DataType.Fields it && String.valueOf(it.name()).startsWith("io.debezium.");
        if (isOfDebezium) return convert(place.withType(type.spelled()));
        return switch (type.type().kind()) {
            case DECIMAL -> type.scale() == null
                    ? typed(SchemaBuilder.string(), place, it -> ((BigDecimal) meaning.apply(it)).toPlainString())
                    : typed(Decimal.builder(type.scale()), place,
                            it -> ((BigDecimal) meaning.apply(it)).setScale(type.scale()));
            case DATE -> typed(Date.builder(), place,
                    it -> isEmptyDate(it) ? null : java.util.Date.from((Instant) meaning.apply(it)));
            case TIMESTAMP -> typed(Timestamp.builder(), place, it -> java.util.Date.from((Instant) meaning.apply(it)));
            case TIME_OF_DAY -> type.type().isCount() || settings.cutsTimes()
                    ? typed(Time.builder(), place, it -> new java.util.Date(((Duration) meaning.apply(it)).toMillis()))
                    : typed(SchemaBuilder.string(), place,
                            it -> TimeValue.of(TimeValue.Kind.TIME_OF_DAY, (Duration) meaning.apply(it)).toString());
            case DURATION -> text(place);
        };
    }

    /// Whether this is a `google.type.Date` of which no part is set.
    private static boolean isEmptyDate(Object value) {
        return value instanceof Map<?, ?> parts && parts.values().stream().allMatch(BigDecimal.ZERO::equals);
    }

    private static java.util.Date inUtc(LocalDateTime time) {
        return java.util.Date.from(time.toInstant(ZoneOffset.UTC));
    }

    private static BigDecimal number(Object value) {
        return value instanceof Long whole ? BigDecimal.valueOf(whole) : PlainJson.number(value.toString());
    }

    private static SinkType text(Declaration place) {
        return typed(SchemaBuilder.string(), place, it -> it instanceof String ? it : PlainJson.write(it));
    }

    private SinkType json(Declaration place) {
        String name = path.isEmpty() ? "the whole value" : Printable.of(String.join(".", path)).toString();
        if (asJson.size() < NAMES_LOGGED) asJson.add(name);
        return withDefault(SchemaBuilder.string(), place, PlainJson::write);
    }

    private SinkType list(DataType.ListOf list, Declaration place) {
        if (list.element() instanceof DataType.Fields entry && isMap(place, entry) && mayExpand(entry)) {
            enclosing.add(entry);
            SinkType key = element(entry.declaration("key"));
            SinkType element = element(entry.declaration("value"));
            enclosing.remove(entry);
            return typed(SchemaBuilder.map(key.schema(), element.schema()), place, value -> {
                var entries = new LinkedHashMap<>();
                for (Object each : (List<?>) value) {
                    var both = (Map<?, ?>) each;
                    entries.put(key.value(both.get("key"), "a key"), element.value(both.get("value"), "a map"));
                }
                return entries;
            });
        }
        SinkType element = element(list.item());
        return typed(SchemaBuilder.array(element.schema()), place,
                value -> ((List<?>) value).stream().map(each -> element.value(each, "a list")).toList());
    }

    /// Whether a converter has written a map as a list, because its keys are not always texts.
    private static boolean isMap(Declaration list, DataType.Fields entry) {
        return entry.types().keySet().equals(Set.of("key", "value")) && ("map".equals(list.connect().type())
                || SourceSchema.UNNAMED_ENTRY.equals(entry.name())
                || SourceSchema.ENTRY.equals(entry.connect().type()));
    }

    private static SinkType map(SinkType element, Declaration place) {
        Schema key = place.connect().mapKey() == null ? Schema.STRING_SCHEMA : text(place.connect().mapKey()).schema();
        return typed(SchemaBuilder.map(key, element.schema()), place, value -> {
            var entries = new LinkedHashMap<Object, Object>((Map<?, ?>) value);
            entries.replaceAll((_, each) -> element.value(each, "a map"));
            return entries;
        });
    }

    private Map<String, SinkType> fields(DataType.Fields record) {
        var names = new ArrayList<>(record.types().keySet());
        names.sort(Comparator.comparing(each -> record.declaration(each).connect().index(),
                Comparator.nullsLast(Comparator.naturalOrder())));
        var fields = new LinkedHashMap<String, SinkType>();
        enclosing.add(record);
        String struct = nameOf(record);
        defaults.declare(struct, names);
        for (String each : names) {
            path.addLast(each);
            fields.put(each, field(record.declaration(each), defaults.of(struct, each)));
            path.removeLast();
        }
        enclosing.remove(record);
        return fields;
    }

    private SinkType field(Declaration place, OptionalDefaults.Showing showing) {
        if (showing == OptionalDefaults.Showing.SHOWN || place.isRequired()) return convert(place);
        SinkType type = convert(withoutDefault(place));
        Schema schema = type.schema();
        if (showing == OptionalDefaults.Showing.FOR_NEW_COLUMN && schema.type().isPrimitive()) {
            schema = new NewColumnSchema(convert(place).schema());
        }
        return new SinkType(schema, type.conversion(), defaultOf(type, place));
    }

    /// A record has one schema wherever it occurs, because Avro and Parquet allow no two of one name.
    private String nameOf(DataType.Fields record) {
        return record.name() == null ? String.join(".", path) : record.name();
    }

    private SinkType struct(DataType.Fields record, Declaration place) {
        Map<String, SinkType> fields = fields(record);
        SchemaBuilder builder = SchemaBuilder.struct().name(isFromConnect(record) ? null : record.name());
        if (path.isEmpty() && place.connect().version() == null) builder.version(version);
        fields.forEach((name, type) -> builder.field(name, type.schema()));
        described(builder, place);
        Schema schema = place.connect().hasDefault() ? new StructWithDefault(builder) : builder.build();
        List<SinkType> types = List.copyOf(fields.values());
        String structName = nameOf(record);
        var whole = new SinkType(schema, value -> {
            var struct = new Struct(schema);
            var given = (Map<?, ?>) unnamed(value);
            for (Field each : schema.fields()) {
                SinkType type = types.get(each.index());
                Object part = given.get(each.name());
                boolean isGiven = part != null || given.containsKey(each.name());
                Object converted = isGiven ? type.value(part, each.name()) : type.whenMissing();
                if (type.hasOptionalDefault()) defaults.meet(structName, each.name(), converted == null);
                struct.put(each, converted);
            }
            // An Avro record has only the fields of its schema.
            if (given instanceof NamedRecord || settings.ignoresUndeclaredFields()) return struct;
            given.forEach((name, part) -> {
                if (part != null && !fields.containsKey(name)) throw undeclared((String) name);
            });
            return struct;
        });
        if (schema instanceof StructWithDefault it) tellDefault(whole, place, it::setDefault);
        return new SinkType(schema, whole.conversion());
    }

    private DataException undeclared(String name) {
        return new DataException("a record has the field " + Printable.of(name) + ", which its schema does not declare,"
                + " so the sink would not get it. To go on without such fields, set "
                + settings.fullName(ConverterSettings.IGNORE_UNDECLARED) + "=true");
    }

    private static SinkType typed(SchemaBuilder builder, Declaration place, UnaryOperator<Object> conversion) {
        return withDefault(builder, place, value -> conversion.apply(unnamed(value)));
    }

    private static SinkType withDefault(SchemaBuilder builder, Declaration place, UnaryOperator<Object> conversion) {
        tellDefault(new SinkType(described(builder, place).build(), conversion), place, builder::defaultValue);
        return new SinkType(builder.build(), conversion);
    }

    private static void tellDefault(SinkType type, Declaration place, Consumer<Object> schema) {
        Object value = defaultOf(type, place);
        try {
            if (value != null) schema.accept(value);
        } catch (DataException _) {
            warnOfMisfit(place);
        }
    }

    /// Returns null if there is no default, or it does not fit.
    private static Object defaultOf(SinkType type, Declaration place) {
        try {
            return place.connect().hasDefault() ? type.value(place.defaultValue().get(), "a default") : null;
        } catch (DataException _) {
            warnOfMisfit(place);
            return null;
        }
    }

    private static void warnOfMisfit(Declaration place) {
        LOG.warn("The sink is not told of the default {}, which does not fit its type",
                Printable.of(PlainJson.write(place.defaultValue().get())));
    }

    private static Object unnamed(Object value) {
        return value instanceof NamedBranch branch ? branch.value() : value;
    }

    /// Adds what a source has noted in the schema. Sinks recognize logical types by it, such as Debezium's times.
    private static SchemaBuilder described(SchemaBuilder builder, Declaration place) {
        ConnectMetadata noted = place.connect();
        if (builder.name() == null) builder.name(noted.name());
        if (builder.version() == null) builder.version(noted.version());
        builder.doc(noted.doc()).parameters(noted.parameters());
        // A sink can add a column only if it is optional or has a default.
        boolean isRequired = place.isRequired() && (noted.hasDefault() || place.defaultValue().get() == null);
        return isRequired ? builder : builder.optional();
    }
}
