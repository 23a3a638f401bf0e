package moldau.replay;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import moldau.client.Received;
import moldau.wire.batch.Header;

/// Recognizes what seems to be a dead letter of a library whose headers are unknown, among the records of one topic.
final class DeadLetterSigns {
    /// Spring puts `DLT` at the end of a name. Elsewhere in one, those letters have other meanings.
    private static final Pattern TOPIC = Pattern.compile("(?i)(?<![a-z])(dlq(?![a-z])|dlt$)|dead.?letter");
    /// A header that says where or why a record has failed. A counter such as `dlq-attempts` is also on records that
    /// have not.
    private static final Pattern HEADER = Pattern.compile("(?i)original.?topic"
            + "|((?<![a-z])dl[qt](?![a-z])|dead.?letter).*(topic|source|origin|reason|cause|error|exception)");
    /// A producer could invent any number of names, of any length.
    private static final int NAMES_MAX = 200;
    private static final int NAME_LENGTH_MAX = 200;

    private final boolean isInTopicName;
    /// Whether each name of a header is a sign. Matching one takes longer than replaying a record.
    private final Map<String, Boolean> names = new HashMap<>();

    DeadLetterSigns(String topic) {
        this.isInTopicName = TOPIC.matcher(topic).find();
    }

    boolean areOn(Received record) {
        if (isInTopicName) return true;
        for (Header each : record.headers()) if (isSign(each.key())) return true;
        return false;
    }

    private boolean isSign(String name) {
        if (names.get(name) instanceof Boolean known) return known;
        boolean isSign = HEADER.matcher(name).find();
        if (names.size() < NAMES_MAX && name.length() <= NAME_LENGTH_MAX) names.put(name, isSign);
        return isSign;
    }
}
