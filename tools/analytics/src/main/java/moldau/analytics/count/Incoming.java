package moldau.analytics.count;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import moldau.client.common.errors.SerializationException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// A parsed record of the input topic: a page view, or a dead letter that says why the record is invalid.
///
/// @param view null for a dead letter
/// @param deadLetter JSON with the reason and the start of the record; null for a page view
public record Incoming(String visitor, PageView view, byte[] deadLetter) {
    /// What becomes of a record.
    public enum Outcome { PERSON, BOT, DEAD_LETTER }

    /// A dead letter quotes only so much. If the broker rejected it as too large, the transaction would never commit.
    private static final int QUOTED_BYTES_MAX = 8 << 10;
    private static final JsonFactory JSON = new JsonFactory();

    static Incoming parse(byte[] key, byte[] value, String defaultSite) {
        if (value == null) return rejected("the record has no value", key, null);
        try {
            PageView view = PageView.parse(value, defaultSite);
            if (key == null || key.length == 0) return rejected("the record has no key for its visitor", key, value);
            return new Incoming(PageView.cut(new String(key, UTF_8)), view, null);
        } catch (SerializationException e) {
            return rejected(e.getMessage(), key, value);
        }
    }

    Outcome outcome() {
        return view == null ? Outcome.DEAD_LETTER : view.isBot() ? Outcome.BOT : Outcome.PERSON;
    }

    private static Incoming rejected(String reason, byte[] key, byte[] value) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartObject();
            json.writeStringProperty("reason", quoted(reason.getBytes(UTF_8)));
            json.writeStringProperty("key", quoted(key));
            json.writeStringProperty("value", quoted(value));
            json.writeEndObject();
        }
        return new Incoming("", null, bytes.toByteArray());
    }

    private static String quoted(byte[] bytes) {
        return bytes == null ? null : new String(bytes, 0, Math.min(bytes.length, QUOTED_BYTES_MAX), UTF_8);
    }
}
