package moldau.trials.simulation;

import java.util.List;

/// What can happen to a cluster, by the numbers of docs/internals/invariants.md. A seed switches a third of
/// them off: rates that are always the same hide bugs.
public enum FaultKind {
    /// A process ends at once; what it wrote stays in the page cache.
    KILL("F17", 6, On.ANY_HOST),
    /// A machine loses its power: what was not synced is lost, torn or full of holes.
    CUT_POWER("F26", 5, On.MACHINE),
    /// As above for all machines at one moment.
    CUT_POWER_EVERYWHERE("F25", 1, On.ALL),
    /// A process is asked to stop, and started again.
    STOP("F24", 3, On.MACHINE),
    /// Nothing happens in a process for a while, then everything that waited (GC, SIGSTOP).
    PAUSE("F19", 4, On.ANY_HOST),
    /// Nothing gets from one host to another; the way back is open.
    CUT_ONE_WAY("F2", 3, On.TWO_HOSTS),
    CUT_BOTH_WAYS("F3", 3, On.TWO_HOSTS),
    /// A machine and all other machines do not hear each other; clients hear all.
    ISOLATE("F5", 3, On.MACHINE),
    /// Connections break; what was under way is lost.
    RESET("F7", 5, On.TWO_HOSTS),
    /// Syncs fail and their pages are dropped; then the process or the whole machine is restarted.
    FAIL_SYNC("F36", 2, On.MACHINE),
    /// No space is left.
    FILL_DISK("F37", 2, On.MACHINE),
    /// The wall clock jumps, by up to hours.
    JUMP_CLOCK("F46", 2, On.ANY_HOST),
    /// The monotonic clock runs up to a tenth too fast or too slow.
    DRIFT("F47", 2, On.ANY_HOST),
    /// A machine loses its power, or a process ends if that may not be, right after it did something
    /// of note: voted, wrote, committed, took over. Drawn apart from the others, see [Ambush].
    AMBUSH("F70", 0, On.MACHINE),
    /// The leader of the quorum and all other machines do not hear each other, for longer than it takes to
    /// elect another and to notice. Drawn apart, for few seeds of several controllers.
    EXILE("F5", 0, On.CLUSTER),
    /// A controller comes to vote, or leaves off. Drawn apart, for [Profile.Shape#isVoting] clusters.
    CHANGE_VOTERS("F50", 1, On.CLUSTER),
    /// A topic gets another configuration. Drawn apart, in a quarter of the seeds.
    RECONFIGURE("F53", 1, On.CLUSTER),
    /// A feature gets a higher level, or a lower one if that loses nothing. Drawn apart, see [Release].
    UPGRADE("F55", 1, On.CLUSTER),
    /// A broker is stopped, taken out of the cluster's books once nobody needs it, and comes back as a new one.
    /// Drawn apart, for [Profile.Shape#isChanging] clusters.
    RETIRE("F51", 1, On.MACHINE),
    /// A topic is deleted and made again under its name, see [Fleeting].
    RECREATE("F54", 4, On.CLUSTER),
    /// A partition gets other replicas, or a move of that kind that is under way is called off.
    REASSIGN("F52", 5, On.CLUSTER),
    /// A replica changes directories.
    MOVE("F52", 5, On.CLUSTER),
    /// A disk is empty when its machine comes back.
    LOSE_DISK("F42", 1, On.MACHINE),
    /// A disk is as it was a while before, when its machine comes back.
    OLD_DISK("F43", 1, On.MACHINE),
    /// Blocks of a journal are torn, lost or older, when its machine comes back. See [JournalHarm].
    SPOIL_JOURNAL("F149", 2, On.MACHINE),
    /// What a machine asks of its disks takes seconds; it goes on with what needs none.
    STALL_DISK("F38", 4, On.MACHINE),
    /// Reads of a disk fail; what fails is left alone until its process is started again.
    FAIL_READ("F34", 2, On.MACHINE),
    /// As above, writes.
    FAIL_WRITE("F35", 2, On.MACHINE),
    /// A disk is not there for a while, and comes back as it was.
    UNPLUG("F40", 2, On.MACHINE),
    /// A process ends again and again, each time soon after it was started, often while it looks into its logs.
    CRASH_LOOP("F18", 2, On.MACHINE),
    /// Everything takes ten times as long.
    SLOW_DOWN("F20", 3, On.ANY_HOST),
    /// What a machine asks of its disks takes many times as long.
    SLOW_DISK("F39", 2, On.MACHINE),
    /// A machine's ways to all others are cut one after the other, and mended in another order.
    SWIZZLE("F6", 3, On.MACHINE),
    /// All connections of a machine break at once, and everybody comes back at once.
    RESET_ALL("F11", 3, On.MACHINE),
    /// The wall clock stands still for a while.
    FREEZE_CLOCK("F48", 2, On.ANY_HOST),
    /// A machine comes back with files and directories in its log directories that are not the node's.
    LITTER("F45", 1, On.MACHINE),
    /// Bytes of a log are not what was written, see [Rot]. Drawn apart, in some seeds of several brokers.
    ROT("F31", 1, On.MACHINE),
    /// A segment is deleted or cut short. This and the next two are drawn apart, see [FileHarm].
    LOSE_SEGMENT("F110", 3, On.MACHINE),
    /// Transaction indexes and snapshots of producers are deleted, cut short, or have a bit flipped.
    SPOIL_INDEXES("F111", 3, On.MACHINE),
    /// A bit flips in the committed part of the metadata log.
    SPOIL_METADATA("F112", 1, On.MACHINE),
    /// The directory of the metadata log is deleted. Drawn apart, see [FileHarm].
    LOSE_METADATA("F113", 1, On.MACHINE),
    /// Offset and time indexes are damaged under a running broker. Drawn apart, see [IndexHarm].
    SPOIL_SEARCH_INDEXES("F114", 1, On.MACHINE),
    /// As [#ROT], in a segment that has been compacted. Drawn apart, see [CompactedRot].
    ROT_COMPACTED("F115", 1, On.MACHINE),
    /// An operator deletes a log's oldest segments, all of them, or its directory, while the broker is down. This and
    /// the next one are drawn apart, see [FileHarm].
    DELETE_FILES("F130", 2, On.MACHINE),
    /// The same under a running broker, which is restarted a moment later.
    DELETE_OPEN_FILES("F131", 1, On.MACHINE),
    /// The brokers fail one after the other, and the last one stays away. Drawn apart, see [UncleanElections].
    LOSE_LAST_LEADER("F116", 1, On.CLUSTER),
    /// A broker is asked for more than it can send, see [Flood]. Drawn apart, in some seeds.
    FLOOD("F64", 1, On.CLUSTER),
    /// A member of the group does not poll for longer than `max.poll.interval.ms`.
    IDLE("F60", 1, On.CLUSTER),
    /// All records of a partition before some offset are to go. This and the next ones befall the [Tended] topic, by
    /// the hand of its [Steward].
    DELETE_RECORDS("F71", 6, On.CLUSTER),
    /// It gets another value of one of its settings.
    TUNE("F72", 8, On.CLUSTER),
    /// It gets another partition.
    GROW("F73", 1, On.CLUSTER),
    /// A partition gets other replicas, more or fewer.
    REPLICATE("F74", 3, On.CLUSTER),
    /// Whoever is the first replica is to lead.
    ELECT("F75", 1, On.CLUSTER),
    /// It is deleted and made anew.
    RENEW("F76", 1, On.CLUSTER),
    /// All brokers get another value of a setting.
    ADJUST("F77", 2, On.CLUSTER),
    /// Calls to the object store fail: all, those of one kind, or some after they took effect. Or it acknowledges
    /// uploads that it does not store, or its listings lag. This and the next ones happen where [Everything] is on.
    FAIL_STORE("F78", 4, On.CLUSTER),
    /// Calls to the object store hang for a while.
    STALL_STORE("F79", 2, On.CLUSTER),
    /// They take ten times as long.
    SLOW_STORE("F80", 1, On.CLUSTER),
    /// All clients get low quotas for a while.
    THROTTLE("F57", 3, On.CLUSTER),
    /// A topic in use is deleted, and undeleted a moment later. Drawn apart, see [Undeleter].
    DELETE_BY_MISTAKE("F90", 1, On.CLUSTER),
    /// A node runs as Apache Kafka for a while, see [ApacheStandIn]. This and the next one are drawn apart, for the
    /// [Migration].
    RUN_APACHE("F91", 3, On.CLUSTER),
    /// A broker runs for a while without the settings of its object store, see [StorelessBroker].
    OMIT_STORE("F92", 1, On.CLUSTER),
    /// Settings get any values that the controller accepts. This and the next ones are drawn apart, see [WildProfile].
    WILD_SETTINGS("F93", 1, On.CLUSTER),
    /// A node runs for a while with any values in its file.
    WILD_FILE("F94", 1, On.CLUSTER),
    /// A client sends wrong numbers.
    WRONG_NUMBERS("F95", 1, On.CLUSTER),
    /// A hundred clients come, read nothing, and vanish.
    CROWD("F96", 1, On.CLUSTER),
    /// A batch is large, and compresses fiftyfold.
    LARGE_BATCH("F97", 1, On.CLUSTER),
    /// All clocks leap forward, by up to days.
    LEAP_CLOCKS("F98", 1, On.CLUSTER),
    /// All that a machine sends to the others, or all that it gets from them, is about a second late. This and the
    /// next ones are drawn apart, see [LimpHarm].
    DELAY("F99", 3, On.MACHINE),
    /// No other machine hears a machine, or it hears none of them; clients hear all.
    ISOLATE_ONE_WAY("F100", 2, On.MACHINE),
    /// A machine and the brokers do not hear each other, except for the active controller.
    CUT_FROM_BROKERS("F101", 2, On.MACHINE),
    /// One event loop of a node does nothing for a while, and the others go on.
    HANG_LOOP("F102", 2, On.MACHINE),
    /// One event loop of a node runs for only a moment each second.
    LIMP_LOOP("F103", 1, On.MACHINE),
    /// Everything that a machine asks of its disks takes about a second.
    LIMP_DISK("F104", 2, On.MACHINE),
    /// One connection dies, and neither end is told. This and the next ones are drawn apart, see [ProtocolProfile].
    SILENCE_CONNECTION("F140", 2, On.TWO_HOSTS),
    /// For a while some sends from one host to another hold up their own connection, and the others overtake it.
    STALL_CONNECTIONS("F141", 1, On.MACHINE),
    /// A topic gets another `min.insync.replicas`.
    CHANGE_MINIMUM("F142", 1, On.CLUSTER),
    /// The feature of eligible leader replicas is switched off, or on again.
    SWITCH_ELIGIBLE_LEADERS("F143", 2, On.CLUSTER),
    /// A broker is unregistered although a partition may be waiting for it, see [Unregistration].
    UNREGISTER("F144", 2, On.MACHINE),
    /// A machine comes back with a new address, and name servers still give the old one. This and the next ones are
    /// drawn apart, see [MovingHosts].
    REPLACE_HOST("F145", 1, On.CLUSTER),
    /// A node or a client can resolve no node's name.
    LOSE_NAMES("F146", 1, On.CLUSTER),
    /// From now on a firewall forgets each connection that has been idle for as long as this fault is said to last.
    FORGET_CONNECTIONS("F147", 1, On.CLUSTER),
    /// Snapshots of the disks of some machines are started at other addresses, see [CopiedDisks].
    COPY_DISKS("F148", 1, On.CLUSTER);

