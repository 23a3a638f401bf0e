package moldau.broker.copy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import moldau.base.Clock;
import moldau.base.Disk;
import moldau.base.Endpoint;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.base.World;
import moldau.broker.config.NodeSettings;
import moldau.broker.config.QuorumSettings;
import moldau.broker.copy.CopyTable.Verdict;
import moldau.broker.metadata.AddressFile;
import moldau.broker.metadata.MetadataLog;
import moldau.broker.metadata.NodeAddress;
import moldau.broker.quorum.VoterLocations;
import moldau.broker.remote.Peers;
import moldau.replication.raft.ReplicaKey;
import moldau.wire.Uuid;
import moldau.wire.conversation.Addressee;
import moldau.wire.conversation.Link;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node takes no part in its cluster until it knows that no other process runs with its disk's identity, and it stops
/// if one turns up at the disk's former address. Until then it does not vote, stand, fetch or register.
///
/// The other nodes cannot tell a copy from its original, and may run Apache Kafka. So the copy checks itself, with
/// requests that change nothing: an [AddressProbe] and a [QuorumInquiry]. A node that binds to the address at which its
/// disk was in use needs neither. This class only asks and waits, and the [CopyTable] decides.
/// On the controller's loop.
public final class CopyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(CopyCheck.class);

    /// For this long after its start, a node that has moved gives way to an original that returns.
    private static final long WATCH_MS = 3_600_000;
    private static final long PROBE_PAUSE_MS = 500;
    private static final long INQUIRY_PAUSE_MS = 250;
    /// An original may take this many times `broker.session.timeout.ms` to restart.
    private static final int RESTART_SESSIONS = 2;

    private final World world;
    private final Loop loop;
    private final Clock clock;
    private final Self self;
    private final Disk disk;
    private final Residence residence;
    private final Peers quorum;
    private final Peers controllers;
    private final Peers brokers;
    private final Map<Endpoint, Integer> toAsk = new LinkedHashMap<>();
    private final Absence.Disk known;
    private final long restartMs;
    private final long fetchTimeoutMs;
    /// Those that have not been found to lead to this process.
    private final List<NodeAddress> watched;
    private final List<NodeAddress> notProbed;
    private Absence absence;
    private Verdict verdict;
    /// Null once the node has been admitted.
    private Task admitted;
    private Consumer<OriginalRunning> refused;
    private boolean wasUnknown;
    private boolean isOver;

    /// @param process tells this process from every other one with the same key
    /// @param wasStopped whether the disk is that of a broker which has shut down cleanly
    public record Self(String clusterId, ReplicaKey key, Uuid process, boolean wasStopped) {}

    /// @param disk has the metadata log
    /// @param log has not been started
    /// @param voters as that log has them
    public record Parts(
            Disk disk, MetadataLog log, VoterLocations voters, Link.Way toControllers, Link.Way toBrokers) {}

    /// Blocks, and runs on any thread.
    public CopyCheck(World world, NodeSettings node, Self self, Residence residence, Parts parts) {
        this.world = world;
        this.loop = world.loops().controller();
        this.clock = world.clock();
        this.self = self;
        this.disk = parts.disk();
        this.residence = residence;
        quorum = new Peers(parts.toControllers());
        controllers = new Peers(parts.toControllers());
        brokers = new Peers(parts.toBrokers());
        Map<Endpoint, Integer> voters = parts.voters().othersThan(node.nodeId());
        toAsk.putAll(voters);
        for (Endpoint each : node.bootstrap()) toAsk.putIfAbsent(each, Addressee.ANY_NODE);
        if (residence.current() != null) toAsk.remove(residence.current().at());
        Set<CopyFact> facts = EnumSet.noneOf(CopyFact.class);
        Absence.note(facts, CopyFact.KNOWN_COPY, residence.isCopy());
        Absence.note(facts, CopyFact.STOPPED_CLEANLY, self.wasStopped());
        Absence.note(facts, CopyFact.NEEDS_OTHERS, !voters.isEmpty() && !parts.voters().hasStranded());
        Absence.note(facts, CopyFact.MEANT_FOR_OTHERS, node.voters().isEmpty() && !voters.isEmpty()
                && Collections.disjoint(voters.keySet(), node.bootstrap()));
        int majority = (voters.size() + (node.isController() ? 1 : 0)) / 2 + 1;
        known = new Absence.Disk(facts, parts.log().endOffset(), majority);
        restartMs = (long) RESTART_SESSIONS * node.settings().get(QuorumSettings.BROKER_SESSION_TIMEOUT_MS);
        fetchTimeoutMs = node.settings().get(QuorumSettings.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS);
        watched = new ArrayList<>(residence.ofOriginal());
        notProbed = new ArrayList<>(watched);
        if (residence.current() == null) return;
        // The log will soon have the new address, and the next start must still know the former one.
        var file = watched.isEmpty() || residence.isAlone() ? new AddressFile(residence.current(), false)
                : new AddressFile(residence.home(), residence.isCopy());
        if (!file.equals(AddressFile.read(disk))) file.write(disk);
    }

    /// Whether the node can only be the original. On any thread.
    public boolean isNeedless() {
        return residence.ofOriginal().isEmpty();
    }

    /// @param admitted runs when the node may take part in its cluster
    /// @param refused runs when the node must stop, which can also be after `admitted`
    public void start(Task admitted, Consumer<OriginalRunning> refused) {
        this.admitted = admitted;
        this.refused = refused;
        absence = new Absence(known, restartMs, fetchTimeoutMs, clock.nowMs());
        List.copyOf(watched).forEach(this::probe);
        inquire();
    }

    /// Returns why the node waits for its cluster, or null if it does not.
    public String hindrance() {
        return verdict != Verdict.CLUSTER_DOWN ? null : "its data was last used at " + residence.latest()
                + ", and no other controller of that cluster answers at " + toAsk.entrySet().stream()
                        .filter(each -> each.getValue() != Addressee.ANY_NODE).map(Map.Entry::getKey).toList()
                + ". To start copies of all nodes at new addresses, first run `moldau server restore"
                + " --new-cluster-id ID` on each";
    }

    private void probe(NodeAddress address) {
        if (isOver) return;
        new AddressProbe(self, controllers, brokers).ask(address, finding -> {
            if (isOver) return;
            notProbed.remove(address);
            switch (finding) {
                case ORIGINAL -> refuse("the original is running at " + address);
                case NEITHER -> later(PROBE_PAUSE_MS, () -> probe(address));
                case THIS_PROCESS -> {
                    watched.remove(address);
                    if (admitted == null && watched.isEmpty()) later(0, this::settle);
                }
            }
        });
    }

    private void inquire() {
        if (isOver) return;
        long askedMs = clock.nowMs();
        new QuorumInquiry(self.key(), self.clusterId(), report -> {
            if (isOver) return;
            // A process that has just started on a busy machine can miss its own timeouts, which says nothing of the
            // cluster.
            boolean isUnknown = report instanceof QuorumInquiry.Report.NoLeader
                    && clock.nowMs() - askedMs >= Absence.SILENCE_MS / 2;
            // The leader may have become a voter, or have moved, since this disk was last used.
            if (report instanceof QuorumInquiry.Report.Led(_, Endpoint at) && at != null
                    && !at.equals(residence.current().at())) {
                toAsk.putIfAbsent(at, Addressee.ANY_NODE);
            }
            boolean asksAgain = isUnknown && !wasUnknown;
            wasUnknown = isUnknown;
            if (asksAgain) inquire();
            else judge(report, askedMs);
        }).ask(quorum, toAsk);
    }

    private void judge(QuorumInquiry.Report report, long askedMs) {
        boolean hasMoved = residence.hasMoved() && watched.contains(residence.latest());
        // The node's own name may still lead to a machine that is gone, and only a timeout would end that probe.
        if (!notProbed.isEmpty() && (hasMoved || report instanceof QuorumInquiry.Report.NoLeader)) {
            later(INQUIRY_PAUSE_MS / 10, () -> judge(report, askedMs));
            return;
        }
        Verdict before = verdict;
        verdict = absence.judge(report, askedMs, hasMoved);
        switch (verdict) {
            case RUNNING -> refuse("the original is running, and keeps fetching from the active controller");
            case LEADING -> refuse("the original is running, and the other controllers keep fetching from it");
            case STRAYED -> refuse("the original was running at " + residence.home() + ", and"
                    + " controller.quorum.bootstrap.servers names none of its cluster's controllers, as it must for a"
                    + " move");
            case GONE -> admit(hasMoved);
            case MAY_RETURN, CLUSTER_DOWN -> {
                if (verdict != before) tellWait(hasMoved);
                later(INQUIRY_PAUSE_MS, this::inquire);
            }
        }
    }

    private void tellWait(boolean hasMoved) {
        if (verdict == Verdict.CLUSTER_DOWN) {
            LOG.warn("This node waits, because {}", hindrance());
        } else {
            LOG.info("This node waits for up to {} ms, in case its data is a copy and the original{} is restarting",
                    restartMs, hasMoved ? " at " + residence.latest() : "");
        }
    }

    private void admit(boolean hasMoved) {
        if (hasMoved) LOG.info("This node has moved from {} to {}", residence.latest(), residence.current());
        world.witness().saw("isNoCopy", self.key().id(), 0, 0);
        Task task = admitted;
        admitted = null;
        later(0, quorum::close);
        later(watched.isEmpty() ? 0 : WATCH_MS, this::settle);
        task.run();
    }

    /// This address is the disk's home from now on.
    private void settle() {
        stop();
        boolean isStored = residence.current().equals(residence.home()) && !residence.isCopy();
        if (!isStored) store(new AddressFile(residence.current(), false), () -> { });
    }

    private void refuse(String evidence) {
        isOver = true;
        store(new AddressFile(residence.home(), true),
                () -> refused.accept(new OriginalRunning(self.key().id(), evidence)));
    }

    private void store(AddressFile file, Task then) {
        world.work().run(this, () -> file.write(disk), loop, failure -> {
            if (failure != null) LOG.warn("{}/{} cannot be written", disk.dir(), AddressFile.FILE, failure);
            then.run();
        });
    }

    private void later(long ms, Task task) {
        loop.at(clock.nanosIn(ms), () -> {
            if (!isOver) task.run();
        });
    }

    public void stop() {
        isOver = true;
        quorum.close();
        controllers.close();
        brokers.close();
    }
}
