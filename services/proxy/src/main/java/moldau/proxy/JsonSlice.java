package moldau.proxy;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import moldau.base.Printable;
import moldau.records.format.EpochUnit;
import moldau.records.format.TimeText;
import moldau.records.json.PlainJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// One valid JSON value inside a body. No tree is built, because a tree can be forty times as large as its text, and
/// because a record must keep its numbers exactly as they were written. [JsonScanner] validates the body in
/// [#eachLine], and finds the parts of a value afterwards.
record JsonSlice(byte[] body, int from, int to) {
    static final JsonSlice NULL = new JsonSlice("null".getBytes(StandardCharsets.UTF_8), 0, 4);

    private static final JsonFactory JSON = new JsonFactory();
    private static final int FIELDS_MAX = 100;
    private static final String NO_VALUE = "it does not begin with a JSON value";

    /// The fields of an object in a request. A field that is null counts as missing.
    record Members(Map<String, JsonSlice> all) {
        JsonSlice get(String name) {
            return all.getOrDefault(name, NULL);
        }

        boolean has(String name) {
            return !get(name).isNull();
        }

        JsonSlice required(String name) {
            if (has(name)) return get(name);
            throw new ProxyError(ProxyError.INVALID, "the field " + name + " is missing");
        }

        /// Clients write settings both with and without quotes, so a number or a boolean gives its text.
        String text(String name, String otherwise) {
            if (!has(name)) return otherwise;
            return get(name).isString() ? get(name).string() : get(name).toString();
        }

        long number(String name, long otherwise, long most) {
            if (!has(name)) return otherwise;
            try {
                long number = Long.parseLong(text(name, ""));
                if (number >= 0 && number <= most) return number;
            } catch (NumberFormatException _) {
                // The message below covers this too.
            }
            throw new ProxyError(ProxyError.INVALID, name + " must be an integer from 0 to " + most);
        }

        /// Clients of Confluent's API write -1 for a default.
        long numberOrDefault(String name, long otherwise, long most) {
            return text(name, "").equals("-1") ? otherwise : number(name, otherwise, most);
        }

        /// A time in ISO 8601, or in milliseconds since 1970.
        long timeMs(String name, long otherwise) {
            if (!get(name).isString()) {
                long ms = number(name, otherwise, Long.MAX_VALUE);
                if (!(EpochUnit.MILLISECONDS.doubtAbout(BigDecimal.valueOf(ms)) instanceof String doubt)) return ms;
                throw new ProxyError(ProxyError.INVALID, name + " " + doubt + "; write milliseconds or ISO 8601");
            }
            Instant time = TimeText.parseWithOffset(get(name).string());
            boolean fits = time != null && !time.isBefore(Instant.EPOCH)
                    && !time.isAfter(Instant.ofEpochMilli(Long.MAX_VALUE));
            if (fits) return time.toEpochMilli();
            throw new ProxyError(ProxyError.INVALID, name + " must be a time since 1970, such as 2026-03-01T12:00:00Z");
        }

        /// Rejects all fields but these, so that a misspelled or unsupported field is not silently ignored.
        Members only(String... known) {
            List<String> names = Arrays.asList(known);
            for (String each : all.keySet()) {
                if (names.contains(each)) continue;
                throw new ProxyError(ProxyError.INVALID, "the field " + Printable.of(each) + " is not known here; the"
                        + " fields are " + String.join(", ", known));
            }
            return this;
        }

        long requiredNumber(String name, long most) {
            required(name);
            return number(name, 0, most);
        }
    }

    /// Passes on each value of a body in UTF-8 with the number of its first line. Each must begin on a new line.
    static void eachLine(byte[] body, ObjIntConsumer<JsonSlice> taker) {
        var scanner = new JsonScanner(body);
        int lastLine = 0;
        for (int start = scanner.endOfSpace(0); start < body.length; ) {
            int line = scanner.line();
            int end = scanner.endOfValue(start);
            if (end == JsonScanner.REFUSED) throw refusal(scanner, new JsonSlice(body, start, body.length), line);
            if (line == lastLine) {
                throw malformed(line, "a second value begins on the same line (curl needs --data-binary)");
            }
            lastLine = scanner.line();
            taker.accept(new JsonSlice(body, start, end), line);
            start = scanner.endOfSpace(end);
        }
    }

    /// The scanner has no words for a mistake, so Jackson reads the value again.
    private static ProxyError refusal(JsonScanner scanner, JsonSlice rest, int line) {
        if (scanner.exceeded() != null) {
            return new ProxyError(ProxyError.BAD_REQUEST, scanner.exceeded().refusal("line " + line));
        }
        if (rest.seemsOtherEncoding()) return malformed(line, NO_VALUE);
        try (JsonParser parser = rest.parser()) {
            parser.nextToken();
            parser.skipChildren().finishToken();
            return malformed(line, NO_VALUE);
        } catch (JacksonException e) {
            int found = e.getLocation() == null ? line : line + e.getLocation().getLineNr() - 1;
            return malformed(line, PlainJson.reason(e) + (found > line ? " in line " + found : ""));
        }
    }

