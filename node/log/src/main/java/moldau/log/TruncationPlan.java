package moldau.log;

/// What a log has to know once it is truncated: its producers, and the largest timestamp of its last segment. Both can
/// take a whole segment to find, so they are read beforehand.
final class TruncationPlan extends LogRead {
    private final long offset;
    private final ProducerReplay replay = new ProducerReplay(view);
    /// The last segment as the truncation will leave it; null before the first piece.
    private Segment rest;
    private long end;

    TruncationPlan(Log log, long offset) {
        super(log);
        this.offset = offset;
    }

    @Override
    boolean readPiece(Workbench bench) {
        if (rest == null) {
            rest = view.open(view.indexOf(offset));
            Truncation.Point point = Truncation.Point.of(rest, bench, offset);
            end = point.end();
            replay.forTruncationTo(end);
            rest.narrow(bench, point.position(), end);
        }
        if (!replay.readPiece(bench, end)) return false;
        rest.recount(bench);
        return true;
    }

    @Override
    void apply() {
        replay.dropCorruptSnapshots();
        view.log.truncationPlan = this;
    }

    boolean isFor(long wanted) {
        return wanted == offset && isCurrent();
    }

    Segment rest() {
        return rest;
    }

    Producers producers() {
        return replay.producers();
    }
}
