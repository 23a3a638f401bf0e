package moldau.records.value;

import java.io.StringWriter;
import java.math.BigDecimal;
import moldau.records.format.TimeValue;
import moldau.records.format.ValueSink;
import moldau.records.format.ValueType;
import moldau.records.json.PlainJson;
import tools.jackson.core.JsonGenerator;

/// The sink that writes a value as JSON. Times are ISO 8601, bytes are Base64, and NaN and the infinities have quotes.
final class JsonText implements ValueSink {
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
    public void nothing() {
        json.writeNull();
    }

    @Override
    public void bool(boolean value) {
        json.writeBoolean(value);
    }

    @Override
    public void integer(long value) {
        json.writeNumber(value);
    }

    @Override
    public void real(double value) {
        json.writeNumber(value);
    }

    @Override
    public void real(float value) {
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
    public void bytes(byte[] value) {
        json.writeBinary(value);
    }

    @Override
    public void time(TimeValue.Kind kind, long seconds, int nanos) {
        json.writeString(new TimeValue(kind, seconds, nanos).toString());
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
