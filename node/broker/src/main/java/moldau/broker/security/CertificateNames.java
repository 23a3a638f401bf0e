package moldau.broker.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Short names for the subjects of certificates, by `ssl.principal.mapping.rules` (KIP-371):
///
/// ```text
///   RULE:^CN=(.*?),OU=Services.*$/$1/L, RULE:pattern/name/, DEFAULT
/// ```
///
/// The first rule whose pattern is the whole subject names it, in lower (L) or upper (U) case if it says so.
/// DEFAULT is the subject as it stands.
final class CertificateNames {
    private static final Pattern RULE = Pattern.compile(
            "\\s*(?:(DEFAULT)|RULE:((?:\\\\.|[^\\\\/])*)/((?:\\\\.|[^\\\\/])*)/([LU]?))\\s*(?:,|$)");

    private final List<Rule> rules = new ArrayList<>();

    /// @param pattern null for DEFAULT
    private record Rule(Pattern pattern, String name, String letters) {}

    /// @throws IllegalArgumentException if the text is no such rules
    CertificateNames(String text) {
        Matcher matcher = RULE.matcher(text);
        int at = 0;
        while (at < text.length()) {
            matcher.region(at, text.length());
            if (!matcher.lookingAt()) throw wrong(text.substring(at));
            try {
                rules.add(matcher.group(1) != null ? new Rule(null, "", "")
                        : new Rule(Pattern.compile(matcher.group(2)), matcher.group(3), matcher.group(4)));
            } catch (PatternSyntaxException e) {
                throw wrong(matcher.group(2));
            }
            at = matcher.end();
        }
    }

    private static IllegalArgumentException wrong(String part) {
        return new IllegalArgumentException("ssl.principal.mapping.rules has an invalid rule '" + part + "': expected"
                + " RULE:pattern/name/, RULE:pattern/name/L, RULE:pattern/name/U or DEFAULT");
    }

    /// @return null if no rule is for it
    String of(String subject) {
        for (Rule each : rules) {
            if (each.pattern == null) return subject;
            Matcher matcher = each.pattern.matcher(subject);
            if (!matcher.matches()) continue;
            String name = matcher.replaceFirst(literal(each.name, matcher.groupCount()));
            return inLetters(name, each.letters);
        }
        return null;
    }

    /// @param letters L for lower case, U for upper case, empty for what it has
    static String inLetters(String name, String letters) {
        return switch (letters) {
            case "L" -> name.toLowerCase(Locale.ENGLISH);
            case "U" -> name.toUpperCase(Locale.ENGLISH);
            default -> name;
        };
    }

    /// A `$` that stands for no group stands for itself.
    static String literal(String name, int groups) {
        var text = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            boolean isStray = name.charAt(i) == '$' && (i + 1 == name.length() || !Character.isDigit(name.charAt(i + 1))
                    || name.charAt(i + 1) - '0' > groups);
            text.append(isStray ? "\\$" : name.charAt(i));
        }
        return text.toString();
    }
}
