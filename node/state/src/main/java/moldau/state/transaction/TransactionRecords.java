package moldau.state.transaction;

import java.nio.ByteBuffer;
import moldau.base.fault.Malformed;
import moldau.wire.WireReader;
import moldau.wire.WireWriter;
import moldau.wire.record.TransactionLogKey;
import moldau.wire.record.TransactionLogValue;

/// Records of `__transaction_state` as bytes.
///
/// ```text
/// key:   record type int16, 0 | TransactionLogKey
/// value: version int16 | TransactionLogValue of that version; a null value is a tombstone
/// ```
public final class TransactionRecords {
    private static final short KEY_TYPE = 0;
    /// The first value version with tagged fields, written from `transaction.version` 1 on.
    private static final short FLEXIBLE = 1;

    private TransactionRecords() {}

    /// @param value null for a tombstone
    /// @return null if its type is one we do not know: to be skipped
    /// @throws Malformed if the bytes are not what their type and version say
    public static TransactionRecord read(ByteBuffer key, ByteBuffer value) {
        var in = new WireReader(key);
        if (in.int16() != KEY_TYPE) return null;
        String id = TransactionLogKey.read(in, KEY_TYPE).transactionalId();
        if (value == null) return new TransactionRecord(id, null);
        var body = new WireReader(value);
        short version = body.int16();
        TransactionLogValue read = TransactionLogValue.read(body, version);
        if (!TransactionState.isKnown(read.transactionStatus())) {
            throw new Malformed("transactional id " + id + " in unknown state " + read.transactionStatus());
        }
        return new TransactionRecord(id, read);
    }

    public static void writeKey(TransactionRecord record, WireWriter out) {
        out.int16(KEY_TYPE);
        new TransactionLogKey(record.transactionalId()).write(out, KEY_TYPE);
    }

    /// Writes the value of a record that is no tombstone.
    ///
    /// @param level of `transaction.version`: brokers that read along may know no newer format
    public static void writeValue(TransactionRecord record, WireWriter out, int level) {
        assert record.value() != null : record;
        TransactionLogValue value = record.value();
        short version = level >= FLEXIBLE ? FLEXIBLE : 0;
        out.int16(version);
        if (level < FLEXIBLE) {
            value = value.withPreviousProducerId(-1).withNextProducerId(-1).withClientTransactionVersion((short) 0)
                    .withLastProducerEpoch(TransactionalIds.NO_EPOCH);
        }
        value.write(out, version);
    }
}
