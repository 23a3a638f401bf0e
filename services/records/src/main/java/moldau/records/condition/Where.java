package moldau.records.condition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import moldau.base.Printable;
import moldau.base.failure.InputLimit;
import moldau.client.Received;
import moldau.records.json.FieldSelection;
import moldau.records.json.PlainJson;
import moldau.records.value.FieldPath;
import moldau.records.value.LazyRecord;
import moldau.records.value.RecordFields;

/// Which records are looked for: words or comparisons, joined by `and` and `or`. For one thread.
///
/// ```
///   paid                                         anywhere in key or value
///   country = "DE" and total > 100
///   key contains "order-" or header.source != "web"
///   _timestamp > now-15m and shipped <= 2026-03-01
/// ```
public final class Where implements Predicate<Received> {
    private static final String NAME =
            "`[^`]+`|(?:key|value|header)\\.[^\\s=<>!]+|[\\p{L}_@$][\\p{L}\\p{N}_@$.*-]*";
    private static final Pattern COMPARISON = Pattern.compile(
            "(" + NAME + ")(?:\\s*(==|<>|!=|>=|<=|=|>|<)|\\s+((?i:contains))\\b)\\s*(.+)", Pattern.DOTALL);
    /// Matches unsupported comparison syntax, such as SQL's `like`, so that it gets an error and is not searched for as
    /// text.
    private static final Pattern OTHER_SYNTAX = Pattern.compile("(?is)(?:not\\s|[(!])[^\"']*[=<>].*"
            + "|(?:" + NAME + ")\\s*(?:[=<>~]|![=~]).*|[\\p{L}_][\\p{L}\\p{N}_ ]*\\s[=<>!]+\\s.*"
            + "|(?:" + NAME + ")\\s+(?:not\\s+)?(?:i?like\\s+[\"'].*|in\\s*[(\\[].*|between\\s+[\\d\"'].*"
            + "|is\\s+(?:not\\s+)?null|(?:is|eq|ne|gt|lt|matches|startswith|endswith|contains)\\s+[\"'].*)");
    private static final Pattern LONE_NAME = Pattern.compile("(key|value|header)\\..*|key|value|header");
    private static final int NAMES_SUGGESTED = 12;
    private static final FieldPath WHOLE_VALUE = FieldPath.of("value");

    /// @param path the part without which the test has no answer; null if there is none
    private record Test(LazyRecord.Need need, FieldPath path, Predicate<RecordFields> predicate) {}

    /// A record is wanted if it passes all tests of one of these lists. The cheapest come first.
    private final List<Test[]> alternatives = new ArrayList<>();
    private final List<FieldComparison> comparisons = new ArrayList<>();
    private final UnreadRecords unread = new UnreadRecords();
    /// What the tests look at in a value.
    private FieldSelection used = FieldSelection.NONE;
    private boolean hasSeenRecord;
    private List<String> someNames = List.of();

    private Where(String text) {
        List<String> parts = split(text, "or");
        // Between plain words, "or" is one of the words that are looked for.
        if (parts.stream().noneMatch(each -> COMPARISON.matcher(each).matches())) parts = List.of(text);
        for (String each : parts) {
            alternatives.add(split(each, "and").stream().map(this::test).sorted(Comparator.comparing(Test::need))
                    .toArray(Test[]::new));
        }
        alternatives.sort(Comparator.comparing(tests -> tests[tests.length - 1].need));
    }

    /// @param text empty for all records
    /// @throws IllegalArgumentException saying what is not understood
    public static Predicate<Received> of(String text) {
        return parse(text);
    }

    /// As [#of], for callers that also want [#remarks].
    public static Where parse(String text) {
        InputLimit.CONDITION.check(text.length(), "the text");
        return new Where(text.strip());
    }

