package moldau.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import moldau.client.Event;
import moldau.records.value.RecordEncoder;
import moldau.wire.batch.Header;
import moldau.wire.batch.SchemaMark;
import org.junit.jupiter.api.Test;

class EncodingsTest {
    private static final RecordEncoder ENCODER = _ -> SchemaMark.before(7, new byte[0]);

    private static List<String> headersAfter(Encodings encodings) {
        List<Header> headers = Stream.of("__key_schema_id", "trace", "__value_schema_id", "apicurio.value.globalId")
                .map(name -> Header.of(name, new byte[8])).toList();
        var event = new Event("orders", Event.ANY, Event.NOW, new byte[] {'1'}, new byte[] {'2'}, headers);
        return encodings.apply(event, 1).headers().stream().map(Header::key).toList();
    }

    @Test
    void whatIsEncodedAgainLosesTheHeaderThatNamesItsFormerSchema() {
        assertEquals(List.of("__key_schema_id", "trace"), headersAfter(new Encodings(null, ENCODER)));
        assertEquals(List.of("trace", "__value_schema_id", "apicurio.value.globalId"),
                headersAfter(new Encodings(ENCODER, null)));
    }
}
