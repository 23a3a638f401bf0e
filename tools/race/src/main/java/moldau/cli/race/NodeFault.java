package moldau.cli.race;

/// What happens to a cluster in one benchmark of failover.
enum NodeFault {
    KILL("failover-kill", "a broker is killed"),
    KILL_CONTROLLER("failover-controller", "the active controller is killed"),
    PAUSE("failover-pause", "a broker is paused"),
    LATE_FOLLOWER("failover-follower", "a follower is a second late"),
    KILL_CONSUMER("failover-consumer", "a consumer is killed"),
    CUT("failover-cut-both", "a broker is cut off"),
    CUT_ONE_WAY("failover-cut-one", "a broker receives no packets");

    /// The name for `--only`.
    final String id;
    final String text;

    NodeFault(String id, String text) {
        this.id = id;
        this.text = text;
    }

    boolean needsNamespaces() {
        return this == CUT || this == CUT_ONE_WAY;
    }
}
