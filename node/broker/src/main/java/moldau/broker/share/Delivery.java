package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.state.share.StateBatch;
import moldau.wire.Errors;

/// The result of a share fetch for one partition.
///
/// @param records the batches that contain the acquired records, and possibly others
/// @param count how many offsets were acquired
/// @param error why nothing could be read
/// @param effort how much work it was, counted in bytes that were read
/// @param isCutShort whether the read skipped so much that it yielded the event loop, so that there may be more
/// @param isAlone the fetch takes nothing else; see [moldau.state.share.Acquisition#isAlone]
record Delivery(
        List<StateBatch> acquired, long count, ByteBuffer records, short error, long effort, boolean isCutShort,
        boolean isAlone) {
    static final Delivery NOTHING = new Delivery(List.of(), 0, ByteBuffer.allocate(0), Errors.NONE, 0, false, false);

    Delivery cutShort() {
        return new Delivery(acquired, count, records, error, effort, true, isAlone);
    }
}
