package moldau.client.engine.group;

/// The generation and member id that a consumer gives to a transaction: those that it had when it was last in its
/// group. Brokers take generation -1 for a consumer that was never a member and do not fence it, so an expelled
/// consumer that reported -1 could commit what the new owner of its partitions has processed too.
public final class LastMembership {
    private static final Identity NONE = new Identity(-1, "");

    private final GroupMember member;
    private volatile Identity last = NONE;

    public record Identity(int generation, String memberId) {}

    public LastMembership(GroupMember member) {
        this.member = member;
    }

    /// Is called before each step in which the member may give up its generation.
    public void note() {
        last = get();
    }

    /// The consumer assigns its own partitions from now on, and so commits as no member.
    public void forget() {
        last = NONE;
    }

    public Identity get() {
        int generation = member.generation();
        return generation < 0 ? last : new Identity(generation, member.memberId());
    }
}
