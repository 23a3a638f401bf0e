package moldau.client.common.config;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import moldau.client.common.config.ConfigDef.Type;
import moldau.client.common.config.types.Password;

/// Turns what a program gives for a setting into a value of the setting's type, and back into a text.
final class ConfigTypes {
    private ConfigTypes() {
    }

    static Object parse(String name, Object value, Type type) {
        if (value == null) return null;
        Object parsed;
        try {
            parsed = value instanceof String text ? ofText(name, text.trim(), type) : ofObject(value, type);
        } catch (NumberFormatException _) {
            parsed = null;
        }
        if (parsed != null) return parsed;
        throw new ConfigException(name, type.isSensitive() ? Password.HIDDEN : value, expected(type) + " belongs here"
                + (value instanceof String ? "" : ", not a " + value.getClass().getName()));
    }

    private static Object ofText(String name, String text, Type type) {
        return switch (type) {
            case BOOLEAN -> text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")
                    ? Boolean.valueOf(text) : null;
            case STRING -> text;
            case INT -> Integer.valueOf(text);
            case SHORT -> Short.valueOf(text);
            case LONG -> Long.valueOf(text);
            case DOUBLE -> Double.valueOf(text);
            case LIST -> text.isEmpty() ? List.of() : Arrays.asList(text.split("\\s*,\\s*", -1));
            case CLASS -> NamedClass.of(name, text, Object.class);
            case PASSWORD -> new Password(text);
        };
    }

    private static Object ofObject(Object value, Type type) {
        return switch (value) {
            case Boolean _ when type == Type.BOOLEAN -> value;
            case Integer _ when type == Type.INT -> value;
            case Short _ when type == Type.SHORT -> value;
            case Integer whole when type == Type.LONG -> whole.longValue();
            case Long _ when type == Type.LONG -> value;
            case Number number when type == Type.DOUBLE -> number.doubleValue();
            case List<?> _ when type == Type.LIST -> value;
            case Class<?> _ when type == Type.CLASS -> value;
            case Password _ when type == Type.PASSWORD -> value;
            default -> null;
        };
    }

    private static String expected(Type type) {
        return switch (type) {
            case BOOLEAN -> "true or false";
            case STRING, PASSWORD -> "a text";
            case INT -> "a whole number of 32 bits";
            case SHORT -> "a whole number of 16 bits";
            case LONG -> "a whole number of 64 bits";
            case DOUBLE -> "a number";
            case LIST -> "a list, or a comma-separated string,";
            case CLASS -> "a class or the name of one";
        };
    }

    static String text(Object value, Type type) {
        return switch (value) {
            case null -> null;
            case List<?> items when type == Type.LIST ->
                    items.stream().map(item -> text(item, Type.CLASS)).collect(Collectors.joining(","));
            case Class<?> named when type == Type.CLASS -> named.getName();
            default -> value.toString();
        };
    }
}
