package moldau.cli.terminal;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import moldau.records.json.PlainJson;
import tools.jackson.core.io.SerializedString;

/// The fields of an object of JSON, in their order. It prints as one line, as `-o json` wants it.
public final class JsonObject extends LinkedHashMap<String, Object> {
    private static final long serialVersionUID = 1;

    /// @param value what [PlainJson#write] takes; null becomes `null`
    public JsonObject with(String name, Object value) {
        put(name, value);
        return this;
    }

    /// Writes the number without an exponent, so that scripts can read a whole one as an integer.
    public JsonObject with(String name, BigDecimal number) {
        return withJson(name, number == null ? "null" : number.toPlainString());
    }

    /// @param json one value, written already
    public JsonObject withJson(String name, String json) {
        return with(name, new SerializedString(json));
    }

    @Override
    public String toString() {
        return PlainJson.write(this);
    }
}
