package moldau.cli.stream;

import java.util.Collection;
import moldau.cli.group.GroupRow;

/// The total lag of some input partitions.
///
/// @param records -1 if the lag of any of them is unknown
record InputLag(long records) {
    static InputLag of(Collection<GroupRow> inputs) {
        boolean isKnown = inputs.stream().allMatch(each -> each.lag() >= 0);
        return new InputLag(isKnown ? inputs.stream().mapToLong(GroupRow::lag).sum() : -1);
    }

    @Override
    public String toString() {
        return records < 0 ? "unknown" : Long.toString(records);
    }
}
