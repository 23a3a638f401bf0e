package moldau.proxy;

/// Finds where values begin and end in JSON that a parser has already accepted. It checks nothing, and needs no
/// parser for each part. Each position is an index into the UTF-8 bytes.
final class JsonBounds {
    private JsonBounds() {}

    /// Skips separators and white space, and returns the position of the next name, value or closing bracket.
    static int next(byte[] json, int from) {
        int at = from;
        while (json[at] == ',' || json[at] == ':' || isSpace(json[at])) at++;
        return at;
    }

    /// The position behind a name or a value that begins at `from`, inside an array or an object.
    static int end(byte[] json, int from) {
        if (json[from] == '"') return endOfString(json, from);
        if (opens(json[from])) return endOfStructure(json, from);
        int at = from;
        while (json[at] != ',' && !closes(json[at]) && !isSpace(json[at])) at++;
        return at;
    }

    static boolean closes(byte each) {
        return each == '}' || each == ']';
    }

    private static boolean opens(byte each) {
        return each == '{' || each == '[';
    }

    private static boolean isSpace(byte each) {
        return each == ' ' || each == '\n' || each == '\r' || each == '\t';
    }

    private static int endOfStructure(byte[] json, int from) {
        int depth = 1;
        int at = from + 1;
        while (depth > 0) {
            byte each = json[at];
            if (opens(each)) depth++;
            else if (closes(each)) depth--;
            at = each == '"' ? endOfString(json, at) : at + 1;
        }
        return at;
    }

    private static int endOfString(byte[] json, int from) {
        int at = endOfPlainText(json, from + 1);
        while (json[at] != '"') at = endOfPlainText(json, at + 2);
        return at + 1;
    }

    /// Returns the position of the next quotation mark, backslash or four-byte character in a string. The text before
    /// it needs no unescaping, and a JSON generator would write it unchanged.
    static int endOfPlainText(byte[] json, int from) {
        int at = from;
        while (json[at] != '"' && json[at] != '\\' && (json[at] & 0xf0) != 0xf0) at++;
        return at;
    }
}
