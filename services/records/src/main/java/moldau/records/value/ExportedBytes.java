package moldau.records.value;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import moldau.records.json.JsonFields;
import moldau.records.json.PlainJson;
import moldau.wire.batch.Header;
import moldau.wire.batch.SchemaMark;

/// A key, a whole value or the headers in a CSV export, written so that an import gives the same bytes. Binary data is
/// `\x00ff`, as in PostgreSQL, because many texts begin with `0x`. A text that looks so gets an apostrophe.
public final class ExportedBytes {
    /// The whole value of a tombstone, which is PostgreSQL's null. An empty cell could be the result of an edit.
    public static final String TOMBSTONE = "\\N";

    private static final String PREFIX = "\\x";

    private ExportedBytes() {}

    /// Returns the CSV cell for these bytes, or null if they are null.
    public static String of(byte[] bytes) {
        if (bytes == null) return null;
        String text = ByteText.text(bytes);
        boolean isText = text != null && text.indexOf(0) < 0 && !text.equals(TOMBSTONE);
        if (!isText) return PREFIX + HexFormat.of().formatHex(bytes);
        return looksBinary(text) ? "'" + text : text;
    }

    /// Converts an exported cell back to its bytes.
    public static byte[] bytes(String cell) {
        if (!looksBinary(cell)) return cell.getBytes(StandardCharsets.UTF_8);
        return cell.startsWith(PREFIX) ? HexFormat.of().parseHex(cell, PREFIX.length(), cell.length())
                : cell.substring(1).getBytes(StandardCharsets.UTF_8);
    }

    private static boolean looksBinary(String text) {
        int start = 0;
        while (text.startsWith("'", start)) start++;
        int digits = text.length() - start - PREFIX.length();
        return text.startsWith(PREFIX, start) && digits > 0 && digits % 2 == 0
                && text.chars().skip(start + PREFIX.length()).allMatch(HexFormat::isHexDigit);
    }

    /// The headers as a list, without those that name a schema, because the export is decoded.
    ///
    /// @return null if there are none
    public static List<Map<String, Object>> ofHeaders(List<Header> headers) {
        if (headers.isEmpty()) return null;
        List<Map<String, Object>> all = headers.stream()
                .filter(each -> !SchemaMark.KEY.isNamedBy(each) && !SchemaMark.VALUE.isNamedBy(each))
                .map(each -> PlainJson.object("key", each.key(), "value", of(each.valueBytes()))).toList();
        return all.isEmpty() ? null : all;
    }

    /// Parses exported headers, or the object in which `moldau sql` shows headers.
    ///
    /// @throws IllegalArgumentException if the cell holds no headers
    public static List<Header> headers(String cell) {
        Object json = PlainJson.read(cell);
        var headers = new ArrayList<Header>();
        if (json instanceof List<?> list) {
            list.stream().map(JsonFields::of).forEach(each -> headers.add(header(each.text("key"), each, "value")));
        } else {
            JsonFields byName = JsonFields.of(json);
            byName.all().keySet().forEach(name -> headers.add(header(name, byName, name)));
        }
        return headers;
    }

    private static Header header(String name, JsonFields object, String field) {
        return Header.of(name, object.has(field) ? bytes(object.text(field)) : null);
    }
}
