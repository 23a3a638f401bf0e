package moldau.records.csv;

import java.util.Arrays;

/// The text of a cell, as a part of an array that it shares with its neighbours and that never changes. An import
/// reads each cell three times, and most cells go from the file to their record without ever becoming a `String`.
final class CsvCell implements CharSequence {
    private static final char BYTE_ORDER_MARK = '\ufeff';

    private final char[] chars;
    private final int start;
    private final int length;
    private final boolean isQuoted;
    /// Null until it is asked for.
    private String text;

    CsvCell(char[] chars, int start, int length, boolean isQuoted) {
        this.chars = chars;
        this.start = start;
        this.length = length;
        this.isQuoted = isQuoted;
    }

    static CsvCell of(String text, boolean isQuoted) {
        var cell = new CsvCell(text.toCharArray(), 0, text.length(), isQuoted);
        cell.text = text;
        return cell;
    }

    static CsvCell of(String text) {
        return of(text, false);
    }

    boolean isQuoted() {
        return isQuoted;
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public boolean isEmpty() {
        return length == 0;
    }

    @Override
    public char charAt(int index) {
        return chars[start + index];
    }

    @Override
    public CsvCell subSequence(int from, int to) {
        return to - from == length ? this : new CsvCell(chars, start + from, to - from, isQuoted);
    }

    boolean startsWith(char first) {
        return length > 0 && chars[start] == first;
    }

    boolean endsWith(char last) {
        return length > 0 && chars[start + length - 1] == last;
    }

    boolean contains(char wanted) {
        for (int i = start; i < start + length; i++) if (chars[i] == wanted) return true;
        return false;
    }

    /// Whether this is the word in any letter case.
    ///
    /// @param word of the small letters a to z
    boolean isWord(String word) {
        if (length != word.length()) return false;
        for (int i = 0; i < length; i++) if ((chars[start + i] | ('a' - 'A')) != word.charAt(i)) return false;
        return true;
    }

    /// As `String.strip`.
    CsvCell strip() {
        int from = 0;
        int to = length;
        while (from < to && isSpace(chars[start + from])) from++;
        while (from < to && isSpace(chars[start + to - 1])) to--;
        return subSequence(from, to);
    }

    /// Unicode's tables are not needed for the letters, digits and signs of ASCII.
    private static boolean isSpace(char each) {
        return (each <= ' ' || each > '~') && Character.isWhitespace(each);
    }

    boolean isBlank() {
        return strip().isEmpty();
    }

    /// Files that were joined have byte-order marks in their middle.
    CsvCell withoutMark() {
        return startsWith(BYTE_ORDER_MARK) ? subSequence(1, length) : this;
    }

    /// Cells are equal if their texts are, with or without quotes.
    @Override
    public boolean equals(Object other) {
        return other instanceof CsvCell cell && length == cell.length
                && Arrays.equals(chars, start, start + length, cell.chars, cell.start, cell.start + length);
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (int i = start; i < start + length; i++) hash = 31 * hash + chars[i];
        return hash;
    }

    @Override
    public String toString() {
        if (text == null) text = new String(chars, start, length);
        return text;
    }
}
