package moldau.log;

import moldau.base.Checks;
import moldau.base.fault.Malformed;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.ProducerReset;

/// What a leader asks of a batch before it looks at its producer: structure, size, time.
///
/// Decided from headers alone; records are not looked into. The checksum was compared where the batch
/// came in, or computed where it was built: doing it again here would cost as much as the whole append.
final class Admission {
    private Admission() {}

    /// @param batches at the start of the buffer
    /// @return null if all of it may be appended, else why not
    /// @throws Malformed if it is no batch at all
    static Appended check(Batches batches, LogSettings settings, Origin origin, long nowMs) {
        int count = 0;
        while (batches.next()) {
            Appended refused = check(batches.batch(), settings, origin, nowMs);
            if (refused != null) return refused;
            count++;
        }
        if (batches.tailBytes() > 0) {
            throw new Malformed(batches.tailBytes() + " bytes after the last batch");
        }
        if (count == 0) return invalid("no batch");
        if (count > 1 && origin != Origin.QUORUM) return invalid(count + " batches: expected one");
        return null;
    }

    private static Appended check(Batch batch, LogSettings settings, Origin origin, long nowMs) {
        if (batch.isLegacy()) return invalid("batch of magic " + batch.magic() + ": expected 2");
        // A limit that is set very low must not keep a transaction open, or a mirrored topic read-only.
        boolean isLimited = origin != Origin.QUORUM && !(origin == Origin.COORDINATOR && batch.isControl());
        if (isLimited && batch.size() > settings.maxMessageBytes()) {
            return Appended.Refused.TOO_LARGE;
        }
        if (batch.size() > settings.segmentBytes()) return Appended.Refused.LARGER_THAN_SEGMENT;
        assert !Checks.ALL || batch.isIntact() : "wrong checksum of " + batch;
        if (origin == Origin.COORDINATOR && ProducerReset.is(batch)) return null;
        if (batch.recordCount() <= 0 || batch.lastOffsetDelta() != batch.recordCount() - 1) {
            return invalid(batch.recordCount() + " records over " + batch.lastOffsetDelta()
                + " + 1 offsets");
        }
        if (batch.isTransactional() && !batch.hasProducerId()) {
            return invalid("transactional batch without a producer id");
        }
        return origin == Origin.CLIENT ? checkClient(batch, settings, nowMs) : null;
    }

    private static Appended checkClient(Batch batch, LogSettings settings, long nowMs) {
        if (batch.isControl()) return invalid("clients cannot write control batches");
        if (batch.baseOffset() != 0) {
            return invalid("base offset " + batch.baseOffset() + ": expected 0");
        }
        if (batch.hasDeleteHorizon()) return invalid("clients cannot set a delete horizon");
        if (batch.hasProducerId() && (batch.baseSequence() < 0 || batch.producerEpoch() < Batch.NO_PRODUCER_EPOCH)) {
            return invalid("producer " + batch.producerId() + " with epoch " + batch.producerEpoch()
                + " and sequence " + batch.baseSequence() + ": expected 0 or more");
        }
        if (settings.appendTime()) return null;
        if (batch.isAppendTime()) {
            return new Appended.Invalid(Appended.Invalid.Kind.TIMESTAMP,
                "the batch uses LogAppendTime, but the topic uses CreateTime");
        }
        long behindMs = nowMs - batch.baseTimestamp();
        long aheadMs = batch.maxTimestamp() - nowMs;
        boolean isNear = batch.maxTimestamp() < 0
            || behindMs <= settings.timestampBeforeMaxMs()
                && aheadMs <= settings.timestampAfterMaxMs();
        return isNear ? null : new Appended.Invalid(Appended.Invalid.Kind.TIMESTAMP,
            "timestamps " + batch.baseTimestamp() + " to " + batch.maxTimestamp() + " at " + nowMs
                + ": at most " + settings.timestampBeforeMaxMs() + " ms behind and "
                + settings.timestampAfterMaxMs() + " ms ahead are accepted");
    }

    private static Appended invalid(String reason) {
        return new Appended.Invalid(Appended.Invalid.Kind.INVALID_RECORD, reason);
    }
}
