package moldau.cli.sql;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import moldau.cli.sql.TopicColumns.Column;

/// The fast path of [FieldReader]: takes the wanted fields out of ordinary JSON objects, without a parser for each.
///
/// It gives up on whatever is unusual or wrong, such as an escape in a wanted text or a value that does not fit its
/// column. Jackson then reads the record, so only Jackson decides what is malformed. For one thread.
final class FieldScanner {
    /// Returned instead of an end position when the fast path gives up on a record.
    private static final int UNUSUAL = -1;
    private static final int UNWANTED = -1;
    /// These limits are stricter than Jackson's, so the fast path accepts nothing that Jackson would reject.
    private static final int DEPTH_MAX = 32;
    private static final int NAME_BYTES_MAX = 256;
    private static final int NUMBER_BYTES_MAX = 64;
    /// An integer with at most this many digits always fits into a `long`.
    private static final int LONG_DIGITS_MAX = 18;
    /// An integer of this many digits and each power of ten below are exact doubles, so their quotient is correctly
    /// rounded.
    private static final int DOUBLE_DIGITS_MAX = 15;
    private static final double[] POWERS_OF_TEN =
            {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15};
    private static final byte[] TRUE = {'t', 'r', 'u', 'e'};
    private static final byte[] FALSE = {'f', 'a', 'l', 's', 'e'};
    private static final byte[] NULL = {'n', 'u', 'l', 'l'};
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    /// The lowest and the highest bit of each byte of a word.
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGHS = ONES << 7;

    /// @param lead the bytes between the brace or comma before a field and its value, padded with zeros to whole words
    /// @param position of the field's cell, or [#UNWANTED]
    private record Member(byte[] lead, int length, int position) {
        /// Compares eight bytes at a time.
        boolean isAt(byte[] json, int at, int end) {
            if (length > end - at || lead.length > json.length - at) return false;
            int last = lead.length - Long.BYTES;
            for (int i = 0; i < last; i += Long.BYTES) {
                if ((long) WORDS.get(lead, i) != (long) WORDS.get(json, at + i)) return false;
            }
            long difference = (long) WORDS.get(lead, last) ^ (long) WORDS.get(json, at + last);
            return difference << Byte.SIZE * (lead.length - length) == 0;
        }
    }

    private final Column[] columns;
    private final Map<String, Integer> positions;
    private final boolean stopsEarly;
    private final Predicate<String> needsColumn;
    /// The fields of the previous record. Most records have the same ones in the same order, and need no look-up.
    private final Member[] members = new Member[TopicColumns.FIELDS_MAX];

    /// @param positions the position in `wanted`, by field name
    /// @param stopsEarly whether the fields behind the last wanted one do not matter
    /// @param needsColumn whether a field is new and matters to the query
    FieldScanner(List<Column> wanted, Map<String, Integer> positions, boolean stopsEarly,
            Predicate<String> needsColumn) {
        this.columns = wanted.toArray(Column[]::new);
        this.positions = positions;
        this.stopsEarly = stopsEarly;
        this.needsColumn = needsColumn;
    }

    /// Fills the cells from a JSON object. Returns false if the full parser is needed; some cells may then be filled.
    boolean scan(byte[] json, int from, int end, Object[] cells) {
        if (from == end || json[from] != '{') return false;
        int missing = positions.size();
        for (int index = 0, at = from + 1; index < members.length; index++, at++) {
            Member member = members[index];
            if (member == null || !member.isAt(json, at, end)) {
                member = members[index] = member(json, at, end);
                if (member == null) return false;
            }
            int start = spaceEnd(json, at + member.length, end);
            int stop = valueEnd(json, start, end, 0);
            if (stop == UNUSUAL) return false;
            at = spaceEnd(json, stop, end);
            if (at == end || json[at] != ',' && json[at] != '}') return false;
            if (member.position != UNWANTED && cells[member.position] == null && json[start] != 'n') {
                Object cell = cell(columns[member.position], json, start, stop);
                if (cell == null) return false;
                cells[member.position] = cell;
                if (--missing == 0 && stopsEarly) return true;
            }
            if (json[at] == '}') return true;
        }
        return false;
    }

