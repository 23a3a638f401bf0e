package moldau.registry.record;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.client.Received;
import moldau.registry.json.PlainJson;
import moldau.wire.batch.Header;

/// Which records are looked for: words, or comparisons, joined by `and`.
///
/// ```
///   paid                                         anywhere in key or value
///   value.country = "DE" and value.total > 100
///   key contains "order-" and header.source != "web"
/// ```
public final class Where {
    private static final Pattern COMPARISON = Pattern.compile(
            "\\s*(partition|offset|(?:key|value)(?:\\.[^\\s=<>!]+)?|header\\.[^\\s=<>!]+)"
                    + "\\s*(!=|>=|<=|=|>|<|contains\\b)\\s*(.+?)\\s*", Pattern.DOTALL);
    private static final Pattern AND =
            Pattern.compile("\\s+and\\s+(?=([^\"]*\"[^\"]*\")*[^\"]*$)", Pattern.CASE_INSENSITIVE);
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");

    private Where() {}

    /// @param text empty for all records
    /// @throws IllegalArgumentException saying what is not understood
    public static Predicate<Received> of(String text) {
        if (text.isBlank()) return _ -> true;
        List<Predicate<Received>> all = new ArrayList<>();
        for (String part : AND.split(text.strip())) all.add(test(part));
        return record -> {
            for (Predicate<Received> each : all) if (!each.test(record)) return false;
            return true;
        };
    }

    private static Predicate<Received> test(String part) {
        Matcher comparison = COMPARISON.matcher(part);
        if (!comparison.matches()) {
            if (part.strip().matches("(key|value|header)\\..*|key|value|header")) {
                throw new IllegalArgumentException("“" + part.strip() + "” needs a comparison, such as = or contains");
            }
            String word = part.strip().toLowerCase(Locale.ROOT);
            return record -> text(record.key()).toLowerCase(Locale.ROOT).contains(word)
                    || text(record.value()).toLowerCase(Locale.ROOT).contains(word);
        }
        String path = comparison.group(1);
        String sign = comparison.group(2);
        Object wanted = wanted(comparison.group(3));
        return record -> {
            Object found = found(record, path);
            return found == null ? wanted == null && sign.equals("=") : compare(found, sign, wanted);
        };
    }

    /// Empty for none. Bytes that are no text come out as they can.
    private static String text(byte[] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    private static Object wanted(String text) {
        try {
            return PlainJson.read(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(text + " is not a value: put text in double quotes", e);
        }
    }

    /// Null where the record has nothing there.
    private static Object found(Received record, String path) {
        if (path.equals("partition")) return BigDecimal.valueOf(record.partition());
        if (path.equals("offset")) return BigDecimal.valueOf(record.offset());
        if (path.startsWith("header.")) {
            String name = path.substring("header.".length());
            for (Header each : record.headers()) {
                if (!each.key().equals(name)) continue;
                return each.value() == null ? "" : StandardCharsets.UTF_8.decode(each.value().duplicate()).toString();
            }
            return null;
        }
        byte[] bytes = path.startsWith("key") ? record.key() : record.value();
        if (bytes == null) return null;
        if (path.indexOf('.') < 0) return text(bytes);
        Object value = json(bytes);
        for (String name : path.substring(path.indexOf('.') + 1).split("\\.")) {
            value = value instanceof Map<?, ?> map ? map.get(name)
                    : value instanceof List<?> list && name.matches("\\d{1,6}")
                            && Integer.parseInt(name) < list.size() ? list.get(Integer.parseInt(name)) : null;
        }
        return value;
    }

    /// Null if it is no object or list.
    private static Object json(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != '{' && bytes[0] != '[') return null;
        try {
            return PlainJson.read(text(bytes));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static boolean compare(Object found, String sign, Object wanted) {
        if (sign.equals("contains")) {
            return found.toString().toLowerCase(Locale.ROOT)
                    .contains(String.valueOf(wanted).toLowerCase(Locale.ROOT));
        }
        int order;
        if (found instanceof BigDecimal number && wanted instanceof BigDecimal other) {
            order = number.compareTo(other);
        } else if (found instanceof String text && wanted instanceof BigDecimal other
                && NUMBER.matcher(text).matches()) {
            // Protobuf's JSON has numbers of 64 bits in quotes.
            order = new BigDecimal(text).compareTo(other);
        } else if (found instanceof String text && wanted instanceof String other) {
            order = text.compareTo(other);
        } else {
            boolean isEqual = Objects.equals(found, wanted);
            return sign.equals("=") ? isEqual : sign.equals("!=") && !isEqual;
        }
        return switch (sign) {
            case "=" -> order == 0;
            case "!=" -> order != 0;
            case ">" -> order > 0;
            case "<" -> order < 0;
            case ">=" -> order >= 0;
            default -> order <= 0;
        };
    }
}
