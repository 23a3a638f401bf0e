package moldau.demo;

import java.io.ByteArrayOutputStream;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Somebody opened a page, or did something there. In the topic it is JSON; the key is the visitor.
///
/// @param source where the visitor came from; empty if the address was typed in
/// @param country two letters; empty if unknown
/// @param device `Phone`, `Computer` or `Tablet`
/// @param step of the way to a paid order, such as `Paid`; empty for only looking
/// @param cents that were paid; else 0
/// @param isBot whether it is a program that reads pages
record PageView(
        String page, String source, String country, String device, String step, long cents,
        boolean isBot) {
    static final Serde<PageView> SERDE = Serdes.serdeFrom(
            (_, view) -> view == null ? null : view.json(),
            (_, bytes) -> bytes == null ? null : of(bytes));
    private static final JsonFactory JSON = new JsonFactory();

    byte[] json() {
        var bytes = new ByteArrayOutputStream(128);
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartObject();
            json.writeStringProperty("page", page);
            if (!source.isEmpty()) json.writeStringProperty("source", source);
            if (!country.isEmpty()) json.writeStringProperty("country", country);
            json.writeStringProperty("device", device);
            if (!step.isEmpty()) json.writeStringProperty("step", step);
            if (cents != 0) json.writeNumberProperty("cents", cents);
            if (isBot) json.writeBooleanProperty("bot", true);
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    /// @throws SerializationException if it is none
    static PageView of(byte[] bytes) {
        String page = "";
        String source = "";
        String country = "";
        String device = "Computer";
        String step = "";
        long cents = 0;
        boolean isBot = false;
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), bytes)) {
            if (json.nextToken() != JsonToken.START_OBJECT) throw new SerializationException("expected a JSON object");
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                json.nextToken();
                switch (name) {
                    case "page" -> page = json.getString();
                    case "source" -> source = json.getString();
                    case "country" -> country = json.getString();
                    case "device" -> device = json.getString();
                    case "step" -> step = json.getString();
                    case "cents" -> cents = json.getLongValue();
                    case "bot" -> isBot = json.getBooleanValue();
                    default -> json.skipChildren();
                }
            }
        } catch (JacksonException e) {
            throw new SerializationException("invalid page view: " + e.getOriginalMessage(), e);
        }
        if (page == null || page.isEmpty()) throw new SerializationException("a page view must have the field page");
        return new PageView(page, text(source), text(country), text(device), text(step), cents, isBot);
    }

    private static String text(String value) {
        return value == null ? "" : value;
    }
}
