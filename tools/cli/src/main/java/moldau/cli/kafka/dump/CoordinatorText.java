package moldau.cli.kafka.dump;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntPredicate;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.Malformed;
import moldau.client.Received;
import moldau.wire.JsonText;
import moldau.wire.Message;
import moldau.wire.WireReader;
import moldau.wire.batch.Records;
import moldau.wire.record.GroupKey;
import moldau.wire.record.GroupMetadataValue;
import moldau.wire.record.GroupValue;
import moldau.wire.record.ShareKey;
import moldau.wire.record.ShareValue;
import moldau.wire.record.TransactionKey;
import moldau.wire.record.TransactionLogValue;
import moldau.wire.record.TransactionValue;

/// Records of coordinators: a key with its type, and a value with its version.
public enum CoordinatorText implements RecordText {
    /// `__consumer_offsets`
    GROUPS,
    /// `__transaction_state`
    TRANSACTIONS,
    /// `__share_group_state`
    SHARES;

    private static final List<String> TRANSACTION_STATES = List.of("Empty", "Ongoing", "PrepareCommit",
            "PrepareAbort", "CompleteCommit", "CompleteAbort", "Dead", "PrepareEpochFence");

    @Override
    public Decoded of(Records record) {
        if (record.key() == null) {
            throw Failure.of(Exit.FAILED, "M-2015 DAMAGED_FILE", "Failed to decode message at offset "
                    + record.offset() + " using the specified decoder (message had a missing key)");
        }
        try {
            Message key = key(new WireReader(record.key().duplicate()));
            int type = type(record.key());
            return switch (key) {
                case GroupKey.Unknown _, TransactionKey.Unknown _, ShareKey.Unknown _ -> new Decoded(
                        "Unknown record type " + type + " at offset " + record.offset() + ", skipping.", null);
                default -> new Decoded("{\"type\":\"" + type + "\",\"data\":" + JsonText.of(key, 0) + "}",
                        payload(key, record.value()));
            };
        } catch (Malformed damaged) {
            return new Decoded("Error at offset " + record.offset() + ", skipping. " + damaged.getMessage(), null);
        }
    }

    /// A record as the console consumer's formatters print it.
    ///
    /// @param types of keys that are wanted
    /// @return null if it is of another type, or of none that is known
    public String line(Received record, IntPredicate types) {
        if (record.key() == null) return null;
        ByteBuffer name = ByteBuffer.wrap(record.key());
        Message key = key(new WireReader(name.duplicate()));
        boolean isKnown = switch (key) {
            case GroupKey.Unknown _, TransactionKey.Unknown _, ShareKey.Unknown _ -> false;
            default -> true;
        };
        if (!isKnown || !types.test(type(name))) return null;
        String value = "null";
        if (record.value() != null) {
            ByteBuffer bytes = ByteBuffer.wrap(record.value());
            value = "{\"version\":" + type(bytes) + ",\"data\":"
                    + JsonText.of(value(key, new WireReader(bytes.duplicate())), type(bytes)) + "}";
        }
        return "{\"key\":{\"type\":" + type(name) + ",\"data\":" + JsonText.of(key, 0) + "},\"value\":" + value + "}";
    }

    private String payload(Message key, ByteBuffer bytes) {
        if (bytes == null) return "<DELETE>";
        Message value = value(key, new WireReader(bytes.duplicate()));
        int version = type(bytes);
        String json = switch (value) {
            case GroupMetadataValue group when group.protocolType().equals("consumer") ->
                    ConsumersJson.of(group, version);
            case TransactionLogValue transaction -> withStateNamed(transaction, version);
            default -> JsonText.of(value, version);
        };
        return "{\"version\":\"" + version + "\",\"data\":" + json + "}";
    }

    private static String withStateNamed(TransactionLogValue value, int version) {
        int state = value.transactionStatus();
        String name = state >= 0 && state < TRANSACTION_STATES.size()
                ? TRANSACTION_STATES.get(state) : Integer.toString(state);
        return JsonText.of(value, version)
                .replace("\"transactionStatus\":" + state + ",", "\"transactionStatus\":\"" + name + "\",");
    }

    private Message key(WireReader in) {
        return switch (this) {
            case GROUPS -> GroupKey.readFramed(in);
            case TRANSACTIONS -> TransactionKey.readFramed(in);
            case SHARES -> ShareKey.readFramed(in);
        };
    }

    /// Most of Moldau's transaction records have this field, which programs that parse the output do not expect.
    private static Message withKafkasFields(Message value) {
        return value instanceof TransactionLogValue it ? it.withLastProducerEpoch((short) -1) : value;
    }

    private static Message value(Message key, WireReader in) {
        return switch (key) {
            case GroupKey it -> GroupValue.readFramed(it, in);
            case TransactionKey it -> withKafkasFields(TransactionValue.readFramed(it, in));
            case ShareKey it -> ShareValue.readFramed(it, in);
            default -> throw new AssertionError(key);
        };
    }

    /// What keys and values begin with.
    private static int type(ByteBuffer bytes) {
        return bytes.getShort(bytes.position());
    }
}
