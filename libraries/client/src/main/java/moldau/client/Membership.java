package moldau.client;

/// Names that are part of a release and therefore stay. The machine itself is `engine.group.ClassicMembership`.
final class Membership {
    private Membership() {}

    sealed interface Step {
        enum Plain implements Step { NOTHING, FIND_COORDINATOR, JOIN, SYNC, TAKE, HEARTBEAT, LEAVE, LOSE }

        record Fail(short code) implements Step {}
    }
}