    private Member member(byte[] json, int from, int end) {
        int start = spaceEnd(json, from, end);
        int stop = nameEnd(json, start, end);
        int colon = stop == UNUSUAL ? end : spaceEnd(json, stop, end);
        if (colon == end || json[colon] != ':') return null;
        String name = new String(json, start + 1, stop - start - 2, StandardCharsets.UTF_8);
        if (needsColumn.test(name)) return null;
        int length = colon + 1 - from;
        var lead = new byte[Math.ceilDiv(length, Long.BYTES) * Long.BYTES];
        System.arraycopy(json, from, lead, 0, length);
        return new Member(lead, length, positions.getOrDefault(name, UNWANTED));
    }

    /// Converts a JSON value to a cell, or returns null if the full parser is needed.
    private static Object cell(Column column, byte[] json, int start, int stop) {
        if (!(column.type() instanceof ColumnType type)) return null;
        byte first = json[start];
        if (first == '"') {
            if (hasEscape(json, start, stop)) return null;
            return switch (type) {
                case TEXT, TEXT_AND_TIMES, TEXT_AND_NUMBERS -> Arrays.copyOfRange(json, start + 1, stop - 1);
                case DATE, LOCAL_TIME, TIME, NANO_TIME, CUT_TIME ->
                        type.timeCell(new String(json, start + 1, stop - start - 2, StandardCharsets.UTF_8));
                default -> null;
            };
        }
        if (first == 't' || first == 'f') return type == ColumnType.BOOLEAN ? first == 't' : null;
        boolean isNumeric = type == ColumnType.INTEGER || type == ColumnType.REAL;
        return isNumeric && first != '{' && first != '[' ? number(type, json, start, stop) : null;
    }

    private static Object number(ColumnType type, byte[] json, int start, int stop) {
        boolean isNegative = json[start] == '-';
        long digits = 0;
        int count = 0;
        int decimals = 0;
        boolean hasExponent = false;
        for (int at = isNegative ? start + 1 : start; at < stop && !hasExponent; at++) {
            if (json[at] == '.') {
                decimals = stop - at - 1;
            } else if (isDigit(json[at])) {
                digits = digits * 10 + json[at] - '0';
                count++;
            } else {
                hasExponent = true;
            }
        }
        if (decimals == 0 && !hasExponent) {
            if (count > LONG_DIGITS_MAX || isNegative && digits == 0) return null;
            if (type == ColumnType.INTEGER) return isNegative ? -digits : digits;
        }
        if (type == ColumnType.INTEGER) return null;
        if (hasExponent || count > DOUBLE_DIGITS_MAX) {
            return JsonCells.real(new String(json, start, stop - start, StandardCharsets.ISO_8859_1));
        }
        double size = digits / POWERS_OF_TEN[decimals];
        return isNegative ? -size : size;
    }

    private static int valueEnd(byte[] json, int at, int end, int depth) {
        if (at == end) return UNUSUAL;
        return switch (json[at]) {
            case '"' -> textEnd(json, at, end);
            case '{', '[' -> depth == DEPTH_MAX ? UNUSUAL : structureEnd(json, at, end, depth + 1);
            case 't' -> isAt(TRUE, json, at, end) ? at + TRUE.length : UNUSUAL;
            case 'f' -> isAt(FALSE, json, at, end) ? at + FALSE.length : UNUSUAL;
            case 'n' -> isAt(NULL, json, at, end) ? at + NULL.length : UNUSUAL;
            default -> numberEnd(json, at, end);
        };
    }

    private static int structureEnd(byte[] json, int start, int end, int depth) {
        boolean isObject = json[start] == '{';
        int closing = isObject ? '}' : ']';
        int at = spaceEnd(json, start + 1, end);
        if (at < end && json[at] == closing) return at + 1;
        while (true) {
            if (isObject) {
                at = nameEnd(json, at, end);
                if (at == UNUSUAL || (at = spaceEnd(json, at, end)) == end || json[at] != ':') return UNUSUAL;
                at = spaceEnd(json, at + 1, end);
            }
            at = valueEnd(json, at, end, depth);
            if (at == UNUSUAL || (at = spaceEnd(json, at, end)) == end) return UNUSUAL;
            if (json[at] != ',') return json[at] == closing ? at + 1 : UNUSUAL;
            at = spaceEnd(json, at + 1, end);
        }
    }

    private static int nameEnd(byte[] json, int start, int end) {
        int stop = start < end && json[start] == '"' ? textEnd(json, start, end) : UNUSUAL;
        return stop == UNUSUAL || stop - start > NAME_BYTES_MAX || hasEscape(json, start, stop) ? UNUSUAL : stop;
    }

