package moldau.records.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import moldau.records.subject.SchemaType;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// A version is compatible only if each stored value keeps its meaning. Each line says whether the later schema keeps
/// or changes the values of the earlier one, and then has both. Single quotes stand for double ones.
class KeptMeaningTest {
    private static final String AVRO = """
            changes | DECIMAL(12,2) | DECIMAL(12,4)
            changes | DECIMAL(12,2) | DECIMAL(11,2)
            keeps   | DECIMAL(12,2) | DECIMAL(14,2)
            changes | DECIMAL(3,-2) | DECIMAL(3,-1)
            changes | DECIMAL(3,-2) | DECIMAL(2,-2)
            changes | DECIMAL(12,2) | 'bytes'
            changes | DECIMAL(12,2) | 'string'
            changes | 'string' | DECIMAL(12,2)
            changes | DECIMAL(12,2) | bytes:big-decimal
            keeps   | DECIMAL(12,2) | {OF_CONNECT:{'scale':'2'}}
            changes | DECIMAL(12,2) | {OF_CONNECT:{'scale':'3'}}
            changes | long:timestamp-millis | long:timestamp-micros
            changes | long:timestamp-millis | long:local-timestamp-millis
            changes | long:timestamp-micros | long:time-micros
            changes | long:timestamp-millis | 'long'
            changes | 'long' | long:timestamp-millis
            changes | int:date | long:timestamp-millis
            changes | int:time-millis | long:time-micros
            changes | long@Timestamp | long@MicroTimestamp
            changes | long@MicroTime | long@MicroDuration
            changes | int@Date | long@Timestamp
            changes | long@Timestamp | long:timestamp-millis
            keeps   | long@MicroTimestamp | long:local-timestamp-micros
            keeps   | int@Date | int:date
            changes | string@ZonedTime | string@ZonedTimestamp
            changes | string@IsoTimestamp | string@ZonedTimestamp
            changes | 'string' | string@ZonedTimestamp
            keeps   | string@ZonedTimestamp | 'string'
            changes | 'string' | string:uuid
            keeps   | string:uuid | 'string'
            keeps   | 'string' | string:varchar
            keeps   | 'int' | 'long'
            keeps   | 'int' | 'double'
            keeps   | 'float' | 'double'
            keeps   | 'string' | 'bytes'
            changes | 'int' | 'float'
            changes | 'long' | 'float'
            changes | 'long' | 'double'
            changes | 'bytes' | 'string'
            changes | 'int' | {'type':'int','connect.type':'int16'}
            keeps   | {'type':'int','connect.type':'int16'} | 'float'
            changes | 'int' | ['float','long']
            keeps   | 'int' | ['long','float']
            keeps   | 'long' | ['double','long']
            """.replace("OF_CONNECT", "'type':'bytes','connect.name':'CONNECT.Decimal','connect.parameters'");
    /// Places for a type. Aliases rename a field or a record in the later schema.
    private static final List<String> AVRO_PLACES = List.of("%s", "['null',%s]", "{'type':'array','items':%s}",
            "{'type':'map','values':['null',%s]}",
            "{'type':'record','name':'R','fields':[{'name':'NAME','aliases':['old'],'type':%s}]}",
            "['null',{'type':'record','name':'NAME','aliases':['old'],'fields':[{'name':'a','type':%s}]}]");
    private static final String JSON = """
            changes | integer@Timestamp | integer@MicroTimestamp
            changes | integer@Date | {'type':'integer'}
            changes | {'type':'integer'} | integer@Date
            keeps   | integer@Date | {'type':'integer','title':'CONNECT.Date'}
            changes | string@ZonedTime | string@ZonedTimestamp
            keeps   | {'type':'string','format':'date-time'} | {'type':'string'}
            changes | DECIMAL(12,2) | DECIMAL(12,4)
            changes | DECIMAL(12,2) | DECIMAL(11,2)
            keeps   | DECIMAL(12,2) | DECIMAL(14,2)
            keeps   | {'type':'integer','title':'a'} | {'type':'number','title':'b'}
            keeps   | {'type':'integer','connect.type':'int32'} | {'type':'integer','connect.type':'int64'}
            changes | {'type':'integer','connect.type':'int64'} | {'type':'integer','connect.type':'int32'}
            changes | {'type':'integer','connect.type':'int64'} | {'type':'number','connect.type':'float64'}
            changes | {'type':'number','connect.type':'float64'} | {'type':'number','connect.type':'float32'}
            changes | {'type':'string'} | {'type':'string','connect.type':'bytes'}
            """;
    private static final List<String> JSON_PLACES = List.of("%s", "{'oneOf':[{'type':'null'},%s]}",
            "{'type':'array','items':%s}", "{'additionalProperties':%s}",
            "{'properties':{'a':{'title':'NAME','allOf':[{'$ref':'#/$defs/a'}]},'b':{'$ref':'#'}},'$defs':{'a':%s}}",
            "{'oneOf':[{'properties':{'is':{'const':1},'a':%s}},{'properties':{'is':{'const':2},'a':integer@Time}}]}");
    private static final String PROTOBUF = """
            keeps   | int32 a = 1; | int64 a = 1;
            keeps   | uint32 a = 1; | int64 a = 1;
            keeps   | sint32 a = 1; | sint64 a = 1;
            keeps   | string a = 1; | repeated bytes a = 1;
            changes | int64 a = 1; | int32 a = 1;
            changes | uint64 a = 1; | int64 a = 1;
            changes | int32 a = 1; | uint32 a = 1;
            changes | fixed64 a = 1; | sfixed64 a = 1;
            changes | int32 a = 1; | bool a = 1;
            changes | bytes a = 1; | string a = 1;
            changes | map<int64, string> a = 1; | map<int32, string> a = 1;
            changes | repeated string a = 1; | string a = 1;
            changes | repeated M a = 1; | M a = 1;
            changes | int32 a = 1; | int32 a = 2;
            changes | int32 a = 1; int32 b = 2; | int32 b = 1; int32 a = 2;
            changes | E e = 1; enum E { Z = 0; A = 1; } | E e = 1; enum E { Z = 0; }
            keeps   | E e = 1; enum E { Z = 0; A = 1; } | E e = 1; enum E { Z = 0; reserved 1; }
            keeps   | E e = 1; enum E { Z = 0; A = 1; } | E e = 1; enum E { Z = 0; RENAMED = 1; }
            changes | E e = 1; enum E { Z = 0; A = 1; } | E e = 1; enum E { Z = 0; NEW = 1; A = 2; }
            changes | message A {} | message B {} message A {}
            keeps   | A a = 1; message A {} | A a = 1; B b = 2; message B {} message A {}
            keeps   | message A {} | map<string, int32> a = 1; message A {} message B {}
            changes | DECIMAL(12,2) | DECIMAL(12,4)
            keeps   | DECIMAL(12,2) | DECIMAL(14,2)
            keeps   | confluent.type.Decimal a = 1; | DECIMAL(12,2)
            """;

