package moldau.cli.topic;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongUnaryOperator;
import moldau.cli.options.Grammar;
import moldau.client.Event;
import moldau.wire.batch.Header;

/// Parses input lines by a [Format], whose literal texts separate the fields. It allows only the fields that a producer
/// can set: `%k %v %p %d %h`.
final class Cutting {
    private final List<Format.Piece> pieces;
    /// The text of each piece, with a character for each of its bytes, as lines are searched.
    private final List<String> literals;

    /// @param partition -1 if the format has none
    /// @param key null if the format has none; so is the value
    record Parts(int partition, long timestampMs, byte[] key, byte[] value, List<Header> headers) {}

    /// Thrown when a line does not match the format.
    static final class Misfit extends RuntimeException {
        private static final long serialVersionUID = 1;

        Misfit(String why) {
            super(why, null, false, false);
        }
    }

    /// @param grammar the command's grammar, for reporting an invalid format
    Cutting(Format format, Grammar grammar) {
        pieces = format.pieces();
        literals = pieces.stream().map(each -> latin(each.text())).toList();
        var seen = new HashSet<Character>();
        char before = 0;
        for (Format.Piece each : pieces) {
            char field = each.field();
            if (field != 0 && "kvpdh".indexOf(field) < 0) {
                throw grammar.misused("%" + field + " is not supported: for produce, -f takes %k %v %p %d %h");
            }
            if (field == 'd' && !each.text().isEmpty() && !each.text().equals("iso")) {
                throw grammar.misused("%d{" + each.text() + "} cannot be read: write %d or %d{iso}");
            }
            if (field != 0 && !seen.add(field)) throw grammar.misused("%" + field + " appears twice");
            if (field != 0 && before != 0) {
                throw grammar.misused("%" + before + " and %" + field + " need a separator between them");
            }
            before = field;
        }
    }

    boolean has(char field) {
        return pieces.stream().anyMatch(each -> each.field() == field);
    }

    /// Parses one line.
    ///
    /// @param asMs gives the timestamp that a number stands for
    /// @throws Misfit if the line does not match the format
    Parts of(byte[] line, LongUnaryOperator asMs) {
        // ISO 8859-1 maps each byte to one char, so binary keys and values are preserved.
        String text = new String(line, StandardCharsets.ISO_8859_1) + "\n";
        int partition = Event.ANY;
        long timestampMs = Event.NOW;
        byte[] key = null;
        byte[] value = null;
        List<Header> headers = List.of();
        int from = 0;
        for (int i = 0; i < pieces.size(); i++) {
            Format.Piece piece = pieces.get(i);
            if (piece.field() == 0) {
                from = afterText(text, from, i);
                continue;
            }
            int end = i + 1 < pieces.size() ? startOf(text, from, i + 1) : text.length() - 1;
            String found = text.substring(from, end);
            try {
                switch (piece.field()) {
                    case 'k' -> key = bytes(found, piece.text());
                    case 'v' -> value = bytes(found, piece.text());
                    case 'p' -> partition = partition(found);
                    case 'd' -> timestampMs = time(found.strip(), piece.text(), asMs);
                    default -> headers = headers(found, piece.text());
                }
            } catch (IllegalArgumentException | DateTimeException e) {
                String what = piece.text().isEmpty() ? "%" + piece.field() : piece.text();
                throw new Misfit("'" + utf8(found) + "' at column " + (from + 1) + " is not a valid " + what);
            }
            from = end;
        }
        if (from < text.length() - 1) throw new Misfit("unexpected text at column " + (from + 1));
        return new Parts(partition, timestampMs, key, value, headers);
    }

    private int afterText(String line, int from, int piece) {
        String plain = literals.get(piece);
        if (line.startsWith(plain, from)) return from + plain.length();
        throw new Misfit("expected '" + pieces.get(piece).text().strip() + "' at column " + (from + 1));
    }

    private int startOf(String line, int from, int piece) {
        int at = line.indexOf(literals.get(piece), from);
        if (at >= 0) return at;
        throw new Misfit("there is no '" + pieces.get(piece).text().strip() + "' after column " + (from + 1));
    }

    private static String latin(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String utf8(String latin) {
        return new String(latin.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static int partition(String text) {
        int partition = Integer.parseInt(text.strip());
        if (partition < 0) throw new IllegalArgumentException(text);
        return partition;
    }

    private static long time(String text, String how, LongUnaryOperator asMs) {
        return how.isEmpty() ? asMs.applyAsLong(Long.parseLong(text)) : Instant.parse(text).toEpochMilli();
    }

    private static List<Header> headers(String text, String how) {
        var headers = new ArrayList<Header>();
        if (text.isEmpty()) return headers;
        for (String each : text.split(",")) {
            int equals = each.indexOf('=');
            if (equals <= 0) throw new IllegalArgumentException(each);
            headers.add(Header.of(utf8(each.substring(0, equals)), bytes(each.substring(equals + 1), how)));
        }
        return headers;
    }

    private static byte[] bytes(String text, String how) {
        return switch (how) {
            case "hex" -> HexFormat.of().parseHex(text);
            case "base64" -> Base64.getDecoder().decode(text);
            case "json" -> JsonEvents.text(utf8(text));
            default -> text.getBytes(StandardCharsets.ISO_8859_1);
        };
    }
}
