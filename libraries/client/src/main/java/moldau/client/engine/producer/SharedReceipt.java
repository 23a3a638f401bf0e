package moldau.client.engine.producer;

import moldau.client.Event;
import moldau.client.Receipt;

/// One receipt for many records. It avoids an object per in-flight record, which would survive young collections and
/// grow the heap. For consecutive records in a batch, `written` is called only for the last. A failed record is read
/// back from its batch, and gets a receipt of its own.
public interface SharedReceipt extends Receipt {
    /// Returns a number that identifies the record being sent. It is called on the sending thread.
    long tag();

    /// Is called before `written`, with the number of records that this call stands for.
    default void countWritten(int records) {}

    /// The receipt of one of its records.
    ///
    /// @param event has its partition and time, if it has been in a batch
    Receipt of(Event event, long tag);

    @Override
    default void refused(RuntimeException why) {
        throw new IllegalStateException("A refusal is for the receipt of its record", why);
    }

    /// The receipt of just the record that is being sent.
    static Receipt single(Receipt receipt, Event event) {
        return receipt instanceof SharedReceipt shared ? shared.of(event, shared.tag()) : receipt;
    }
}
