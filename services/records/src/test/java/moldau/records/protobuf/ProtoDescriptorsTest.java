package moldau.records.protobuf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.records.format.ParsedSchema;
import moldau.records.subject.SchemaType;
import org.junit.jupiter.api.Test;

/// From text to descriptor and back.
class ProtoDescriptorsTest {
    /// This is in the normal form.
    private static final String PAY = """
            syntax = "proto3";
            package shop;
            import "confluent/meta.proto";
            import "google/protobuf/descriptor.proto";
            option java_package = "com.shop";
            message Pay {
              option (confluent.message_meta) = { doc: "A \\"payment\\"", params: [{ key: "a", value: "b" }] };
              .shop.State state = 1 [deprecated = true, (shop.weight) = -3];
              map<string, .shop.Pay.Card> cards = 2;
              optional string holder_name = 3 [(confluent.field_meta) = { tags: ["PII", "NAME"] }, json_name = "who"];
              oneof by {
                .shop.Pay.Card card = 4;
              }
              message Card {
              }
              reserved 7 to 9;
              reserved "old";
            }
            enum State {
              OPEN = 0;
              LOST = -1 [deprecated = true];
              reserved 5;
            }
            extend .google.protobuf.FieldOptions {
              int32 weight = 50000;
            }
            service Till {
              rpc Take (stream .shop.Pay) returns (.shop.Pay.Card) {
                option deprecated = true;
              }
            }
            """;

    private static ParsedSchema parse(String text) {
        return SchemaType.PROTOBUF.parse(text, new LinkedHashMap<>());
    }

    private static FileDescriptorProto serialized(String text) throws InvalidProtocolBufferException {
        return FileDescriptorProto.parseFrom(Base64.getDecoder().decode(parse(text).formatted("serialized")));
    }

    @Test
    void everyFieldHasItsTypeAndItsOptions() throws InvalidProtocolBufferException {
        DescriptorProto pay = serialized(PAY.replace(".shop.", "")).getMessageType(0);

        assertEquals(List.of("TYPE_ENUM .shop.State state", "TYPE_MESSAGE .shop.Pay.CardsEntry cards",
                "TYPE_STRING  who", "TYPE_MESSAGE .shop.Pay.Card card"), pay.getFieldList().stream()
                .map(each -> each.getType() + " " + each.getTypeName() + " " + each.getJsonName()).toList());
        assertEquals(".shop.Pay.Card", pay.getNestedType(1).getField(1).getTypeName());
        assertEquals(List.of(-3L), pay.getField(0).getOptions().getUnknownFields().getField(50000).getVarintList());
        assertEquals("\u001a\u0003PII\u001a\u0004NAME", pay.getField(2).getOptions().getUnknownFields().getField(1088)
                .getLengthDelimitedList().getFirst().toStringUtf8());
    }

    @Test
    void aDescriptorLosesNothingOfItsText() {
        assertEquals(PAY, parse(parse(PAY).formatted("serialized")).text(true));
    }

    @Test
    void theNormalFormDoesNotDependOnHowAFileIsWritten() {
        assertEquals(PAY, parse(PAY.replace(".shop.Pay.Card", "Card").replace("(Card)", "(Pay.Card)")
                .replace("deprecated = true, (shop.weight) = -3", "(weight) = -3, deprecated = true")
                .replace("(confluent.field_meta) = { tags: [\"PII\", \"NAME\"] }",
                        "(confluent.field_meta).tags = \"PII\", (confluent.field_meta).tags = \"NAME\"")).text(true));
    }

    @Test
    void proto2KeepsItsGroupsDefaultsAndExtensions() {
        String normal = """
                syntax = "proto2";
                message M {
                  optional bytes raw = 1 [default = "\\000\\377a"];
                  required string name = 2 [default = "a\\012\\"b"];
                  repeated group Item = 3 {
                    optional int32 count = 4 [default = -1];
                  }
                  extensions 100 to 536870911;
                }
                extend .M {
                  optional .M more = 100;
                }
                """;
        assertEquals(normal, parse(normal.replace("536870911", "max")).text(true));
    }

    @Test
    void whatNamesSomethingMissingIsKeptInTheTextOnly() throws InvalidProtocolBufferException {
        String option = "syntax = \"proto3\"; message M { int32 a = 1 [(pii) = { level: HIGH }]; }";
        assertTrue(parse(option).text(true).contains("[(pii) = { level: HIGH }]"));
        assertFalse(serialized(option).toString().contains("pii"));
        String service = "message M {} service S { rpc Ask (Missing) returns (M); }";
        assertEquals(service, parse(service).text(true));
        assertEquals(1, serialized(service).getMessageTypeCount());
    }

    @Test
    void allOfGoogleTypeIsBuiltIn() {
        for (String type : List.of("CalendarPeriod", "Color", "Date", "DateTime", "DayOfWeek", "Decimal", "Expr",
                "Fraction", "Interval", "LatLng", "LocalizedText", "Money", "Month", "PhoneNumber", "PostalAddress",
                "Quaternion", "TimeOfDay")) {
            boolean isJoined = List.of("DateTime", "DayOfWeek", "LatLng", "TimeOfDay").contains(type);
            String file = (isJoined ? type : type.replaceAll("(.)([A-Z])", "$1_$2")).toLowerCase();
            parse("import \"google/type/%s.proto\"; message M { optional google.type.%s it = 1; }"
                    .formatted(file, type));
        }
        assertThrows(IllegalArgumentException.class, () -> parse("import \"google/type/../rpc/code.proto\";"));
    }
}