    /// Splits at a word that stands between spaces and outside of quotes.
    private static List<String> split(String text, String word) {
        var parts = new ArrayList<String>();
        // Only the first of several spaces begins a joint, or the time would grow with the square of their number.
        Matcher joint = Pattern.compile("(?i)(?<!\\s)\\s+" + word + "\\s+").matcher(text).useTransparentBounds(true);
        int from = 0;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            // An apostrophe within a word opens no quotation.
            boolean opens = c == '"' || (c == '\'' || c == '`')
                    && (i == 0 || !Character.isLetterOrDigit(text.charAt(i - 1)));
            if (quote == '"' && c == '\\') {
                i++;
            } else if (quote != 0 || opens) {
                quote = quote == 0 ? c : quote == c ? 0 : quote;
            } else if (joint.region(i, text.length()).lookingAt()) {
                parts.add(text.substring(from, i));
                from = joint.end();
                i = from - 1;
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    private Test test(String part) {
        if (part.isEmpty()) return new Test(LazyRecord.Need.NOTHING, null, _ -> true);
        Matcher found = COMPARISON.matcher(part);
        if (found.matches()) {
            String name = found.group(1);
            FieldPath path = name.startsWith("`")
                    ? FieldPath.ofValue(name.substring(1, name.length() - 1)) : FieldPath.of(name);
            String sign = found.group(found.group(2) == null ? 3 : 2);
            comparisons.add(new FieldComparison(path, sign, found.group(4)));
            used = used.and(path.selection());
            return new Test(path.need(), path, comparisons.getLast());
        }
        if (OTHER_SYNTAX.matcher(part).matches()) {
            throw new IllegalArgumentException("“" + part + "” is not understood: compare a field using =, !=, <, <=,"
                    + " >, >= or contains, and join comparisons with “and” or “or”. Put a name with spaces in"
                    + " backticks, and text to search for in double quotes");
        }
        if (LONE_NAME.matcher(part).matches()) {
            throw new IllegalArgumentException("“" + part + "” needs a comparison, such as = or contains");
        }
        var word = new WordSearch(unquoted(part));
        used = FieldSelection.ALL;
        return new Test(LazyRecord.Need.BOTH, WHOLE_VALUE,
                fields -> word.isIn(fields.keyText()) || word.isIn(fields.valueText()));
    }

    private static String unquoted(String part) {
        try {
            return part.startsWith("\"") && PlainJson.read(part) instanceof String text ? text : part;
        } catch (IllegalArgumentException e) {
            return part;
        }
    }

    @Override
    public boolean test(Received record) {
        return matches(new RecordFields(record));
    }

    public boolean matches(RecordFields record) {
        return matches(new LazyRecord(record));
    }

    /// Decodes no more of the record than the answer needs. If the answer depends on a part that cannot be read, the
    /// record does not match, and is counted in [#unread].
    public boolean matches(LazyRecord record) {
        hasSeenRecord = true;
        boolean isWanted = false;
        Test unanswered = null;
        for (Test[] tests : alternatives) {
            boolean mayPass = !isWanted;
            Test open = null;
            for (Test each : tests) {
                // A comparison sees every record until it has found its field, or it would report it as missing.
                if (!mayPass && !hasRemark(each)) continue;
                RecordFields fields = record.with(each.need, used);
                RecordFields.Flaw flaw = each.path == null ? null : each.path.flawIn(fields);
                if (flaw == null || !flaw.isCorrupt()) {
                    if (flaw != null) unread.check(fields, each.path);
                    mayPass &= each.predicate.test(fields);
                } else if (each.path != WHOLE_VALUE || !each.predicate.test(fields)) {
                    open = each;
                }
                if (someNames.isEmpty() && hasRemark(each)) someNames = record.whole().paths(NAMES_SUGGESTED);
            }
            if (mayPass && open != null) unanswered = open;
            isWanted |= mayPass && open == null;
        }
        if (!isWanted && unanswered != null) unread.check(record.with(unanswered.need, used), unanswered.path);
        return isWanted;
    }

    private static boolean hasRemark(Test test) {
        return test.predicate instanceof FieldComparison comparison && comparison.hasRemark();
    }

    public SearchBounds bounds() {
        return new SearchBounds(comparisonsByAlternative());
    }

    public LikelyKeys likelyKeys() {
        return new LikelyKeys(comparisonsByAlternative());
    }

    private List<List<FieldComparison>> comparisonsByAlternative() {
        return alternatives.stream().map(tests -> Stream.of(tests).map(Test::predicate)
                .filter(FieldComparison.class::isInstance).map(FieldComparison.class::cast).toList()).toList();
    }

    /// The records so far in which a comparison could not look for its field.
    public UnreadRecords unread() {
        return unread;
    }

    /// Whether the [#remarks] show a mistake. It is none that no record has a field if the condition asks for the
    /// records that have it, as `error != null` does.
    public boolean isMistaken() {
        return hasSeenRecord && comparisons.stream().filter(FieldComparison::hasRemark)
                .anyMatch(each -> comparisons.stream().noneMatch(each::isExcusedBy));
    }

    /// A sentence about the comparisons that could not be made with any record so far; empty if there are none.
    public String remarks() {
        List<String> all = comparisons.stream().map(FieldComparison::remark).filter(Objects::nonNull).toList();
        if (all.isEmpty() || !hasSeenRecord) return "";
        String names = someNames.isEmpty() ? "the values are not JSON objects"
                : "the values have fields such as " + Printable.of(String.join(", ", someNames));
        return String.join("; ", all) + " (" + names + ")";
    }
}
