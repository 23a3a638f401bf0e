package moldau.state;

import java.util.List;
import java.util.function.UnaryOperator;

/// What a machine decided: records for its log, and who is answered once they are committed.
///
/// @param records appended as one batch, all or none, unless they are divisible; empty for a read
/// @param transaction the transaction the records belong to, `Transaction.NONE` for most
/// @param answer to who asked; `null` when it comes later: the machine keeps the `Owed` and answers
///     it with a later decision
/// @param others answers to those who asked earlier, complete with this decision
/// @param next what to decide when the records are applied; `null` for most. Its answer replaces
///     this one's, which must be `null`
/// @param isDivisible whether the records may go into several batches if they are too large for one
public record Decision<R, A>(
        List<R> records,
        Transaction transaction,
        A answer,
        List<PendingReply.Given<?>> others,
        Next<R, A> next,
        boolean isDivisible) {

    /// Goes on from a decision that has been appended and applied.
    @FunctionalInterface
    public interface Next<R, A> {
        Decision<R, A> decide();
    }

    public Decision {
        assert next == null || answer == null : "the next decision answers";
    }

    public Decision(
            List<R> records, Transaction transaction, A answer, List<PendingReply.Given<?>> others, Next<R, A> next) {
        this(records, transaction, answer, others, next, false);
    }

    /// Nothing to append and nobody to answer.
    public static <R, A> Decision<R, A> none() {
        return new Decision<>(List.of(), Transaction.NONE, null, List.of(), null);
    }

    /// An answer without records: a read, or a refusal.
    public static <R, A> Decision<R, A> answer(A answer) {
        return of(List.of(), answer);
    }

    /// Records and the answer that waits for their commit.
    public static <R, A> Decision<R, A> of(List<R> records, A answer) {
        assert answer != null : "an answer, or later()";
        return new Decision<>(records, Transaction.NONE, answer, List.of(), null);
    }

    /// Records now, the answer with a later decision.
    public static <R, A> Decision<R, A> later(List<R> records) {
        return new Decision<>(records, Transaction.NONE, null, List.of(), null);
    }

    /// Records first; when they are applied, `next` decides on.
    public static <R, A> Decision<R, A> first(List<R> records, Next<R, A> next) {
        return new Decision<>(records, Transaction.NONE, null, List.of(), next);
    }

    /// For records of which any first part leaves a sound state, such as the tombstones of what has expired. Their
    /// number says little about their size, because a name may have 32 KB.
    public Decision<R, A> divisible() {
        return new Decision<>(records, transaction, answer, others, next, true);
    }

    /// The same decision, whose answer passes through `change` in whichever step it is given.
    public Decision<R, A> changingAnswer(UnaryOperator<A> change) {
        return new Decision<>(records, transaction, answer == null ? null : change.apply(answer), others,
                next == null ? null : () -> next.decide().changingAnswer(change), isDivisible);
    }

    public Decision<R, A> withOthers(List<PendingReply.Given<?>> others) {
        return new Decision<>(records, transaction, answer, others, next, isDivisible);
    }

    public Decision<R, A> withTransaction(Transaction transaction) {
        return new Decision<>(records, transaction, answer, others, next, isDivisible);
    }
}