    /// What is drawn for [Profile.Shape#isChanging] clusters only, with draws of its own.
    static final List<FaultKind> CHANGES = List.of(RECREATE, REASSIGN, MOVE, LOSE_DISK, OLD_DISK, SPOIL_JOURNAL);

    /// What ails disks, in a third of the seeds, with draws of its own, too.
    static final List<FaultKind> SICKNESSES = List.of(STALL_DISK, FAIL_READ, FAIL_WRITE, UNPLUG);

    /// What wears machines, their ways and their clients out, in a third of the seeds, with draws of its own.
    static final List<FaultKind> STRAINS = List.of(CRASH_LOOP, SLOW_DOWN, SLOW_DISK, SWIZZLE, RESET_ALL,
            FREEZE_CLOCK, LITTER, IDLE);

    /// What makes a machine slow, or fail on one side only, in a quarter of the seeds, with draws of its own.
    static final List<FaultKind> LIMPS =
            List.of(DELAY, ISOLATE_ONE_WAY, CUT_FROM_BROKERS, HANG_LOOP, LIMP_LOOP, LIMP_DISK);

    /// What befalls single files, in a third of the seeds, with draws of its own.
    static final List<FaultKind> OF_FILES = List.of(LOSE_SEGMENT, SPOIL_INDEXES, SPOIL_METADATA);

