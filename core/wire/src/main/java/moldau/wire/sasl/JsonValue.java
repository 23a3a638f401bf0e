package moldau.wire.sasl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import moldau.base.fault.Malformed;

/// Parses untrusted JSON (RFC 8259): tokens, keys and responses of identity providers. Objects become maps, and numbers
/// become doubles. Duplicate names and nesting beyond [#DEPTH_MAX] are rejected (T8).
public final class JsonValue {
    private static final int DEPTH_MAX = 16;

    private final String text;
    private int at;

    private JsonValue(String text) {
        this.text = text;
    }

    /// Parses a JSON object.
    ///
    /// @throws Malformed if the text is anything else
    public static Map<String, Object> object(String text) {
        var json = new JsonValue(text);
        Object value = json.value(0);
        json.skip();
        if (json.at < text.length()) throw json.wrong("nothing more");
        if (!(value instanceof Map<?, ?>)) throw json.wrong("an object");
        @SuppressWarnings("unchecked")
        var object = (Map<String, Object>) value;
        return object;
    }

    private Object value(int depth) {
        if (depth > DEPTH_MAX) throw wrong("less depth");
        skip();
        return switch (peek()) {
            case '{' -> object(depth);
            case '[' -> list(depth);
            case '"' -> string();
            case 't' -> word("true", true);
            case 'f' -> word("false", false);
            case 'n' -> word("null", null);
            default -> number();
        };
    }

    private Map<String, Object> object(int depth) {
        var object = new LinkedHashMap<String, Object>();
        at++;
        skip();
        while (peek() != '}') {
            if (!object.isEmpty()) take(',');
            skip();
            if (peek() != '"') throw wrong("a name");
            String name = string();
            skip();
            take(':');
            if (object.containsKey(name)) throw wrong("no duplicate names");
            object.put(name, value(depth + 1));
            skip();
        }
        at++;
        return object;
    }

    private List<Object> list(int depth) {
        var list = new ArrayList<Object>();
        at++;
        skip();
        while (peek() != ']') {
            if (!list.isEmpty()) take(',');
            list.add(value(depth + 1));
            skip();
        }
        at++;
        return list;
    }

    private String string() {
        var string = new StringBuilder();
        at++;
        while (peek() != '"') {
            char each = text.charAt(at++);
            if (each < ' ') throw wrong("no control characters in a string");
            string.append(each == '\\' ? escaped() : each);
        }
        at++;
        return string.toString();
    }

    private char escaped() {
        char letter = peek();
        at++;
        return switch (letter) {
            case '"', '\\', '/' -> letter;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> {
                if (at + 4 > text.length() || !text.substring(at, at + 4).matches("[0-9a-fA-F]{4}")) {
                    throw wrong("four digits");
                }
                at += 4;
                yield (char) Integer.parseInt(text.substring(at - 4, at), 16);
            }
            default -> throw wrong("a valid escape sequence");
        };
    }

    private Object word(String word, Object value) {
        if (!text.startsWith(word, at)) throw wrong("a value");
        at += word.length();
        return value;
    }

    private Double number() {
        int begin = at;
        while (at < text.length() && "+-.eE0123456789".indexOf(text.charAt(at)) >= 0) at++;
        String number = text.substring(begin, at);
        boolean isOne = number.length() <= 40 && number.matches("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");
        if (!isOne) throw wrong("a value");
        return Double.valueOf(number);
    }

    private void skip() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) at++;
    }

    private char peek() {
        if (at >= text.length()) throw wrong("more");
        return text.charAt(at);
    }

    private void take(char letter) {
        if (peek() != letter) throw wrong("'" + letter + "'");
        at++;
    }

    /// Never repeats the text: it may be a secret.
    private Malformed wrong(String expected) {
        return new Malformed("malformed JSON at character " + at + ": expected " + expected);
    }
}
