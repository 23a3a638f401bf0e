package moldau.broker.security;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Short names for the principals of Kerberos, by `sasl.kerberos.principal.to.local.rules`, which are written as
/// `auth_to_local` in `krb5.conf`:
///
/// ```text
///   RULE:[2:$1@$0](.*@EXAMPLE.ORG)s/@.*///L     RULE:[parts:format](pattern)s/from/to/g/L     DEFAULT
/// ```
///
/// A rule is for principals of so many parts whose text, made by its format, is all in its pattern; `$0` is the
/// realm. That text is the name, once `from` is replaced in it. DEFAULT is the first part of those in the node's own
/// realm. The first rule that is for a principal names it.
final class KerberosNames {
    private static final Pattern RULE = Pattern.compile("DEFAULT|RULE:\\[(?<parts>\\d):(?<format>[^\\]]*)\\]"
            + "(?:\\((?<whole>[^)]*)\\))?(?:s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g?))?/?(?<letters>[LU]?)");
    private static final Pattern PRINCIPAL = Pattern.compile("([^/@]+)(?:/([^/@]+))?@([^/@]+)");
    private static final Pattern REFERENCE = Pattern.compile("\\$(\\d*)");

    private final String realm;
    private final List<Rule> rules = new ArrayList<>();

    /// @param parts 0 for DEFAULT
    /// @param whole the pattern that the formatted name must match, or null for any
    /// @param from null if nothing is replaced
    private record Rule(int parts, String format, Pattern whole, Pattern from, String to, boolean all, String letters) {
        static final Rule DEFAULT = new Rule(0, "", null, null, "", false, "");
    }

    /// @param realm this node's realm, or empty
    /// @throws IllegalArgumentException if a rule cannot be parsed
    KerberosNames(String realm, List<String> texts) {
        this.realm = realm;
        for (String each : texts) rules.add(rule(each.strip()));
    }

    private static Rule rule(String text) {
        Matcher matcher = RULE.matcher(text);
        if (!matcher.matches()) throw wrong(text);
        if (matcher.group("parts") == null) return Rule.DEFAULT;
        int parts = Integer.parseInt(matcher.group("parts"));
        String format = matcher.group("format");
        Matcher reference = REFERENCE.matcher(format);
        while (reference.find()) {
            if (!reference.group(1).matches("\\d") || Integer.parseInt(reference.group(1)) > parts) throw wrong(text);
        }
        try {
            return new Rule(parts, format, pattern(matcher.group("whole")), pattern(matcher.group("from")),
                    matcher.group("to"), "g".equals(matcher.group("all")), matcher.group("letters"));
        } catch (PatternSyntaxException e) {
            throw wrong(text);
        }
    }

    private static Pattern pattern(String text) {
        return text == null ? null : Pattern.compile(text);
    }

    private static IllegalArgumentException wrong(String text) {
        return new IllegalArgumentException("sasl.kerberos.principal.to.local.rules has an invalid rule '" + text
                + "': expected DEFAULT, or one such as RULE:[1:$1@$0](.*@EXAMPLE.ORG)s/@.*//");
    }

    /// @return null if no rule matches, or if the first match gives a name that is empty or contains `/` or `@`
    String of(String principal) {
        Matcher matcher = PRINCIPAL.matcher(principal);
        if (!matcher.matches()) return null;
        String[] parts = matcher.group(2) == null ? new String[] {matcher.group(3), matcher.group(1)}
                : new String[] {matcher.group(3), matcher.group(1), matcher.group(2)};
        for (Rule each : rules) {
            String name = each == Rule.DEFAULT ? parts[0].equals(realm) ? parts[1] : null : name(each, parts);
            if (name != null) return name.isEmpty() || name.indexOf('/') >= 0 || name.indexOf('@') >= 0 ? null : name;
        }
        return null;
    }

    /// @param parts the realm first
    private static String name(Rule rule, String... parts) {
        if (rule.parts != parts.length - 1) return null;
        String text = REFERENCE.matcher(rule.format).replaceAll(
                found -> Matcher.quoteReplacement(parts[Integer.parseInt(found.group(1))]));
        if (rule.whole != null && !rule.whole.matcher(text).matches()) return null;
        if (rule.from != null) {
            Matcher from = rule.from.matcher(text);
            String to = CertificateNames.literal(rule.to, from);
            text = rule.all ? from.replaceAll(to) : from.replaceFirst(to);
        }
        return CertificateNames.withCase(text, rule.letters);
    }
}
