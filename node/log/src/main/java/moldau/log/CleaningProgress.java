package moldau.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Digits;

/// How far an unfinished [Cleaning] has come: below `doneEnd`, no record is left whose key comes again below `upTo`.
///
/// It is stored as the name of an empty file, `moldau-compacting-DONE-UPTO.deleted`, which is renamed after each group
/// of segments. As with a [Seal], a crash keeps the changes of the directory in order, and the suffix makes a broker
/// delete the file if it would not keep it up to date.
record CleaningProgress(long doneEnd, long upTo) {
    private static final String PREFIX = "moldau-compacting-";
    private static final String OFFSET = "(?!0)(" + Digits.LONG + ")";
    private static final Pattern NAME =
        Pattern.compile(PREFIX + OFFSET + "-" + OFFSET + Pattern.quote(SegmentFiles.DELETED));

    /// @return null if `name` is that of another file
    static CleaningProgress parse(String name) {
        if (!name.startsWith(PREFIX)) return null;
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) return null;
        return new CleaningProgress(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    String name() {
        return PREFIX + doneEnd + "-" + upTo + SegmentFiles.DELETED;
    }
}
