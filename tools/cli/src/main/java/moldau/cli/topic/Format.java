package moldau.cli.topic;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import moldau.cli.options.Grammar;
import moldau.client.Received;
import moldau.records.json.PlainJson;
import moldau.wire.batch.Header;

/// How a record is printed: text with percent fields.
///
/// | field | is |
/// |---|---|
/// | `%t %p %o` | topic, partition, offset |
/// | `%k %v` | key, value; `%K %V` their sizes |
/// | `%d` | timestamp in ms; `%d{iso}`, or `%d{HH:mm:ss}` as `DateTimeFormatter` has it |
/// | `%h` | headers, `a=1,b=2`; `%H` how many |
/// | `%%` | a percent sign; `\n`, `\t`, `\\` as in C |
///
/// Keys, values and headers take `{hex}`, `{base64}` or `{json}`.
final class Format {
    private static final List<String> BYTES = List.of("", "hex", "base64", "json");

    /// @param field 0 for plain text
    /// @param text that, or what stands in the braces
    record Piece(char field, String text) {}

    private final List<Piece> pieces = new ArrayList<>();
    private final Map<String, DateTimeFormatter> timePatterns = new HashMap<>();

    private Format() {}

    /// @param grammar of the command it stands in
    static Format parse(String text, Grammar grammar) {
        var format = new Format();
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            char next = i + 1 < text.length() ? text.charAt(i + 1) : 0;
            if (c == '\\' && "nt\\".indexOf(next) >= 0) {
                plain.append(next == 'n' ? '\n' : next == 't' ? '\t' : '\\');
                i++;
            } else if (c == '%' && next == '%') {
                plain.append('%');
                i++;
            } else if (c == '%') {
                if (next == 0 || "tpokvKVdhH".indexOf(next) < 0) {
                    throw grammar.misused("%" + next + " is not a field: -f takes %t %p %o %k %v %K %V %d %h %H");
                }
                i++;
                String how = "";
                if (i + 1 < text.length() && text.charAt(i + 1) == '{') {
                    int end = text.indexOf('}', i);
                    if (end < 0) throw grammar.misused("the { after %" + next + " is not closed");
                    how = text.substring(i + 2, end);
                    i = end;
                }
                format.check(next, how, grammar);
                if (!plain.isEmpty()) format.pieces.add(new Piece((char) 0, plain.toString()));
                plain.setLength(0);
                format.pieces.add(new Piece(next, how));
            } else {
                plain.append(c);
            }
        }
        if (!plain.isEmpty()) format.pieces.add(new Piece((char) 0, plain.toString()));
        return format;
    }

    private void check(char field, String how, Grammar grammar) {
        if (field == 'd') {
            time(0, how, grammar);
        } else if ("kvh".indexOf(field) >= 0 && !BYTES.contains(how)) {
            throw grammar.misused("%" + field + " takes {hex}, {base64} or {json}, not {" + how + "}");
        } else if ("kvh".indexOf(field) < 0 && !how.isEmpty()) {
            throw grammar.misused("%" + field + " takes no {" + how + "}");
        }
    }

    private void time(long ms, String how, Grammar grammar) {
        try {
            time(ms, how);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw grammar.misused("%d takes {iso} or a pattern such as {HH:mm:ss}, not {" + how + "}");
        }
    }

    List<Piece> pieces() {
        return pieces;
    }

    void print(PrintBuffer out, Received record) {
        for (Piece each : pieces) {
            switch (each.field()) {
                case 0 -> out.print(each.text());
                case 't' -> out.print(record.topic());
                case 'p' -> out.print(record.partition());
                case 'o' -> out.print(record.offset());
                case 'k' -> bytes(out, record.key(), each.text());
                case 'v' -> bytes(out, record.value(), each.text());
                case 'K' -> out.print(record.key() == null ? -1 : record.key().length);
                case 'V' -> out.print(record.value() == null ? -1 : record.value().length);
                case 'd' -> out.print(time(record.timestampMs(), each.text()));
                case 'h' -> headers(out, record.headers(), each.text());
                default -> out.print(record.headers().size());
            }
        }
    }

    private static void headers(PrintBuffer out, List<Header> headers, String how) {
        String comma = "";
        for (Header each : headers) {
            out.print(comma + each.key() + "=");
            bytes(out, each.valueBytes(), how);
            comma = ",";
        }
    }

    private String time(long ms, String how) {
        if (how.isEmpty()) return Long.toString(ms);
        Instant at = Instant.ofEpochMilli(ms);
        if (how.equals("iso")) return at.toString();
        return timePatterns.computeIfAbsent(how, it -> DateTimeFormatter.ofPattern(it).withZone(ZoneId.systemDefault()))
                .format(at);
    }

    private static void bytes(PrintBuffer out, byte[] bytes, String how) {
        if (bytes == null) return;
        switch (how) {
            case "hex" -> out.print(HexFormat.of().formatHex(bytes));
            case "base64" -> out.print(Base64.getEncoder().encodeToString(bytes));
            case "json" -> out.print(PlainJson.write(new String(bytes, StandardCharsets.UTF_8)));
            default -> out.write(bytes);
        }
    }
}