    /// Jackson would take a zero byte at the start for a sign of another encoding.
    private boolean seemsOtherEncoding() {
        for (int at = from; at < Math.min(to, from + 4); at++) if (body[at] == 0) return true;
        return body[from] < 0;
    }

    private static ProxyError malformed(int line, String why) {
        return new ProxyError(ProxyError.BAD_REQUEST, "line " + line + " is not valid JSON: " + why);
    }

    /// @throws ProxyError unless the bytes are exactly one value
    static JsonSlice of(byte[] body) {
        var found = new JsonSlice[1];
        eachLine(body, (value, line) -> {
            if (found[0] != null) throw malformed(line, "only one value is expected");
            found[0] = value;
        });
        if (found[0] == null) throw new ProxyError(ProxyError.INVALID, "the body is empty");
        return found[0];
    }

    JsonParser parser() {
        return JSON.createParser(ObjectReadContext.empty(), body, from, to - from);
    }

    boolean isNull() {
        return body[from] == 'n';
    }

    boolean isString() {
        return body[from] == '"';
    }

    boolean isObject() {
        return body[from] == '{';
    }

    boolean isArray() {
        return body[from] == '[';
    }

    /// Whether it is an array whose first item is an object.
    boolean isArrayOfObjects() {
        return isArray() && body[new JsonScanner(body).endOfSpace(from + 1)] == '{';
    }

    String string() {
        if (!isString()) throw unexpected("a string");
        if (hasNoEscape()) return new String(body, from + 1, length() - 2, StandardCharsets.UTF_8);
        try (JsonParser parser = parser()) {
            parser.nextToken();
            return parser.getString();
        }
    }

    private boolean hasNoEscape() {
        return new JsonScanner(body).endOfPlainText(from + 1) == to - 1;
    }

    /// The name, value or item that follows a position in this object or array; null at its end.
    private JsonSlice after(int position) {
        var scanner = new JsonScanner(body);
        int start = scanner.endOfSpace(position);
        if (body[start] == '}' || body[start] == ']') return null;
        if (body[start] == ',' || body[start] == ':') start = scanner.endOfSpace(start + 1);
        return new JsonSlice(body, start, scanner.endOfValue(start));
    }

    Members members() {
        if (!isObject()) throw unexpected("an object");
        var all = new HashMap<String, JsonSlice>();
        for (JsonSlice name = after(from + 1); name != null; ) {
            JsonSlice value = after(name.to);
            all.put(name.string(), value);
            if (all.size() > FIELDS_MAX) throw unexpected("an object with at most " + FIELDS_MAX + " fields");
            name = after(value.to);
        }
        return new Members(all);
    }

    /// Whether this object's first field has one of these names.
    boolean beginsWithOneOf(String... names) {
        JsonSlice first = after(from + 1);
        if (first == null) return false;
        for (String each : names) if (first.is(each)) return true;
        return false;
    }

    /// Whether this string is that text. Escapes and UTF-8 only make it longer, so most others are told at once.
    private boolean is(String text) {
        if (length() - 2 < text.length()) return false;
        boolean beginsOtherwise = !text.isEmpty() && body[from + 1] > 0 && body[from + 1] != '\\'
                && body[from + 1] != text.charAt(0);
        return !beginsOtherwise && string().equals(text);
    }

    /// One field of an object of any size; [#NULL] if there is no such field.
    JsonSlice field(String wanted) {
        if (!isObject()) return NULL;
        for (JsonSlice name = after(from + 1); name != null; ) {
            JsonSlice value = after(name.to);
            if (name.is(wanted)) return value;
            name = after(value.to);
        }
        return NULL;
    }

    /// Null counts as an empty array.
    void eachItem(Consumer<JsonSlice> taker) {
        if (isNull()) return;
        if (!isArray()) throw unexpected("an array");
        for (JsonSlice item = after(from + 1); item != null; item = after(item.to)) taker.accept(item);
    }

    private ProxyError unexpected(String what) {
        return new ProxyError(ProxyError.INVALID, "expected " + what + ", not "
                + new JsonSlice(body, from, Math.min(to, from + 40)));
    }

    int length() {
        return to - from;
    }

    byte[] bytes() {
        return Arrays.copyOfRange(body, from, to);
    }

    @Override
    public String toString() {
        return new String(body, from, to - from, StandardCharsets.UTF_8);
    }
}
