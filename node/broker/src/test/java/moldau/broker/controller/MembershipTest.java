package moldau.broker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Loop;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.connection.Asker;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.BrokerRegistrationResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import org.junit.jupiter.api.Test;

class MembershipTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int EPOCH = 7;
    private static final Uuid ONE = new Uuid(1, 1001);
    private static final Uuid TWO = new Uuid(1, 1002);

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimWorld world = universe.host("broker").boot(1);
    private final List<BrokerRegistrationRequest> registrations = new ArrayList<>();
    private int beats;
    private boolean lacksDirectories;
    private boolean isActive;
    private boolean isDeaf;
    private boolean mayLead = true;

    private Membership membership = withPace(new Membership.Pace(100, 9_000, 1000));

    private Membership withPace(Membership.Pace pace) {
        return new Membership(BrokerRegistrationRequest.DEFAULT.withBrokerId(1).withLogDirs(List.of(ONE, TWO)),
                new Takes(), world.loops().controller(), world.clock(), pace, new Knows());
    }

    /// A controller that takes everybody.
    private final class Takes implements ControllerChannel {
        @Override
        public void ask(Asker asker, Request question, int version, Loop answerOn, Consumer<Response> reply) {
            if (isDeaf) return;
            answerOn.insist(() -> reply.accept(switch (question) {
                case BrokerRegistrationRequest it -> {
                    registrations.add(it);
                    yield BrokerRegistrationResponse.DEFAULT.withBrokerEpoch(EPOCH);
                }
                case BrokerHeartbeatRequest it -> {
                    beats++;
                    yield BrokerHeartbeatResponse.DEFAULT.withIsFenced(it.wantFence()).withIsCaughtUp(true);
                }
                default -> throw new AssertionError(question);
            }));
        }
    }

    private final class Knows implements Membership.Known {
        @Override
        public long metadataOffset() {
            return 1;
        }

        @Override
        public boolean mayLead() {
            return mayLead;
        }

        @Override
        public List<Uuid> cordoned() {
            return null;
        }

        @Override
        public boolean lacksDirectories() {
            return lacksDirectories;
        }
    }

    private void join() {
        world.loops().controller().insist(() -> membership.join(() -> isActive = true, (_, _) -> { }));
        universe.run(SECOND);
        assertTrue(isActive);
    }

    @Test
    void itStaysFencedUntilItMayLead() {
        mayLead = false;
        world.loops().controller().insist(() -> membership.join(() -> isActive = true, (_, _) -> { }));
        universe.run(5 * SECOND);
        assertFalse(isActive);

        mayLead = true;
        universe.run(SECOND);

        assertTrue(isActive);
    }

    @Test
    void itIsInTouchOnlyWhileTheControllerAcceptsItsHeartbeats() {
        assertFalse(membership.isInTouch());
        join();
        assertTrue(membership.isInTouch());

        isDeaf = true;
        universe.run(SECOND / 4);

        assertFalse(membership.isInTouch());
    }

    @Test
    void itIsOutOfTouchWhenASessionOfLessThanTwoHeartbeatsRunsOut() {
        membership = withPace(new Membership.Pace(2_000, 3_000, 1000));
        join();
        int before = beats;
        assertTrue(universe.runUntil(() -> beats > before, 3 * SECOND));
        isDeaf = true;

        universe.run(5 * SECOND / 2);
        assertTrue(membership.isInTouch());
        universe.run(SECOND / 2);
        assertFalse(membership.isInTouch());
    }

    @Test
    void itRegistersOnceAndTellsRegularlyThatItLives() {
        join();

        assertEquals(1, registrations.size());
        assertEquals(EPOCH, membership.epoch());
        assertTrue(beats >= 9 && beats <= 11, "heartbeats: " + beats);
    }

    @Test
    void aDirectoryThatFailedIsToldInTimeOrTheNodeHearsOfIt() {
        join();
        var untold = new ArrayList<Uuid>();

        fails(List.of(ONE), untold);
        universe.run(3 * SECOND);
        isDeaf = true;
        fails(List.of(ONE, TWO), untold);
        universe.run(SECOND);
        assertEquals(List.of(), untold);
        universe.run(2 * SECOND);

        assertEquals(List.of(ONE, TWO), untold);
    }

    @Test
    void itIsNotUnfencedByTheHeartbeatThatReportsAFailedDirectory() {
        world.loops().controller().insist(() -> {
            membership.join(() -> isActive = true, (_, _) -> { });
            membership.offline(List.of(ONE), 2_000, () -> { });
        });

        assertTrue(universe.runUntil(() -> isActive, SECOND));

        assertEquals(2, beats);
    }

    private void fails(List<Uuid> directories, List<Uuid> untold) {
        world.loops().controller().insist(() ->
                membership.offline(directories, 2_000, () -> untold.addAll(directories)));
    }

    /// The cluster was upgraded and knows of directories now.
    @Test
    void itTellsItsDirectoriesOnceTheClusterCanKeepThem() {
        join();
        lacksDirectories = true;
        universe.run(SECOND);
        assertTrue(registrations.size() > 1);
        assertEquals(registrations.getFirst(), registrations.getLast());
        assertEquals(EPOCH, membership.epoch());

        lacksDirectories = false;
        int told = registrations.size();
        universe.run(SECOND);
        assertEquals(told, registrations.size());
    }

    @Test
    void aDirectoryThatFailedIsNotTold() {
        join();
        world.loops().controller().insist(() -> membership.offline(List.of(TWO), 1_000, () -> { }));
        lacksDirectories = true;
        universe.run(SECOND);

        assertEquals(List.of(ONE), registrations.getLast().logDirs());
    }
}
