package moldau.records.value;

import java.io.StringWriter;
import java.math.BigDecimal;
import moldau.records.format.BoxingSink;
import moldau.records.format.ValueType;
import moldau.records.json.PlainJson;
import tools.jackson.core.JsonGenerator;

/// The sink that writes a value as JSON. Times are ISO 8601, bytes are Base64, and NaN and the infinities have quotes.
final class JsonText implements BoxingSink {
    private final StringWriter text = new StringWriter();
    private final JsonGenerator json = PlainJson.generator(text);
    private final boolean namesBranches;

    JsonText(boolean namesBranches) {
        this.namesBranches = namesBranches;
    }

    /// Ends the writing.
    String finish() {
        json.close();
        return PlainJson.withHalvesEscaped(text.toString());
    }

    @Override
    public void put(Object scalar) {
        PlainJson.write(json, scalar);
    }

    @Override
    public void integer(long value) {
        json.writeNumber(value);
    }

    @Override
    public void decimal(BigDecimal value) {
        boolean hasFewPlaces = value.scale() >= 0 && value.scale() <= ValueType.Decimal.USUAL_DIGITS_MAX;
        json.writeNumber(hasFewPlaces ? value.toPlainString() : value.toString());
    }

    @Override
    public void text(String value) {
        json.writeString(value);
    }

    @Override
    public void beginList() {
        json.writeStartArray();
    }

    @Override
    public void endList() {
        json.writeEndArray();
    }

    @Override
    public void beginObject(String typeName) {
        json.writeStartObject();
    }

    @Override
    public boolean field(String name) {
        json.writeName(name);
        return true;
    }

    @Override
    public void endObject() {
        json.writeEndObject();
    }

    @Override
    public boolean namesBranches() {
        return namesBranches;
    }

    @Override
    public void beginBranch(String name) {
        json.writeStartObject().writeName(name);
    }

    @Override
    public void endBranch() {
        json.writeEndObject();
    }
}
