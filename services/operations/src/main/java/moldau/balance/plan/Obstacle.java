package moldau.balance.plan;

/// Why the planner leaves a partition as it is, although a goal asks for a change.
public enum Obstacle {
    NO_LEADER("there is no leader to copy from"),
    REASSIGNING("a reassignment is in progress"),
    NO_BROKER("no other broker can take a replica"),
    NO_ROOM("no other broker has enough disk space"),
    NO_REMOTE_STORAGE("the topic is tiered, and no other broker has remote.log.storage.system.enable=true"),
    ONLY_APACHE("the other brokers run Apache Kafka, which ignores the moldau.* settings of the topic or of a"
            + " share group"),
    UNASSIGNABLE("another replica is on a broker that is cordoned or not registered");

    private final String words;

    Obstacle(String words) {
        this.words = words;
    }

    /// A clause that can follow "because".
    public String words() {
        return words;
    }
}