    private static ParsedSchema parse(SchemaType type, String text) {
        String decimal = switch (type) {
            case AVRO -> "{'type':'bytes','logicalType':'decimal','precision':$1,'scale':$2}";
            case JSON -> "{'type':'number','title':'CONNECT.Decimal','connect.type':'bytes',"
                    + "'connect.parameters':{'connect.decimal.precision':'$1','scale':'$2'}}";
            case PROTOBUF -> "confluent.type.Decimal a = 1 [(confluent.field_meta) ="
                    + " {params: [{key: 'precision', value: '$1'}, {key: 'scale', value: '$2'}]}];";
        };
        String name = type == SchemaType.AVRO ? "connect.name" : "title";
        return type.parse(text.replaceAll("DECIMAL\\((\\d+),(-?\\d+)\\)", decimal)
                .replaceAll("(\\w+):([a-z][a-z-]+)", "{'type':'$1','logicalType':'$2'}")
                .replaceAll("(\\w+)@(\\w+)", "{'type':'$1','" + name + "':'io.debezium.time.$2'}")
                .replace("CONNECT", "org.apache.kafka.connect.data").replace('\'', '"'), new LinkedHashMap<>());
    }

    private static Stream<DynamicTest> cases(Stream<String> lines, SchemaType type, UnaryOperator<String> whole) {
        return lines.map(line -> DynamicTest.dynamicTest(whole.apply("...") + " " + line, () -> {
            String[] cells = line.split(" *\\| ");
            ParsedSchema earlier = parse(type, whole.apply(cells[1]).replace("NAME'", "old'"));
            ParsedSchema later = parse(type, whole.apply(cells[2]).replace("NAME'", "later'"));
            List<Conflict> found = later.conflicts(earlier, new Comparison(true, false));
            assertEquals(cells[0], found.isEmpty() ? "keeps"
                    : found.stream().allMatch(Conflict::changesValues) ? "changes" : "fails", line + " " + found);
        }));
    }

    @TestFactory
    Stream<DynamicTest> inAvro() {
        // A union cannot hold another one.
        return AVRO_PLACES.stream().flatMap(place -> cases(
                AVRO.lines().filter(each -> !each.contains("[") || !place.contains(",%s]")), SchemaType.AVRO,
                place::formatted));
    }

    @TestFactory
    Stream<DynamicTest> inJsonSchema() {
        return JSON_PLACES.stream().flatMap(place -> cases(JSON.lines(), SchemaType.JSON, place::formatted));
    }

    @TestFactory
    Stream<DynamicTest> inProtobuf() {
        String head = "syntax='proto3'; import 'confluent/meta.proto'; import 'confluent/type/decimal.proto';";
        return Stream.concat(cases(PROTOBUF.lines(), SchemaType.PROTOBUF, it -> head + "message M {" + it + "}"),
                cases("""
                        changes | message M {} | message N {} message M {}
                        changes | message M {} message N { optional M m = 1; } | message N {} message M {}
                        keeps   | message M {} | enum E { Z = 0; } message M {} message N {}
                        changes | message M { optional int32 a = 1 [default=5]; } | message M { optional int32 a = 1; }
                        keeps   | message M { optional int32 a = 1 [default=0]; } | message M { optional int64 a = 1; }
                        """.lines(), SchemaType.PROTOBUF, it -> it));
    }
}