    /// What operators do to the topic they tend, in [Profile.Shape#isTended] clusters, with draws of its own.
    static final List<FaultKind> TENDING = List.of(DELETE_RECORDS, TUNE, GROW, REPLICATE, ELECT, RENEW, ADJUST);

    /// What befalls the object store and the quotas, with draws of its own.
    static final List<FaultKind> OF_SERVICES = List.of(FAIL_STORE, STALL_STORE, SLOW_STORE, THROTTLE);
    private static final List<FaultKind> APART = List.of(AMBUSH, EXILE, CHANGE_VOTERS, RECONFIGURE, UPGRADE,
            RETIRE, ROT, FLOOD, DELETE_BY_MISTAKE, RUN_APACHE, OMIT_STORE, WILD_SETTINGS, WILD_FILE, WRONG_NUMBERS,
            CROWD, LARGE_BATCH, LEAP_CLOCKS, LOSE_METADATA, SPOIL_SEARCH_INDEXES, ROT_COMPACTED, LOSE_LAST_LEADER,
            DELETE_FILES, DELETE_OPEN_FILES, SILENCE_CONNECTION, STALL_CONNECTIONS, CHANGE_MINIMUM,
            SWITCH_ELIGIBLE_LEADERS, UNREGISTER, REPLACE_HOST, LOSE_NAMES, FORGET_CONNECTIONS, COPY_DISKS);

    /// Whom it befalls.
    enum On { MACHINE, ANY_HOST, TWO_HOSTS, ALL, CLUSTER }

    private final String code;
    private final int weight;
    private final On on;

    FaultKind(String code, int weight, On on) {
        this.code = code;
        this.weight = weight;
        this.on = on;
    }

    public String code() {
        return code;
    }

    int weight() {
        return weight;
    }

    /// Whether it has draws of its own, so that no other changes with it.
    boolean isDrawnApart() {
        return APART.contains(this) || CHANGES.contains(this) || SICKNESSES.contains(this)
                || STRAINS.contains(this) || TENDING.contains(this) || OF_SERVICES.contains(this)
                || LIMPS.contains(this) || OF_FILES.contains(this);
    }

    On on() {
        return on;
    }
}
