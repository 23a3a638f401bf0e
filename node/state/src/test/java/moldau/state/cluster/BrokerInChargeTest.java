package moldau.state.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.state.cluster.BrokerImage.FeatureRange;
import moldau.wire.Uuid;
import org.junit.jupiter.api.Test;

class BrokerInChargeTest {
    private static final Sorted<String, FeatureRange> APACHE = Sorted.empty();
    private static final Sorted<String, FeatureRange> MOLDAU =
            APACHE.with(BrokerImage.MOLDAU_FEATURE, new FeatureRange((short) 0, (short) 1));

    private static BrokerImage broker(int id, long epoch, Sorted<String, FeatureRange> features, boolean isFenced) {
        return new BrokerImage(
                id, epoch, Uuid.ZERO, List.of(), features, null, isFenced, false, false, List.of(), null);
    }

    private static int inCharge(BrokerImage... brokers) {
        Sorted<Integer, BrokerImage> all = Sorted.empty();
        for (BrokerImage each : brokers) all = all.with(each.id(), each);
        return ClusterImage.EMPTY.withBrokers(all).brokerInCharge();
    }

    @Test
    void theActiveBrokerThatRegisteredFirstIsInCharge() {
        assertEquals(3,
                inCharge(broker(1, 30, MOLDAU, false), broker(2, 5, MOLDAU, true), broker(3, 9, MOLDAU, false)));
    }

    @Test
    void anApacheBrokerIsNeverInCharge() {
        assertEquals(2, inCharge(broker(1, 5, APACHE, false), broker(2, 9, MOLDAU, false)));
        assertEquals(ClusterImage.NO_BROKER, inCharge(broker(1, 5, APACHE, false), broker(2, 9, MOLDAU, true)));
    }
}
