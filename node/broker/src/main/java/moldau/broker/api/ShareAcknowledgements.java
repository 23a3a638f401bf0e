package moldau.broker.api;

import java.util.ArrayList;
import java.util.List;
import moldau.state.share.Acknowledgement;
import moldau.state.share.SharePartition.Objection;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Errors;

/// One request's acknowledgements for one partition, validated and converted for the share partition.
///
/// @param objection the validation error, or null
record ShareAcknowledgements(SharePartitionKey key, List<Acknowledgement> said, Objection objection) {
    private static final int RENEW_SINCE = 2;
    private static final Acknowledgement.Kind[] KINDS = Acknowledgement.Kind.values();

    /// An acknowledgement batch of a ShareFetch or ShareAcknowledge request.
    ///
    /// @param types one for all offsets, or one for each
    record Range(long first, long last, List<Byte> types) {}

    /// @param renews whether the request says that it renews locks
    static ShareAcknowledgements of(SharePartitionKey key, List<Range> ranges, int version, boolean renews) {
        var said = new ArrayList<Acknowledgement>();
        long from = 0;
        for (Range range : ranges) {
            String complaint = validationError(range, from, version >= RENEW_SINCE && renews);
            if (complaint != null) {
                return new ShareAcknowledgements(key, List.of(), new Objection(Errors.INVALID_REQUEST, complaint));
            }
            List<Byte> types = range.types;
            for (int begin = 0, end = 1; begin < types.size(); begin = end++) {
                while (end < types.size() && types.get(end).equals(types.get(begin))) end++;
                long last = end == types.size() ? range.last : range.first + end - 1;
                said.add(new Acknowledgement(range.first + begin, last, KINDS[types.get(begin)]));
            }
            from = range.last + 1;
        }
        return new ShareAcknowledgements(key, said, null);
    }

    private static String validationError(Range range, long from, boolean mayRenew) {
        if (range.first < from || range.last < range.first || range.last == Long.MAX_VALUE) {
            return "Acknowledged offsets must be in ascending order, but " + range.first + " to " + range.last
                    + " are not.";
        }
        if (range.types.size() != 1 && range.types.size() != range.last - range.first + 1) {
            return "An acknowledgement batch needs one type for all its offsets, or one type for each offset.";
        }
        for (byte type : range.types) {
            if (type < 0 || type >= KINDS.length) return "There is no acknowledgement of type " + type + ".";
            if (KINDS[type] == Acknowledgement.Kind.RENEW
                    && !mayRenew) return "A RENEW acknowledgement needs a request with IsRenewAck set.";
        }
        return null;
    }
}