    private static int textEnd(byte[] json, int start, int end) {
        int at = plainEnd(json, start + 1, end);
        return at < end && json[at] == '"' ? at + 1 : restOfTextEnd(json, at, end);
    }

    /// Skips printable ASCII characters other than a quote or a backslash, eight at a time. It may stop early.
    private static int plainEnd(byte[] json, int start, int end) {
        int at = start;
        while (at < end && at <= json.length - Long.BYTES) {
            long word = (long) WORDS.get(json, at);
            // This sets the high bit of the first byte that is non-ASCII, a control character, a quote or a backslash.
            long stops = (word | word - ONES * ' ' | (word ^ ONES * '"') - ONES | (word ^ ONES * '\\') - ONES) & HIGHS;
            if (stops != 0) return Math.min(end, at + Long.numberOfTrailingZeros(stops) / Byte.SIZE);
            at += Long.BYTES;
        }
        return Math.min(end, at);
    }

    private static int restOfTextEnd(byte[] json, int start, int end) {
        int at = start;
        while (at < end) {
            byte next = json[at];
            if (next == '"') return at + 1;
            if (next >= ' ' && next != '\\') {
                at++;
                continue;
            }
            at = next == '\\' ? escapeEnd(json, at, end) : characterEnd(json, at, end);
            if (at == UNUSUAL) break;
        }
        return UNUSUAL;
    }

    private static int escapeEnd(byte[] json, int start, int end) {
        if (start + 1 < end && "\"\\/bfnrt".indexOf(json[start + 1]) >= 0) return start + 2;
        if (end - start < 6 || json[start + 1] != 'u') return UNUSUAL;
        for (int at = start + 2; at < start + 6; at++) {
            if (!HexFormat.isHexDigit(json[at])) return UNUSUAL;
        }
        return start + 6;
    }

    /// Skips a multi-byte character if it is well-formed UTF-8: in its shortest form, and not a surrogate.
    private static int characterEnd(byte[] json, int start, int end) {
        int first = json[start] & 0xff;
        int stop = start + (first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2);
        if (first < 0xc2 || first > 0xf4 || stop > end) return UNUSUAL;
        int second = json[start + 1] & 0xff;
        if (second < (first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80)) return UNUSUAL;
        if (second > (first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf)) return UNUSUAL;
        for (int at = start + 2; at < stop; at++) {
            if ((json[at] & 0xc0) != 0x80) return UNUSUAL;
        }
        return stop;
    }

    private static int numberEnd(byte[] json, int start, int end) {
        int first = json[start] == '-' ? start + 1 : start;
        int at = digitsEnd(json, first, end);
        if (at == UNUSUAL || json[first] == '0' && at > first + 1) return UNUSUAL;
        if (at < end && json[at] == '.') at = digitsEnd(json, at + 1, end);
        if (at != UNUSUAL && at + 1 < end && (json[at] == 'e' || json[at] == 'E')) {
            at = digitsEnd(json, json[at + 1] == '+' || json[at + 1] == '-' ? at + 2 : at + 1, end);
        }
        return at - start > NUMBER_BYTES_MAX ? UNUSUAL : at;
    }

    private static int digitsEnd(byte[] json, int start, int end) {
        int at = start;
        if (end - start >= Long.BYTES) {
            long values = (long) WORDS.get(json, start) ^ ONES * '0';
            // The addition sets the high bit of the first byte that is not a digit.
            long stops = (values | values + ONES * (0x80 - 10)) & HIGHS;
            at += Long.numberOfTrailingZeros(stops) / Byte.SIZE;
            if (stops != 0) return at == start ? UNUSUAL : at;
        }
        while (at < end && isDigit(json[at])) at++;
        return at == start ? UNUSUAL : at;
    }

    private static int spaceEnd(byte[] json, int start, int end) {
        if (start == end || json[start] > ' ') return start;
        int at = start;
        while (at < end && isSpace(json[at])) at++;
        return at;
    }

    private static boolean isSpace(byte each) {
        return each == ' ' || each == '\n' || each == '\r' || each == '\t';
    }

    private static boolean isDigit(byte each) {
        return each >= '0' && each <= '9';
    }

    private static boolean hasEscape(byte[] json, int start, int stop) {
        for (int at = plainEnd(json, start + 1, stop); at < stop - 1; at++) {
            if (json[at] == '\\') return true;
        }
        return false;
    }

    private static boolean isAt(byte[] word, byte[] json, int at, int end) {
        return word.length <= end - at && Arrays.equals(word, 0, word.length, json, at, at + word.length);
    }
}
