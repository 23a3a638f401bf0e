package moldau.records.csv;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.failure.Failure;
import moldau.records.format.FieldType;
import moldau.records.format.ValueType;
import moldau.records.input.InputProblems;
import moldau.records.json.PlainJson;
import moldau.records.value.NumberText;

/// One column. It first sees all its cells, then settles on one type for them, and then converts them. So `10115` is a
/// text in a column that also has `01067`, wherever in the file that is.
final class CsvColumn {
    static final FieldType UNDECLARED = new FieldType(ValueType.Simple.UNKNOWN, false, false);
    static final FieldType TEXT = new FieldType(ValueType.Simple.TEXT, false, false);

    /// What spreadsheets and databases write for a missing number.
    private static final Set<String> MISSING = Set.of("null", "NULL", "\\N", "NA", "N/A", "n/a", "#N/A", "NaN", "-");
    /// How accountants write negative numbers: `(7.5)` and `7.5-`.
    private static final Pattern BOOKED_NEGATIVE = Pattern.compile("\\((\\d[^()]*)\\)|(\\d.*)-");
    /// An IP address such as `192.168.100.101` is also a number with points between its thousands.
    private static final Pattern ADDRESS = Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)(?:\\.|$)){4}");
    private static final Pattern BARE_EXPONENT = Pattern.compile("-?\\de\\d{2,3}");

    /// How cells are parsed. With `ANY`, they decide that themselves.
    enum Kind { TEXT, NUMBER, BOOLEAN, STRUCTURE, ANY }

    private record Cell(long line, String text) {
        Cell(long line, CsvCell cell) {
            this(line, cell.toString());
        }
    }

    final String name;
    private final FieldType declared;
    private final Kind declaredKind;
    /// Whether the schema leaves the type open, as for a record that contains itself, and Protobuf's `Struct`.
    private final boolean isOpen;
    private long numbers;
    private long booleans;
    private long texts;
    /// Whether some number has neither parentheses nor a trailing minus. If none has, cells such as `(7)` are taken for
    /// footnotes or area codes, and not for negative numbers.
    private boolean hasOrdinaryNumber;
    private boolean hasOnlyAddresses = true;
    private boolean hasOnlyGrades = true;
    private boolean hasTrailingMinus;
    /// Whether a cell such as `inf` or `1e20` has occurred, which is a number only among other numbers.
    private boolean hasNumberOrWord;
    /// The first text cell, and the first cells that are numbers in only one notation. Each is null until it is seen.
    private Cell firstText;
    private Cell onlyWithPoint;
    private Cell onlyWithComma;
    /// The first cell whose value depends on the decimal separator, such as `1,234`.
    private Cell ambiguous;
    private final DigitGroups groups = new DigitGroups();
    private Cell firstGrouped;
    private Kind kind;
    private Notation notation = Notation.POINT;

    /// @param declared by a schema or the user; with an unknown type, the cells decide
    CsvColumn(String name, FieldType declared) {
        this.name = name;
        this.declared = declared;
        this.isOpen = declared != UNDECLARED && declared.type() == ValueType.Simple.UNKNOWN;
        List<Kind> kinds = declared.type().branches().stream().map(CsvColumn::kindOf).distinct().toList();
        this.declaredKind = kinds.size() == 1 ? kinds.getFirst() : Kind.ANY;
    }

    private static Kind kindOf(ValueType type) {
        return switch (type) {
            case ValueType.Simple.TEXT, ValueType.Simple.BYTES -> Kind.TEXT;
            case ValueType.Simple.BOOLEAN -> Kind.BOOLEAN;
            case ValueType.Struct _, ValueType.ListOf _, ValueType.MapOf _ -> Kind.STRUCTURE;
            // A time is given as a text or as a number.
            default -> type.isNumber() ? Kind.NUMBER : Kind.ANY;
        };
    }

    Kind declaredKind() {
        return declaredKind;
    }

    /// Whether the field may be any text, as far as a schema says.
    boolean takesTexts() {
        return declared.type() == ValueType.Simple.UNKNOWN || declared.type().branches().contains(TEXT.type());
    }

    void see(long line, CsvCell text) {
        if (declaredKind != Kind.ANY && declaredKind != Kind.NUMBER) return;
        // Further cells cannot change that such a column is text.
        if (declaredKind == Kind.ANY && texts > 1 && numbers == 0) return;
        CsvCell cell = plain(text);
        if (cell.isEmpty()) return;
        boolean hasSeparator = cell.contains('.') || cell.contains(',');
        boolean withPoint = Notation.POINT.accepts(cell);
        boolean withComma = hasSeparator ? Notation.COMMA.accepts(cell) : withPoint;
        if (withPoint || withComma) {
            numbers++;
            hasOrdinaryNumber |= !text.startsWith('(') && !text.endsWith('-');
            if (groups.see(cell) && firstGrouped == null) firstGrouped = new Cell(line, cell);
            if (!withComma && onlyWithPoint == null) onlyWithPoint = new Cell(line, cell);
            if (!withPoint && onlyWithComma == null) onlyWithComma = new Cell(line, cell);
            if (withPoint && withComma && hasSeparator && ambiguous == null) ambiguous = new Cell(line, cell);
        } else if (cell.isWord("true") || cell.isWord("false")) {
            booleans++;
        } else if (!seeWord(line, text, cell.toString())) {
            return;
        }
        hasOnlyAddresses = hasOnlyAddresses && ADDRESS.matcher(cell).matches();
        hasOnlyGrades = hasOnlyGrades && isGrade(text);
        hasTrailingMinus |= text.endsWith('-');
    }

    /// Sees a cell that is neither a number nor a boolean.
    ///
    /// @return whether it is a text in any column
    private boolean seeWord(long line, CsvCell text, String word) {
        if (MISSING.contains(word)) return false;
        if (NumberText.notFinite(word) != null || isBareExponent(word)) {
            hasNumberOrWord = true;
            return false;
        }
        if (texts++ == 0) firstText = new Cell(line, text);
        return true;
    }

    /// Normalizes a cell for number parsing: full-width digits, accounting negatives and, in declared numbers, padding.
    private CsvCell plain(CsvCell text) {
        CsvCell cell = text.strip();
        if (cell.isEmpty()) return cell;
        if (isFullWidth(cell.charAt(0))) cell = CsvCell.of(Normalizer.normalize(cell, Normalizer.Form.NFKC));
        if (cell.startsWith('(') || cell.endsWith('-')) cell = withLeadingMinus(cell);
        return declaredKind == Kind.NUMBER ? withoutPadding(cell) : cell;
    }

    private static CsvCell withLeadingMinus(CsvCell cell) {
        Matcher negative = BOOKED_NEGATIVE.matcher(cell);
        return negative.matches() ? CsvCell.of("-" + negative.group(negative.group(1) == null ? 2 : 1)) : cell;
    }

    private static boolean isFullWidth(char each) {
        return each >= '０' && each <= '９' || each == '．' || each == '，' || each == '－';
    }

    /// A plus sign and leading zeros are harmless where a schema asks for a number.
    private static CsvCell withoutPadding(CsvCell cell) {
        boolean isNegative = cell.charAt(0) == '-';
        int start = isNegative || cell.charAt(0) == '+' ? 1 : 0;
        int last = start + NumberText.digitsAt(cell, start) - 1;
        if (last < start) return cell;
        int first = start;
        while (first < last && cell.charAt(first) == '0') first++;
        if (isNegative && first == start) return cell;
        CsvCell unsigned = cell.subSequence(first, cell.length());
        return isNegative ? CsvCell.of("-" + unsigned) : unsigned;
    }

    /// A grade such as `1-` is also a negative number, as accountants write it.
    private static boolean isGrade(CsvCell text) {
        boolean isOneDigit = text.length() == 1 || text.length() == 2 && text.charAt(1) == '-';
        return isOneDigit && text.charAt(0) >= '1' && text.charAt(0) <= '6';
    }

    /// Such a cell is a number as polars writes it, or an id.
    private static boolean isBareExponent(String cell) {
        return cell.indexOf('e') > 0 && BARE_EXPONENT.matcher(cell).matches();
    }

    private boolean isNumeric() {
        boolean onlyLooksNumeric = hasOnlyAddresses || hasOnlyGrades && hasTrailingMinus || groups.areCodes();
        return declaredKind == Kind.NUMBER || hasOrdinaryNumber && booleans + texts == 0 && !onlyLooksNumeric;
    }

    /// The type that [#settle] has chosen, in words.
    String type() {
        return switch (kind) {
            case NUMBER -> notation == Notation.COMMA ? "numbers with a decimal comma" : "numbers";
            case BOOLEAN -> "booleans";
            case STRUCTURE -> "JSON";
            default -> "text";
        };
    }

    /// Whether this line has the only text cell of an otherwise numeric column, which suggests a unit such as `kg`.
    boolean hasUnitIn(long line) {
        return texts == 1 && numbers > 1 && firstText.line == line && !firstText.text.matches(".*\\d\\d.*");
    }

    /// The notation that the numbers of this column prove; null if they prove none.
    Notation provenNotation() {
        if (!isNumeric() || (onlyWithPoint == null) == (onlyWithComma == null)) return null;
        return onlyWithPoint != null ? Notation.POINT : Notation.COMMA;
    }

    /// Chooses the column's type and decimal notation. Only its own cells count, because the columns of one file can
    /// have different sources.
    ///
    /// @param given the notation from `--decimal`, or null
    /// @param isPointDecimal whether `1.234` may be read as a fraction without other evidence
    /// @param notice is told why a mostly numeric column is text
    void settle(Notation given, boolean isPointDecimal, Consumer<String> notice) {
        kind = declaredKind != Kind.ANY ? declaredKind : isNumeric() ? Kind.NUMBER
                : booleans > 0 && numbers + texts == 0 && !hasNumberOrWord ? Kind.BOOLEAN : Kind.TEXT;
        if (kind == Kind.TEXT && texts > 0 && numbers >= texts && !firstText.text.matches("\\+?\\d+")) {
            notice.accept("column " + InputProblems.quoted(name) + " is read as text, because line " + firstText.line
                    + " has " + InputProblems.quoted(firstText.text));
        }
        if (kind != Kind.NUMBER) return;
        if (given == null && declaredKind == Kind.ANY && groups.areUnclear()) {
            throw InputProblems.at(firstGrouped.line, InputProblems.quoted(firstGrouped.text) + " in column "
                            + InputProblems.quoted(name) + " may be an amount, or a code such as a phone number")
                    .hint("for amounts", "--decimal point or --decimal comma")
                    .hint("for codes", "--text-columns " + InputProblems.quoted(name));
        }
        if (given == null && onlyWithPoint != null && onlyWithComma != null) {
            throw InputProblems.at(onlyWithComma.line, "column " + InputProblems.quoted(name) + " has "
                            + InputProblems.quoted(onlyWithComma.text) + " with a decimal comma, but line "
                            + onlyWithPoint.line + " has " + InputProblems.quoted(onlyWithPoint.text))
                    .hint("to keep them as text", "--text-columns " + InputProblems.quoted(name));
        }
        Notation known = given != null ? given : provenNotation();
        if (known != null) notation = known;
        if (known != null || ambiguous == null || isPointDecimal && ambiguous.text.contains(".")) return;
        throw InputProblems.at(ambiguous.line, InputProblems.quoted(ambiguous.text) + " in column "
                        + InputProblems.quoted(name) + " may have a decimal separator or a thousands separator")
                .hint("say which one is decimal", "--decimal point or --decimal comma");
    }

    /// pandas writes the integers of a column with empty cells as `1.0`.
    Object asDeclared(Object value) {
        boolean isWhole = declared.type() == ValueType.Simple.INT32 || declared.type() == ValueType.Simple.INT64;
        if (!isWhole || !(value instanceof BigDecimal number) || number.scale() == 0) return value;
        return number.stripTrailingZeros().scale() <= 0 ? number.setScale(0) : number;
    }

    /// Whether an empty cell has to become a null, because the schema wants the field in each value.
    boolean needsNull() {
        return declared.isRequired() && declared.isNullable();
    }

    boolean mayParseJson() {
        return isOpen || kind == Kind.STRUCTURE;
    }

    /// Whether the cell is a number that JSON can have as it stands, so that it need not be parsed and printed.
    boolean isJsonNumber(CsvCell cell) {
        return kind == Kind.NUMBER && declaredKind == Kind.ANY && notation.keepsSpelling(cell);
    }

    /// The cell as [PlainJson] represents values, except that a text is the cell itself; null if it is empty.
    Object value(long line, CsvCell text) {
        if (isOpen && ExportedCell.structure(text.toString()) instanceof Object structure) return structure;
        if (kind == Kind.TEXT) {
            return text.isEmpty() && (!declared.isRequired() || declared.isNullable()) ? null : text;
        }
        CsvCell cell = kind == Kind.NUMBER ? plain(text) : text.strip();
        if (cell.isEmpty()) return null;
        // Very long digit strings normally count as ids, but a schema may declare an unsigned number or a decimal.
        boolean isNumber = kind == Kind.NUMBER && (notation.accepts(cell) || notation.acceptsAnyLength(cell));
        if (isNumber) return asDeclared(notation.parse(cell));
        if (kind == Kind.BOOLEAN && (cell.isWord("true") || cell.length() == 1 && cell.startsWith('1'))) return true;
        if (kind == Kind.BOOLEAN && (cell.isWord("false") || cell.length() == 1 && cell.startsWith('0'))) return false;
        return otherValue(line, cell.toString());
    }

    /// Reads a cell that is neither a text, a finite number nor a boolean.
    private Object otherValue(long line, String cell) {
        if (MISSING.contains(cell)) return null;
        if (kind == Kind.NUMBER && NumberText.notFinite(cell) instanceof Double it) return it.isNaN() ? null : it;
        if (kind != Kind.STRUCTURE) throw misfit(line, cell, kind == Kind.NUMBER ? "a number" : "true or false");
        try {
            return PlainJson.readRecord(cell);
        } catch (IllegalArgumentException e) {
            throw misfit(line, cell, "a JSON object or list, which the schema requires");
        }
    }

    private Failure misfit(long line, String cell, String wanted) {
        return InputProblems.at(line,
                InputProblems.quoted(cell) + " in column " + InputProblems.quoted(name) + " is not " + wanted);
    }
}
