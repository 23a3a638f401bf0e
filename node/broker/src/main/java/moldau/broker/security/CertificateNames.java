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
    /// In a replacement: an escaped character, or a `$` with the number or the name of a group, if it has one.
    private static final Pattern SPECIAL = Pattern.compile("\\\\.|\\$(?:(\\d)|\\{(\\w+)})?");

    private final List<Rule> rules = new ArrayList<>();

    /// @param pattern null for DEFAULT
    private record Rule(Pattern pattern, String name, String letters) {}

    /// @throws IllegalArgumentException if the rules cannot be parsed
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

    /// @return null if no rule matches the subject
    String of(String subject) {
        for (Rule each : rules) {
            if (each.pattern == null) return subject;
            Matcher matcher = each.pattern.matcher(subject);
            if (!matcher.matches()) continue;
            // Apache Kafka replaces every match, even an empty one at the end, and ACLs name what results.
            return withCase(matcher.replaceAll(literal(each.name, matcher)), each.letters);
        }
        return null;
    }

    /// @param letters L for lower case, U for upper case, or empty to keep the case
    static String withCase(String name, String letters) {
        return switch (letters) {
            case "L" -> name.toLowerCase(Locale.ENGLISH);
            case "U" -> name.toUpperCase(Locale.ENGLISH);
            default -> name;
        };
    }

    /// Returns the replacement for a matcher, in which a `$` that stands for none of its groups stands for itself.
    static String literal(String replacement, Matcher matcher) {
        return SPECIAL.matcher(replacement).replaceAll(found -> {
            boolean isKept = found.group().startsWith("\\")
                    || found.group(1) != null && Integer.parseInt(found.group(1)) <= matcher.groupCount()
                    || found.group(2) != null && matcher.pattern().pattern().contains("(?<" + found.group(2) + ">");
            return Matcher.quoteReplacement(isKept ? found.group() : "\\" + found.group());
        });
    }
}
