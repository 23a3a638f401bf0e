package moldau.tables.source;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/// Tells which columns of two versions of a database's table are the same, from their names and their order alone.
///
/// Most databases keep a renamed column in its place, and put each new one at the end. So a new name before a column
/// that has stayed is a renaming, and a known name out of its order was dropped and added again. Only at the end can a
/// new name be either, and then a person has to say which.
public final class ColumnAlignment {
    private final List<String> older;
    private final BiPredicate<String, String> isRenamed;
    private final Map<String, String> origins = new HashMap<>();

    private ColumnAlignment(List<String> older, BiPredicate<String, String> isRenamed) {
        this.older = older;
        this.isRenamed = isRenamed;
    }

    /// Returns the older name of each newer column that is not new.
    ///
    /// @param keepsOrder false if the database can also move columns, and add them anywhere
    /// @param isRenamed decides about an older and a newer name where the order does not
    public static Map<String, String> of(List<String> older, List<String> newer, boolean keepsOrder,
            BiPredicate<String, String> isRenamed) {
        var alignment = new ColumnAlignment(ownOf(older), isRenamed);
        if (keepsOrder) alignment.byOrder(ownOf(newer));
        else alignment.byName(ownOf(newer));
        for (String each : newer) {
            if (DebeziumEnvelope.isAdded(each) && older.contains(each)) alignment.origins.put(each, each);
        }
        return alignment.origins;
    }

    private static List<String> ownOf(List<String> fields) {
        return fields.stream().filter(each -> !DebeziumEnvelope.isAdded(each)).toList();
    }

    private void byName(List<String> newer) {
        var gone = new ArrayList<>(older);
        gone.removeAll(newer);
        for (String each : newer) {
            String origin = older.contains(each) ? each
                    : gone.stream().filter(it -> isRenamed.test(it, each)).findFirst().orElse(null);
            if (origin != null) origins.put(each, origin);
            gone.remove(origin);
        }
    }

    private void byOrder(List<String> newer) {
        int passed = 0;
        var unknown = new ArrayList<String>();
        for (String each : newer) {
            int index = older.indexOf(each);
            if (index < 0) {
                unknown.add(each);
                continue;
            }
            // There was no place for the unknown ones, so they and all that follow were added.
            if (index - passed < unknown.size()) break;
            List<String> gap = older.subList(passed, index);
            if (gap.size() == unknown.size()) {
                for (int i = 0; i < gap.size(); i++) origins.put(unknown.get(i), gap.get(i));
            } else if (!pair(gap, unknown)) {
                return;
            }
            origins.put(each, each);
            unknown.clear();
            passed = index + 1;
        }
        pair(older.subList(passed, older.size()), unknown);
    }

    /// Returns false once one of the unknown names is a new column.
    private boolean pair(List<String> gone, List<String> unknown) {
        int next = 0;
        for (String each : unknown) {
            while (next < gone.size() && !isRenamed.test(gone.get(next), each)) next++;
            if (next == gone.size()) return false;
            origins.put(each, gone.get(next++));
        }
        return true;
    }
}
