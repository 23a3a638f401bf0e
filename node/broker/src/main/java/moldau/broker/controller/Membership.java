package moldau.broker.controller;

import java.util.ArrayList;
import java.util.List;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.base.Task;
import moldau.broker.failover.BrokerWatch;
import moldau.replication.leader.LeaderTimes;
import moldau.replication.leader.PlannedRequests;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.BrokerRegistrationResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This broker's membership of the cluster (KIP-631; behaviours 212-214): it registers, tells the
/// controller regularly that it lives, is unfenced when it has caught up, and asks to leave before
/// it stops. On the loop it is given.
///
/// ```
///   registering ──► fenced ──► active ──► leaving ──► gone
/// ```
public final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final int REGISTRATION_VERSION = 4;
    private static final int HEARTBEAT_VERSION = 2;
    private static final long RETRY_NANOS = 100_000_000L;

    private BrokerRegistrationRequest registration;
    private final ControllerChannel controller;
    private final Loop loop;
    private final Clock clock;
    private final Pace pace;
    private final long heartbeatNanos;
    private final long inTouchNanos;
    private final Known known;
    private List<Uuid> offlineDirectories = List.of();
    /// Those of them that the controller knows of.
    private List<Uuid> toldOffline = List.of();
    private volatile long epoch = -1;
    private volatile long inTouchUntilNanos = Long.MIN_VALUE;
    private State state = State.REGISTERING;
    private boolean asking;
    /// There is news that the heartbeat under way does not tell.
    private boolean again;
    private boolean amending;
    private boolean amendsAgain;
    private Loop.Timer timer;
    private Task onActive;
    private Task onGone;
    private Refused onRefused;
    /// Null without fast failover.
    private BrokerWatch watch;
    private boolean mayBeatFaster;
    /// Null for a broker that hands nothing over.
    private PlannedRequests plans;
    /// The broker is leaving, and lets its followers catch up before it tells the controller.
    private boolean isDraining;

    /// @param heartbeatMs `broker.heartbeat.interval.ms`
    /// @param sessionMs `broker.session.timeout.ms`, of which the controller is taken to have the same value
    /// @param registrationMsMax `initial.broker.registration.timeout.ms`
    public record Pace(int heartbeatMs, int sessionMs, int registrationMsMax) {}

    /// What this broker knows of the cluster at the moment.
    public interface Known {
        /// The end of the metadata this broker acts on.
        long metadataOffset();

        /// Directories that take no new replicas; null as long as the cluster cannot be told.
        List<Uuid> cordoned();

        /// Whether our registration lacks the directories, which the cluster knows of by now: it was upgraded
        /// since (KIP-858).
        boolean lacksDirectories();

        /// Whether the cluster has the settings without which this broker must not lead: see [InternalFlushUpgrade].
        boolean mayLead();
    }

    private enum State { REGISTERING, FENCED, ACTIVE, LEAVING, GONE }

    /// Hears that the cluster does not take us, and why: the process should stop.
    public interface Refused {
        void refused(short error, String why);
    }

    /// @param registration what we are and offer
    public Membership(
            BrokerRegistrationRequest registration, ControllerChannel controller, Loop loop, Clock clock,
            Pace pace, Known known) {
        this.registration = registration;
        this.controller = controller;
        this.loop = loop;
        this.clock = clock;
        this.pace = pace;
        this.heartbeatNanos = pace.heartbeatMs() * 1_000_000L;
        this.inTouchNanos = Math.min(2 * heartbeatNanos, pace.sessionMs() * 1_000_000L);
        this.known = known;
    }

    /// The epoch of our registration; -1 before. Readable from any thread.
    public long epoch() {
        return epoch;
    }

    /// Whether the controller has accepted one of the last two heartbeats, and its session has not run out since. The
    /// broker may be fenced as a suspect, but the controller still counts on it to serve. Readable from any thread.
    public boolean isInTouch() {
        return clock.nowNanos() < inTouchUntilNanos;
    }

    /// Has heartbeats carry what `watch` observes. Before [#join].
    ///
    /// @param mayBeatFaster false if the user has set the interval of heartbeats
    public void testifiesFor(BrokerWatch watch, boolean mayBeatFaster) {
        this.watch = watch;
        this.mayBeatFaster = mayBeatFaster;
    }

    /// Has heartbeats carry planned changes of leader, and makes [#leave] one. Before [#join].
    public void handsOver(PlannedRequests plans) {
        this.plans = plans;
        plans.setHeartbeatTrigger(() -> loop.insist(this::beatNow));
    }

    private int intervalMs() {
        boolean isFaster = mayBeatFaster && watch.isWatching();
        return isFaster ? Math.min(pace.heartbeatMs(), LeaderTimes.HEARTBEAT_MS) : pace.heartbeatMs();
    }

    /// Why clients should not be sent here; null if nothing speaks against it. On the loop.
    public String hindrance() {
        return switch (state) {
            case REGISTERING -> "no controller has registered this broker yet";
            case FENCED -> "the controller has fenced this broker until it catches up with the metadata";
            case ACTIVE -> null;
            case LEAVING, GONE -> "this broker is shutting down";
        };
    }

    /// As Kafka numbers the states of a broker: 1 starting, 2 recovery, 3 running, 6 about to stop, 7 stopping.
    /// On the loop.
    public int stateNumber() {
        return switch (state) {
            case REGISTERING -> 1;
            case FENCED -> 2;
            case ACTIVE -> 3;
            case LEAVING -> 6;
            case GONE -> 7;
        };
    }

    /// Joins; `active` runs once, when the cluster counts on us.
    public void join(Task active, Refused refused) {
        onActive = active;
        onRefused = refused;
        loop.at(clock.nanosIn(pace.registrationMsMax()), this::giveUp);
        if (watch != null) watch.start(this::beatNow);
        register();
    }

    /// Nobody took us in time: a cluster that is not there, or our former life's session never ends.
    private void giveUp() {
        if (state != State.REGISTERING || epoch >= 0) return;
        state = State.GONE;
        if (timer != null) timer.cancel();
        if (watch != null) watch.stop();
        onRefused.refused(Errors.REQUEST_TIMED_OUT,
                "no controller has registered it within " + pace.registrationMsMax() + " ms");
    }

    private void register() {
        timer = null;
        controller.ask(withoutOffline(), REGISTRATION_VERSION, loop, answer -> {
            var registered = (BrokerRegistrationResponse) answer;
            if (state != State.REGISTERING) return;
            if (registered.errorCode() == Errors.NONE) {
                epoch = registered.brokerEpoch();
                state = State.FENCED;
                beat();
            } else if (Errors.retriable(registered.errorCode())
                    || registered.errorCode() == Errors.DUPLICATE_BROKER_REGISTRATION
                    || registered.errorCode() == Errors.INCONSISTENT_CLUSTER_ID && epoch >= 0) {
                // Our former life's session has to end first, or another cluster has got our controller's address.
                timer = loop.at(clock.nowNanos() + RETRY_NANOS, this::register);
            } else {
                onRefused.refused(registered.errorCode(), Errors.message(registered.errorCode()));
            }
        });
    }

    private BrokerRegistrationRequest withoutOffline() {
        var online = new ArrayList<>(registration.logDirs());
        online.removeAll(offlineDirectories);
        return registration.withLogDirs(online);
    }

    /// The same registration again, of which the cluster keeps more by now. Nothing else changes by it.
    private void amend() {
        if (amending) return;
        amending = true;
        amendsAgain = false;
        controller.ask(withoutOffline(), REGISTRATION_VERSION, loop, answer -> {
            amending = false;
            short error = ((BrokerRegistrationResponse) answer).errorCode();
            if (error != Errors.NONE) LOG.warn("The controller did not update this broker's registration: {}",
                    Errors.name(error));
            if (amendsAgain) amend();
        });
    }

    /// Tells the cluster where this broker is reached from now on.
    public void movedTo(List<BrokerRegistrationRequest.Listener> listeners) {
        if (registration.listeners().equals(listeners)) return;
        registration = registration.withListeners(listeners);
        amendsAgain = amending;
        if (state == State.FENCED || state == State.ACTIVE) amend();
    }

    private void beat() {
        if (state == State.GONE || asking) return;
        if (timer != null) timer.cancel();
        timer = null;
        asking = true;
        // A controller that unfences a broker elects it also in the directories that the same heartbeat calls failed.
        boolean staysFenced = state == State.FENCED
                && (!toldOffline.containsAll(offlineDirectories) || !known.mayLead());
        var question = BrokerHeartbeatRequest.DEFAULT
                .withBrokerId(registration.brokerId())
                .withBrokerEpoch(epoch)
                .withCurrentMetadataOffset(known.metadataOffset() - 1)
                .withWantFence(staysFenced)
                .withWantShutDown(state == State.LEAVING && !isDraining)
                .withOfflineLogDirs(offlineDirectories)
                .withCordonedLogDirs(known.cordoned());
        long sentNanos = clock.nowNanos();
        var heartbeat = watch == null ? question : watch.testify(question, intervalMs());
        controller.ask(plans == null ? heartbeat : plans.addTo(heartbeat), HEARTBEAT_VERSION, loop, answer -> {
            var response = (BrokerHeartbeatResponse) answer;
            boolean isAccepted = response.errorCode() == Errors.NONE && !response.isFenced();
            inTouchUntilNanos = isAccepted ? sentNanos + inTouchNanos : Long.MIN_VALUE;
            if (watch != null) watch.heard(heartbeat, sentNanos, response);
            if (plans != null) plans.heard(response);
            again |= response.wantsConfirmation();
            heard(response, question.offlineLogDirs());
        });
    }

    private void heard(BrokerHeartbeatResponse answer, List<Uuid> offline) {
        asking = false;
        if (answer.errorCode() == Errors.NONE) toldOffline = offline;
        if (state == State.GONE) return;
        if (answer.errorCode() == Errors.STALE_BROKER_EPOCH
                || answer.errorCode() == Errors.BROKER_ID_NOT_REGISTERED) {
            if (state == State.LEAVING) {
                leave();
                return;
            }
            LOG.warn("The controller no longer has this broker's registration; registering again");
            state = State.REGISTERING;
            register();
            return;
        }
        boolean fine = answer.errorCode() == Errors.NONE;
        if (fine && state == State.LEAVING && answer.shouldShutDown()) {
            leave();
            return;
        }
        if (fine && state == State.FENCED && !answer.isFenced()) {
            state = State.ACTIVE;
            if (onActive != null) onActive.run();
            onActive = null;
        } else if (fine && state == State.ACTIVE && answer.isFenced()) {
            state = State.FENCED;
        }
        if (fine && state != State.LEAVING && known.lacksDirectories()) amend();
        // A broker that has caught up and stays fenced is a suspect, which may have to wait for minutes.
        boolean hurry = state == State.FENCED && !answer.isCaughtUp() || state == State.LEAVING;
        long waitNanos = again ? 0 : hurry ? Math.min(heartbeatNanos, RETRY_NANOS / 5) : intervalMs() * 1_000_000L;
        again = false;
        timer = loop.at(clock.nowNanos() + waitNanos, this::beat);
    }

    /// Tells the controller at once which directories failed (KIP-858).
    ///
    /// @param tellMsMax how long that may take
    /// @param untold runs if it took longer: the cluster goes on counting on what is not there
    public void offline(List<Uuid> directories, long tellMsMax, Task untold) {
        offlineDirectories = List.copyOf(directories);
        List<Uuid> telling = offlineDirectories;
        loop.at(clock.nanosIn(tellMsMax), () -> {
            if (state != State.GONE && !toldOffline.containsAll(telling)) untold.run();
        });
        beatNow();
    }

    /// Tells the controller at once which directories take no new replicas.
    public void cordonsChanged() {
        beatNow();
    }

    private void beatNow() {
        again = asking;
        if (state == State.FENCED || state == State.ACTIVE) beat();
    }

    /// Asks the controller to move leadership away; `gone` runs when nothing depends on us any more,
    /// or after `patienceMs`; at once if that is 0 or we never belonged.
    public void leave(long patienceMs, Task gone) {
        onGone = gone;
        if (state == State.GONE) {
            onGone.run();
            return;
        }
        if (state == State.REGISTERING || patienceMs == 0) {
            leave();
            return;
        }
        isDraining = plans != null && state == State.ACTIVE;
        state = State.LEAVING;
        loop.at(clock.nanosIn(patienceMs), this::leave);
        if (isDraining) {
            loop.at(clock.nanosIn(LeaderTimes.SHUTDOWN_DRAIN_MS_MAX), this::drainTimedOut);
            plans.shutDown(() -> loop.insist(this::drained));
        }
        beat();
    }

    private void drainTimedOut() {
        if (!isDraining || state == State.GONE) return;
        LOG.warn("Handover timed out: an event loop has not drained its partitions within {} ms. The shutdown goes"
                + " ahead, and recent records with acks=1 can be lost", LeaderTimes.SHUTDOWN_DRAIN_MS_MAX);
        drained();
    }

    private void drained() {
        isDraining = false;
        again = asking;
        beat();
    }

    private void leave() {
        if (state == State.GONE) return;
        state = State.GONE;
        if (timer != null) timer.cancel();
        if (watch != null) watch.stop();
        onGone.run();
    }
}
