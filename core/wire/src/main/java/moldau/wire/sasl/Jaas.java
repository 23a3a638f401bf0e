package moldau.wire.sasl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Parses JAAS entries as text, without loading any class that they name (T31).
///
/// ```text
///   entry    module flag name=value ... ;      flag: required, requisite, sufficient or optional
///   file     section { entry ... } ;           `KafkaServer`, `KafkaClient`, `external.KafkaServer`
/// ```
///
/// Error messages never quote a value, because it may be a password.
public final class Jaas {
    private static final int OPTIONS_MAX = 100_000;

    private final String text;
    private int at;
    /// Whether the last token stood in quotes.
    private boolean isQuoted;

    /// @param module the class name of the login module, which is not loaded here
    /// @param options by name; some are secrets
    public record Entry(String module, Map<String, String> options) {
        /// The module's simple class name. The package is dropped, because it differs in shaded copies of Kafka.
        public String moduleName() {
            return module.substring(module.lastIndexOf('.') + 1);
        }

        /// Whether this is one of Kafka's standard login modules, which we implement without loading the class.
        public boolean isBuiltIn() {
            return List.of("PlainLoginModule", "ScramLoginModule", "OAuthBearerLoginModule", "Krb5LoginModule")
                    .contains(moduleName());
        }

        /// Formats the entry as a value of `sasl.jaas.config`, including its secrets.
        public String text() {
            var text = new StringBuilder(module + " required");
            options.forEach((name, value) -> text.append(' ').append(name).append("=\"")
                    .append(value.replace("\\", "\\\\").replace("\"", "\\\"")).append('"'));
            return text.append(';').toString();
        }

        /// @throws IllegalArgumentException if it is not there
        public String option(String name) {
            String value = options.get(name);
            if (value == null) {
                throw new IllegalArgumentException("sasl.jaas.config: " + moduleName() + " needs the option " + name);
            }
            return value;
        }

        /// Omits the option values, which may be secrets.
        @Override
        public String toString() {
            return moduleName() + options.keySet();
        }
    }

    private Jaas(String text) {
        this.text = text;
    }

    /// Parses a value of `sasl.jaas.config`.
    ///
    /// @throws IllegalArgumentException unless it is exactly one valid entry
    public static Entry entry(String text) {
        var jaas = new Jaas(text);
        String module = jaas.next();
        if (module == null) throw wrong("is empty");
        Entry entry = jaas.entryOf(module);
        if (jaas.next() != null) throw wrong("has more than one entry");
        return entry;
    }

    /// Parses a JAAS file, as named by `java.security.auth.login.config`.
    ///
    /// @throws IllegalArgumentException if the syntax is invalid
    public static Map<String, List<Entry>> sections(String text) {
        var jaas = new Jaas(text);
        var sections = new LinkedHashMap<String, List<Entry>>();
        for (String name = jaas.next(); name != null; name = jaas.next()) {
            jaas.expect("{");
            var entries = new ArrayList<Entry>();
            for (String module = jaas.next(); !"}".equals(module); module = jaas.next()) {
                if (module == null) throw wrong("ends within the section " + name);
                entries.add(jaas.entryOf(module));
            }
            jaas.expect(";");
            sections.put(name, entries);
        }
        return sections;
    }

    private Entry entryOf(String module) {
        String flag = String.valueOf(next());
        if (!List.of("required", "requisite", "sufficient", "optional").contains(flag.toLowerCase(Locale.ROOT))) {
            throw wrong("has no flag such as `required` after the module's name");
        }
        var options = new LinkedHashMap<String, String>();
        while (true) {
            String name = next();
            if (name == null) throw wrong("does not end in a semicolon");
            if (name.equals(";") && !isQuoted) return new Entry(module, options);
            expect("=");
            String value = next();
            if (value == null || !isQuoted && (value.equals(";") || value.equals("="))) {
                throw wrong("has no value for an option");
            }
            if (options.size() >= OPTIONS_MAX) throw wrong("has too many options");
            options.put(name, value);
        }
    }

    private void expect(String token) {
        if (!token.equals(next()) || isQuoted) throw wrong("is missing a `" + token + "`");
    }

    private static IllegalArgumentException wrong(String why) {
        return new IllegalArgumentException("sasl.jaas.config " + why + "; expected: "
                + "org.apache.kafka.common.security.scram.ScramLoginModule required "
                + "username=\"...\" password=\"...\";");
    }

    /// @return null at the end
    private String next() {
        skip();
        isQuoted = false;
        if (at == text.length()) return null;
        char first = text.charAt(at);
        if (first == '"' || first == '\'') return quoted(first);
        if ("{};=".indexOf(first) >= 0) {
            at++;
            return String.valueOf(first);
        }
        int begin = at;
        while (at < text.length() && !endsWord(text.charAt(at))) at++;
        return text.substring(begin, at);
    }

    private static boolean endsWord(char letter) {
        return Character.isWhitespace(letter) || "{};=\"'".indexOf(letter) >= 0;
    }

    private void skip() {
        while (at < text.length()) {
            if (Character.isWhitespace(text.charAt(at))) {
                at++;
            } else if (text.startsWith("//", at)) {
                int end = text.indexOf('\n', at);
                at = end < 0 ? text.length() : end;
            } else if (text.startsWith("/*", at)) {
                int end = text.indexOf("*/", at + 2);
                at = end < 0 ? text.length() : end + 2;
            } else {
                return;
            }
        }
    }

    private String quoted(char quote) {
        isQuoted = true;
        var value = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char each = text.charAt(at);
            if (each == quote) {
                at++;
                return value.toString();
            }
            if (each == '\\' && at + 1 < text.length()) each = escaped(text.charAt(++at));
            value.append(each);
        }
        throw wrong("has an unclosed quote");
    }

    private static char escaped(char letter) {
        return switch (letter) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            default -> letter;
        };
    }
}
