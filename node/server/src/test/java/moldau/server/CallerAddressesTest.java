package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.http.Refusal;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterFold;
import moldau.state.cluster.ClusterImage;
import moldau.wire.record.RegisterBrokerRecord;
import org.junit.jupiter.api.Test;

class CallerAddressesTest {
    @Test
    void aRunningBrokerThatIgnoresPassesShutsOutRemoteCallers() {
        var fold = new ClusterFold(ClusterImage.EMPTY);
        RegisterBrokerRecord running = RegisterBrokerRecord.DEFAULT.withFenced(false);
        fold.apply(running.withBrokerId(1).withFeatures(
                List.of(new RegisterBrokerRecord.Feature(BrokerImage.MOLDAU_FEATURE, (short) 0, (short) 1))));
        fold.apply(running.withBrokerId(2).withFenced(true));
        CallerAddresses.checkBrokers(fold.image());

        fold.apply(running.withBrokerId(3));
        Refusal refusal = assertThrows(Refusal.class, () -> CallerAddresses.checkBrokers(fold.image()));
        assertEquals(403, refusal.status());
        assertTrue(refusal.getMessage().startsWith("Broker 3 runs Apache Kafka"), refusal.getMessage());
    }
}
