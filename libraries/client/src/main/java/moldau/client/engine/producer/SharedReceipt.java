package moldau.client.engine.producer;

import moldau.client.Event;
import moldau.client.Receipt;

/// One receipt for many records, so that a record on its way is bytes in a batch and no object: those would outlive
/// young collections, and make the heap grow. Of records that follow each other in a batch, only the last is told of
/// as written. One that is refused is read back from its batch, and gets a receipt of its own then.
public interface SharedReceipt extends Receipt {
    /// A number to remember the record by that is being sent. Asked on the thread that sends it.
    long tag();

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
