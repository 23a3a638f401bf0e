package moldau.state.group.common;

import java.util.ArrayList;
import java.util.List;
import moldau.state.Decision;
import moldau.state.PendingReply;
import moldau.state.Transaction;

/// What one request or tick brings about, gathered while the rules run.
public final class Turn {
    public final long nowMs;
    public final long wallMs;
    private final List<PendingReply.Given<?>> given = new ArrayList<>();
    private final List<GroupRecord> records = new ArrayList<>();

    public Turn(long nowMs, long wallMs) {
        this.nowMs = nowMs;
        this.wallMs = wallMs;
    }

    /// Answers someone who was parked.
    public <A> void give(PendingReply<A> owed, A answer) {
        given.add(owed.give(answer));
    }

    /// Writes a record after all else; the state it speaks of follows from `apply`.
    public void write(GroupRecord record) {
        records.add(record);
    }

    public int recordCount() {
        return records.size();
    }

    /// The decision, with the answer to who asked, or null if it is parked.
    ///
    /// The parked are answered first and whatever becomes of the records: that they wait no longer
    /// is not logged, so no append may undo it.
    public <A> Decision<GroupRecord, A> decision(A answer) {
        if (records.isEmpty() || given.isEmpty()) {
            return decision(records, answer).withOthers(given);
        }
        return Decision.<GroupRecord, A>first(List.of(), () -> decision(records, answer))
                .withOthers(given);
    }

    /// As `decision`, but goes on when the records are applied; not at all if they cannot be appended.
    public <A> Decision<GroupRecord, A> decisionThen(Decision.Next<GroupRecord, A> next) {
        if (given.isEmpty()) return Decision.first(records, next);
        return Decision.<GroupRecord, A>first(List.of(), () -> Decision.first(records, next))
                .withOthers(given);
    }

    /// A decision that comes after the parked have been answered.
    public <A> Decision<GroupRecord, A> before(Decision<GroupRecord, A> then) {
        if (given.isEmpty()) return then;
        return Decision.<GroupRecord, A>first(List.of(), () -> then).withOthers(given);
    }

    private static <A> Decision<GroupRecord, A> decision(List<GroupRecord> records, A answer) {
        return new Decision<>(records, Transaction.NONE, answer, List.of(), null);
    }
}
