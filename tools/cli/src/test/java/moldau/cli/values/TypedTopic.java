package moldau.cli.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.cli.values.Meaning.Spelling;
import moldau.records.json.PlainJson;

/// Random records of a random schema that has each meaning in each of a format's spellings.
final class TypedTopic {
    private static final int RECORDS = 12;

    enum Format { AVRO, PROTOBUF, JSON_SCHEMA, CONNECT, PLAIN }

    /// A value is the field itself, the member `v` of a record, or the one element of a list.
    enum Place { TOP, RECORD, LIST }

    record Field(String name, Place place, Meaning meaning, Spelling spelling, List<Object> values) {
        /// As a condition names it.
        String path() {
            return name + (place == Place.TOP ? "" : place == Place.RECORD ? ".v" : ".0");
        }

        String inSql() {
            return name + (place == Place.TOP ? "" : place == Place.RECORD ? ".v" : "[1]");
        }

        private Object stored(int record) {
            Object stored = spelling.stored().apply(values.get(record));
            return place == Place.TOP ? stored : place == Place.RECORD ? Map.of("v", stored) : List.of(stored);
        }

        /// Each template has `T` for the value's type, and `N` for the field's name.
        private String declared(String top, String inRecord, String inList) {
            return (place == Place.TOP ? top : place == Place.RECORD ? inRecord : inList).replace("N", name)
                    .replace("T", spelling.declared());
        }
    }

    final List<Field> fields = new ArrayList<>();
    private final Format format;

    TypedTopic(Format format, Scalars scalars) {
        this.format = format;
        for (Meaning meaning : Meaning.values()) {
            for (Spelling each : spellings(meaning)) {
                fields.add(new Field("f" + fields.size(), scalars.pick(List.of(Place.values())), meaning, each,
                        Stream.generate(() -> meaning.random.apply(scalars)).limit(RECORDS).toList()));
            }
        }
        Collections.shuffle(fields, scalars.random());
    }

    private List<Spelling> spellings(Meaning meaning) {
        return switch (format) {
            case AVRO -> meaning.inAvro();
            case PROTOBUF -> meaning.inProtobuf();
            case JSON_SCHEMA -> meaning.inJsonSchema();
            case CONNECT -> meaning.inConnect();
            case PLAIN -> meaning.withoutSchema();
        };
    }

    String schema() {
        return (switch (format) {
            case AVRO -> "{'type':'record','name':'Row','fields':[" + joined("{'name':'N','type':['null',T]}",
                    "{'name':'N','type':{'type':'record','name':'Of_N','fields':[{'name':'v','type':T}]}}",
                    "{'name':'N','type':{'type':'array','items':T}}") + "]}";
            case JSON_SCHEMA -> "{'type':'object','properties':{" + joined("'N':T",
                    "'N':{'type':'object','properties':{'v':T}}", "'N':{'type':'array','items':T}") + "}}";
            case CONNECT -> "{'type':'struct','fields':[" + joined("{T,'field':'N'}",
                    "{'type':'struct','fields':[{T,'field':'v'}],'field':'N'}",
                    "{'type':'array','items':{T},'field':'N'}") + "]}";
            case PROTOBUF -> """
                    syntax = 'proto3'; import 'google/protobuf/timestamp.proto'; import 'google/type/date.proto';
                    import 'google/protobuf/wrappers.proto'; import 'google/type/timeofday.proto';
                    message Row {""" + IntStream.range(0, fields.size()).mapToObj(i -> fields.get(i).declared(
                    "T N", "message Of_N { T v = 1; } Of_N N", "repeated T N") + " = " + (i + 1) + ";")
                    .collect(Collectors.joining("\n")) + "}";
            case PLAIN -> "";
        }).replace('\'', '"');
    }

    private String joined(String top, String inRecord, String inList) {
        return fields.stream().map(each -> each.declared(top, inRecord, inList)).collect(Collectors.joining(","));
    }

    /// The records as JSON, with their values in the stored form.
    List<String> records() {
        return IntStream.range(0, RECORDS).mapToObj(i -> {
            var record = new LinkedHashMap<String, Object>();
            for (Field each : fields) record.put(each.name, each.stored(i));
            String json = PlainJson.write(record);
            return format == Format.CONNECT ? "{\"schema\":" + schema() + ",\"payload\":" + json + "}" : json;
        }).toList();
    }
}
