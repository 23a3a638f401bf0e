package moldau.server.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import moldau.balance.plan.ClusterLayout.Broker;
import moldau.balance.plan.ClusterLayout.Presence;
import org.junit.jupiter.api.Test;

class SurveyCostTest {
    private final SurveyCost cost = new SurveyCost();

    private void survey(int times, long tookMs, Presence second) {
        var brokers = List.of(
                new Broker(1, null, Presence.UP, true, List.of()), new Broker(2, null, second, true, List.of()));
        for (int i = 0; i < times; i++) cost.add(tookMs, brokers);
    }

    @Test
    void surveysThatAnElectionDelaysDoNotRaiseTheCost() {
        survey(1, 9_000, Presence.UP);
        assertEquals(0, cost.ms());

        survey(3, 40, Presence.UP);
        survey(2, 9_000, Presence.UP);
        assertEquals(40, cost.ms());
    }

    @Test
    void waitingForASilentBrokerIsNoCostHoweverOftenItHappens() {
        survey(3, 40, Presence.UP);
        survey(10, 10_000, Presence.SILENT);

        assertEquals(40, cost.ms());
    }

    @Test
    void theCostFollowsSurveysThatStaySlow() {
        survey(3, 40, Presence.UP);
        survey(3, 3_000, Presence.FENCED);
        assertEquals(3_000, cost.ms());

        survey(1, 50, Presence.UP);
        assertEquals(50, cost.ms());
    }
}
