package moldau.broker.copy;

/// Something that a starting node can know of its disk, and of the process that has last used it: the *original*.
/// [CopyTable] says what follows from it.
enum CopyFact {
    // What the disk and the settings say.
    /// The disk was last used at an address that does not lead to this process.
    MOVED,
    /// An earlier start has found the original running.
    KNOWN_COPY,
    /// The disk is that of a broker which has shut down cleanly.
    STOPPED_CLEANLY,
    /// The metadata log is empty, so the disk has never taken part in the cluster.
    UNUSED,
    /// The node can do nothing until one of the voters answers that it asks.
    NEEDS_OTHERS,
    /// The settings name none of the voters that the disk has.
    MEANT_FOR_OTHERS,

    // What the quorum says now.
    /// The active controller has had a fetch with this disk's identity.
    FETCHED,
    /// A voter follows an active controller with this node's id.
    FOLLOWED,
    /// A voter follows another active controller, which does not answer this node.
    LEADER_OUT_OF_REACH,
    NO_LEADER,
    NO_VOTER_ANSWERS,
    /// A voter takes part in the quorum, and has no leader.
    VOTER_ELECTS,
    /// So many do that they need neither this node nor its original.
    MAJORITY_ELECTS,

    // What the reports since the start add up to.
    /// More fetches have come than a process that has ended can have left on their way.
    KEEPS_FETCHING,
    /// It has been [#FOLLOWED] for longer than voters follow a leader that has ended.
    KEEPS_LEADING,
    /// The original has run since this disk was last written.
    BEHIND,
    SAW_NO_LEADER,
    /// An active controller has not heard from the original for the time of three fetches.
    SILENT,
    /// There has been no sign of the original for the time of an election.
    AWAY_FOR_AN_ELECTION,
    /// There has been none for as long as a restart may take.
    AWAY_FOR_A_RESTART
}
