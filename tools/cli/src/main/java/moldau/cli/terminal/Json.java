package moldau.cli.terminal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/// Writes JSON, one value a line as `-o json` wants it: no library is loaded for that.
public final class Json {
    private final StringBuilder text = new StringBuilder(128);
    private boolean needsComma;

    public Json begin() {
        return open('{');
    }

    public Json end() {
        return close('}');
    }

    public Json beginList(String name) {
        return name(name).open('[');
    }

    public Json endList() {
        return close(']');
    }

    private Json open(char bracket) {
        comma();
        text.append(bracket);
        needsComma = false;
        return this;
    }

    private Json close(char bracket) {
        text.append(bracket);
        needsComma = true;
        return this;
    }

    private void comma() {
        if (needsComma) text.append(',');
        needsComma = true;
    }

    public Json name(String name) {
        comma();
        quote(name);
        text.append(':');
        needsComma = false;
        return this;
    }

    /// @param value null becomes `null`
    public Json put(String name, String value) {
        return name(name).add(value);
    }

    public Json put(String name, long value) {
        return name(name).add(value);
    }

    /// @param value null becomes `null`
    public Json put(String name, BigDecimal value) {
        name(name).comma();
        text.append(value == null ? "null" : value.toPlainString());
        return this;
    }

    /// @param json one value, written already
    public Json putJson(String name, String json) {
        name(name).comma();
        text.append(json);
        return this;
    }

    public Json put(String name, boolean value) {
        name(name).comma();
        text.append(value);
        return this;
    }

    public Json add(String value) {
        comma();
        if (value == null) text.append("null");
        else quote(value);
        return this;
    }

    public Json add(long value) {
        comma();
        text.append(value);
        return this;
    }

    /// Adds maps, lists, strings, booleans, whole numbers and null.
    public Json addTree(Object value) {
        switch (value) {
            case Map<?, ?> map -> {
                begin();
                map.forEach((name, each) -> name((String) name).addTree(each));
                end();
            }
            case List<?> list -> {
                open('[');
                list.forEach(this::addTree);
                endList();
            }
            case String string -> add(string);
            case null, default -> {
                comma();
                text.append(value);
            }
        }
        return this;
    }

    private void quote(String value) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '"' -> text.append("\\\"");
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                default -> {
                    if (c < 0x20 || c == 0x7f) text.append(String.format("\\u%04x", (int) c));
                    else text.append(c);
                }
            }
        }
        text.append('"');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
