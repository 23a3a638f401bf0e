package moldau.trials.irregular;

import java.util.List;

/// One way in which a request departs from its sample.
enum Oddity {
    /// The sample as it is.
    NONE,
    /// Bytes behind the last field, or the last byte missing.
    PADDED, CUT_SHORT,
    /// A client id that is null, and unknown tagged fields in the header.
    ODD_HEADER,
    /// Unknown tagged fields, out of order and repeated, in every structure.
    UNKNOWN_TAGS,
    /// Every known tagged field announces a size of 0.
    WRONG_TAG_SIZES,
    /// Every length takes more bytes than it needs, and null is written as a length below -1.
    ODD_LENGTHS,

    NULL, EMPTY, UNKNOWN, ILLEGAL, LONG, LONGEST,
    /// A list has its element twice, or has one where the sample has none.
    TWICE, FILLED,
    ZERO, MINUS_ONE, MINUS_TWO, ONE_MORE, MAX, MIN, FLIPPED, NOT_A_NUMBER,

    BATCH_CUT_SHORT, BATCH_PADDED, BATCH_TWICE, BATCH_OFFSET, BATCH_LEADER_EPOCH, BATCH_NO_MAX_TIMESTAMP,
    BATCH_APPEND_TIME, BATCH_DELETE_HORIZON, BATCH_UNKNOWN_ATTRIBUTE, BATCH_NO_EPOCH, BATCH_SEQUENCE,
    BATCH_NO_SEQUENCE;

    static final List<Oddity> OF_ENCODING =
            List.of(NONE, PADDED, CUT_SHORT, ODD_HEADER, UNKNOWN_TAGS, WRONG_TAG_SIZES, ODD_LENGTHS);
    /// These seldom show more than their neighbours.
    static final List<Oddity> ONLY_IF_EXHAUSTIVE = List.of(LONG, MIN);

    /// Those for a field of this type, apart from [#NULL].
    ///
    /// @param type as [Encoder] calls it
    static List<Oddity> of(String type) {
        return switch (type) {
            case "ARRAY" -> List.of(EMPTY, TWICE, FILLED);
            case "STRUCT" -> List.of(FILLED);
            case "STRING" -> List.of(EMPTY, UNKNOWN, ILLEGAL, LONG, LONGEST);
            case "BYTES" -> List.of(EMPTY, UNKNOWN);
            case "UUID" -> List.of(ZERO, UNKNOWN);
            case "BOOLEAN" -> List.of(FLIPPED);
            case "FLOAT64" -> List.of(ZERO, MINUS_ONE, MAX, NOT_A_NUMBER);
            case "RECORDS" -> List.of(EMPTY, UNKNOWN, BATCH_CUT_SHORT, BATCH_PADDED, BATCH_TWICE, BATCH_OFFSET,
                    BATCH_LEADER_EPOCH, BATCH_NO_MAX_TIMESTAMP, BATCH_APPEND_TIME, BATCH_DELETE_HORIZON,
                    BATCH_UNKNOWN_ATTRIBUTE, BATCH_NO_EPOCH, BATCH_SEQUENCE, BATCH_NO_SEQUENCE);
            default -> List.of(ZERO, MINUS_ONE, MINUS_TWO, ONE_MORE, MAX, MIN);
        };
    }
}
