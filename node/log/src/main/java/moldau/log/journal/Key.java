package moldau.log.journal;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Path;

/// What ties entries of the journal to a segment: the empty file `moldau-key-BASE-ID.deleted` beside it. The suffix
/// makes Apache Kafka and earlier releases delete it, which voids the entries before they change the segment.
public final class Key {
    private static final Pattern NAME = Pattern.compile("moldau-key-(\\d{20})-([0-9a-f]{16})\\.deleted");
    private static final String SEGMENT_SUFFIX = ".log";

    private final Path segment;
    private final long id;
    private volatile boolean isCovered;

    /// @param id must be secret and never used before, so that no record's value and no old entry can match it
    public Key(Path segment, long id) {
        assert segment.name().endsWith(SEGMENT_SUFFIX) : segment;
        this.segment = segment;
        this.id = id;
    }

    /// @return null if the file is no key
    public static Key of(Path file) {
        Matcher name = NAME.matcher(file.name());
        if (!name.matches()) return null;
        Path segment = file.parent().child(name.group(1) + SEGMENT_SUFFIX);
        return new Key(segment, HexFormat.fromHexDigitsToLong(name.group(2)));
    }

    /// The segment's file, by the name that its directory had when the key was made.
    public Path segment() {
        return segment;
    }

    public long id() {
        return id;
    }

    /// The name of the key's file.
    public String name() {
        String base = segment.name().substring(0, segment.name().length() - SEGMENT_SUFFIX.length());
        return "moldau-key-" + base + "-" + HexFormat.of().toHexDigits(id) + ".deleted";
    }

    Path file() {
        return segment.parent().child(name());
    }

    /// Notes that no entry with this key is needed any more, because the log is flushed or deleted and takes no more.
    public void cover() {
        isCovered = true;
    }

    public boolean isCovered() {
        return isCovered;
    }

    @Override
    public String toString() {
        return file().toString();
    }
}
