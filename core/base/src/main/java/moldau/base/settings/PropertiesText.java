package moldau.base.settings;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import moldau.base.Utf8Text;
import moldau.base.fault.Malformed;

/// Text in the format of `.properties` files: `key=value`, `#` and `!` comments, `\` escapes and
/// continued lines.
public final class PropertiesText {
    private PropertiesText() {}

    /// As [#parse(String)], of a file in UTF-8, or else in Latin-1, which is Kafka's encoding for these files.
    ///
    /// @throws Malformed if the file is in neither
    public static Map<String, String> parse(byte[] file) {
        try {
            return parse(Utf8Text.of(file));
        } catch (CharConversionException notUtf8) {
            String text = new String(file, StandardCharsets.ISO_8859_1);
            // Any bytes pass for Latin-1. The zeros of UTF-16, or a byte-order mark, would become parts of the keys.
            if (text.indexOf(0) < 0 && Utf8Text.markLength(file, 0, file.length) == 0) return parse(text);
            throw new Malformed(notUtf8.getMessage());
        }
    }

    /// Keys and values in the order of the file; of a repeated key the last value counts.
    ///
    /// @throws Malformed if a Unicode escape is broken
    public static Map<String, String> parse(String text) {
        Ordered properties = new Ordered();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException broken) {
            throw new Malformed("not a properties text: " + broken.getMessage());
        } catch (IOException impossible) {
            throw new AssertionError(impossible);
        }
        return properties.inOrder;
    }

    /// The JDK's reader, which defines the format, made to keep the order.
    private static final class Ordered extends Properties {
        private static final long serialVersionUID = 1;

        private final transient Map<String, String> inOrder = new LinkedHashMap<>();

        @Override
        public synchronized Object put(Object key, Object value) {
            inOrder.remove((String) key);
            return inOrder.put((String) key, (String) value);
        }
    }
}
