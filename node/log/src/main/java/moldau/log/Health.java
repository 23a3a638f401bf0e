package moldau.log;

import java.nio.ByteBuffer;
import java.util.List;

/// Whether a log holds what was written to it: how that is looked into, what was found, and how it is
/// mended. On the log's loop.
public final class Health {
    private final Log log;
    private int revision;
    private int repairs;
    private Damage damage;
    private String loadFailure;

    Health(Log log) {
        this.log = log;
    }

    /// Rises when something was cut, replaced or renamed, so that what was found before says nothing.
    int revision() {
        return revision;
    }

    void revised() {
        revision++;
        damage = null;
    }

    /// Segments before `base` are gone, and with them what was wrong there.
    void removedBefore(long base) {
        if (damage != null && damage.segment() < base) damage = null;
    }

    /// Looks for damage.
    ///
    /// @param bytesMax it stops after the batch that reaches so far
    /// @return null at the end of the log
    public Inspection inspection(Inspection.Place from, int bytesMax) {
        return Inspection.plan(log, from, bytesMax);
    }

    /// As [#inspection], but goes on into the following segments while `bytesMax` lasts.
    ///
    /// @return one for each segment, in order; none at the end of the log
    public List<Inspection> inspections(Inspection.Place from, int bytesMax, int segmentsMax) {
        return Inspection.plan(log, from, bytesMax, segmentsMax);
    }

    /// Where an inspection of the batch at `offset` begins, as the index says.
    public Inspection.Place placeOf(long offset) {
        Segment segment = segmentOf(offset);
        int written = segment == log.segments.active() ? log.tip.written() : segment.size(log.bench());
        int position = new SegmentSearch(segment, log.bench(), written).indexedPosition(offset);
        return position == 0
            ? Inspection.Place.segment(segment.baseOffset, revision)
            : new Inspection.Place(segment.baseOffset, position, -1, revision);
    }

    private Segment segmentOf(long offset) {
        return log.segments.get(Math.max(0, log.segments.floor(offset)));
    }

    /// @param damage what cannot be read is not given to readers from now on; null: all is
    public void damage(Damage damage) {
        this.damage = damage;
        if (damage != null) log.resumePoints().foundCorrupt(damage.segment());
    }

    /// What readers are not given; null for nothing.
    public Damage damage() {
        return damage;
    }

    /// Looks whether `offered` can take the place of the damage.
    ///
    /// @param offered batches of another replica, not changed until it is over
    public Mend mending(Damage damage, ByteBuffer offered) {
        return new Mend(log, damage, offered);
    }

    /// As above, with an empty batch: all records of the damage were deleted.
    public Mend blanking(Damage damage) {
        assert damage.endOffset() <= log.startOffset() : damage;
        return new Mend(log, damage, null);
    }

    /// Writes what fits.
    ///
    /// @return false if the log has changed meanwhile, or that is not committed yet
    public boolean mend(Mend mend) {
        if (mend.revision() != revision || mend.endOffset() > log.highWatermark()) return false;
        Segment segment = segmentOf(mend.damage().segment());
        if (segment.baseOffset != mend.damage().segment() || isJournaled(segment)) return false;
        mend.write(segment, log.bench());
        log.resumePoints().mended(segment.baseOffset);
        repairs++;
        // A compaction that is under way may have read the corrupt bytes.
        revised();
        return true;
    }

    /// Cuts the segment off at damage that no other replica's batches fit into. It becomes a [Gap], and is repaired as
    /// a lost segment is. The caller has made sure that another replica has all records.
    ///
    /// @return false if that is not possible at the moment
    public boolean cutOff(Damage corrupt, long nowMs) {
        assert corrupt == damage : corrupt;
        Segment segment = segmentOf(corrupt.segment());
        // A recovery takes all segments before a gap for flushed.
        if (log.losses().firstGap() != null || segment.baseOffset > log.recoveryPoint()) return false;
        if (isJournaled(segment)) return false;
        if (segment == log.segments.active() && !(log.tip.isIdle() && log.roll(nowMs))) return false;
        long end = log.segments.endOf(log.segments.floor(segment.baseOffset), log.endOffset());
        log.resumePoints().revokeAbove(0);
        segment.markLost(log.bench(), end);
        log.losses().add(new Gap(log, segment, corrupt.offset(), end));
        segment.truncate(log.bench(), corrupt.position(), corrupt.offset());
        log.durable().directoryChanged();
        repairs++;
        revised();
        return true;
    }

    /// A replay would undo any change of such a segment.
    private boolean isJournaled(Segment segment) {
        return segment.baseOffset >= log.durable().journaling().firstWithEntries();
    }

    /// How often corrupt bytes were replaced or cut off since the log was opened.
    public int repairs() {
        return repairs;
    }

    /// Why the coordinator that lives on this log cannot read it; null if nothing keeps it from that.
    public String loadFailure() {
        return loadFailure;
    }

    public void loadFailure(String why) {
        loadFailure = why;
    }
}
