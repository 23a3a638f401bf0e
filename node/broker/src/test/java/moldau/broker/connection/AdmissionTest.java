package moldau.broker.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.base.Clock;
import moldau.base.Endpoint;
import moldau.broker.config.ConfigLayers;
import moldau.broker.config.ConnectionLimits;
import moldau.broker.config.NodeSettings;
import org.junit.jupiter.api.Test;

/// `max.connections` and its relatives, of the node and of single listeners, at start and while
/// running.
class AdmissionTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int AFFORDABLE = 500;
    private static final Endpoint A = new Endpoint("10.0.0.1", 1);
    private static final Endpoint B = new Endpoint("10.0.0.2", 1);

    private long nowNanos = -5 * SECOND;
    private ConfigLayers layers = ConfigLayers.of(node(Map.of()));

    private final Admission admission = new Admission(new Clock() {
        @Override
        public long nowNanos() {
            return nowNanos;
        }

        @Override
        public long wallMs() {
            return 0;
        }
    }, AFFORDABLE, () -> ConnectionLimits.of(layers), hosts -> hosts, "IN");

    private static NodeSettings node(Map<String, String> changes) {
        return ((NodeSettings.Read.Good) NodeSettings.development(changes)).node();
    }

    private void given(Map<String, String> settings) {
        layers = ConfigLayers.of(node(settings));
    }

    private boolean comes(String listener, Endpoint peer) {
        return admission.waitNanos(listener) == 0 && admission.enters(listener, peer);
    }

    @Test
    void beyondTheDescriptorsOfTheProcessClientsWaitAndBrokersPushThemOut() {
        for (int i = 0; i < AFFORDABLE; i++) assertTrue(comes("OUT", A));

        assertFalse(comes("OUT", B));
        admission.leaves("OUT", A);
        assertTrue(comes("OUT", B));
        assertFalse(admission.takeSurplus());
        assertTrue(comes("IN", B));
        assertTrue(admission.takeSurplus());
    }

    @Test
    void anAddressHasSoManyAndOthersGoOn() {
        given(Map.of("max.connections.per.ip", "2", "max.connections.per.ip.overrides",
                "10.0.0.2:1, x:9"));

        assertTrue(comes("OUT", A) && comes("IN", A));
        assertFalse(comes("OUT", A));
        assertTrue(comes("OUT", B));
        assertFalse(comes("OUT", B));
        admission.leaves("IN", A);
        assertTrue(comes("OUT", A));
    }

    @Test
    void whereTheHouseIsFullClientsWaitAndBrokersComeInOnTheirOwnListener() {
        layers = layers.with(Map.of("max.connections", "2"), Map.of());
        assertTrue(comes("OUT", A) && comes("OUT", B));

        assertTrue(admission.waitNanos("OUT") > 0);
        assertFalse(admission.isOverfull());
        assertTrue(comes("IN", A));

        assertTrue(admission.takeSurplus());
        assertFalse(admission.takeSurplus());
        admission.leaves("OUT", A);
        assertFalse(admission.isOverfull());
    }

    @Test
    void aListenerMayHaveALimitOfItsOwn() {
        layers = layers.with(Map.of(), Map.of("listener.name.out.max.connections", "1"));
        assertTrue(comes("OUT", A));

        assertFalse(comes("OUT", B));
        assertTrue(comes("OTHER", B));
    }

    @Test
    void newOnesComeNoFasterThanAskedFor() {
        given(Map.of("max.connection.creation.rate", "10",
                "listener.name.slow.max.connection.creation.rate", "2"));

        assertEquals(11, comeIn("OUT", A, 100), "a second's worth at once, and the next");
        nowNanos += SECOND;
        assertEquals(10, comeIn("OUT", A, 100));
        nowNanos += 10 * SECOND;
        assertEquals(3, comeIn("SLOW", A, 100));
    }

    /// Else the operator who set it could not come in to take it back.
    @Test
    void aRateOfNothingStillLetsOneInEachSecond() {
        given(Map.of("max.connection.creation.rate", "0", "listener.name.in.max.connection.creation.rate", "0"));

        for (String listener : new String[] {"OUT", "IN"}) {
            assertEquals(2, comeIn(listener, A, 100));
            nowNanos += SECOND;
            assertEquals(1, comeIn(listener, A, 100));
        }
    }

    private int comeIn(String listener, Endpoint peer, int tries) {
        int came = 0;
        for (int i = 0; i < tries; i++) {
            if (comes(listener, peer)) came++;
        }
        return came;
    }
}
