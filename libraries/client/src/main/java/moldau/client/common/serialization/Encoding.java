package moldau.client.common.serialization;

import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Map;
import moldau.client.common.errors.SerializationException;

/// The charset that settings choose for texts: `key.<part>.encoding` or `value.<part>.encoding`
/// before `<part>.encoding`, where the part is `serializer` or `deserializer`; UTF-8 without them.
final class Encoding {
    private Encoding() {
    }

    static Charset of(Map<String, ?> configs, boolean isKey, String part) {
        String name = (isKey ? "key." : "value.") + part + ".encoding";
        Object value = configs.get(name);
        if (value == null) {
            name = part + ".encoding";
            value = configs.get(name);
        }
        if (!(value instanceof String charset)) {
            return StandardCharsets.UTF_8;
        }
        try {
            return Charset.forName(charset);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException _) {
            throw new SerializationException(name + " is " + charset
                    + ", but this Java knows no such charset; UTF-8 is one that it knows.");
        }
    }
}
