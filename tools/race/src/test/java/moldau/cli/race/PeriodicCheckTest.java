package moldau.cli.race;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PeriodicCheckTest {
    @Test
    void aFaultThatHealsBeforeTheEndStillFailsTheWork() {
        var checks = new CountDownLatch(2);
        PeriodicCheck.Check failsOnlyTheSecondTime = () -> {
            boolean isSecond = checks.getCount() == 1;
            checks.countDown();
            if (isSecond) throw new IOException("the ISR shrank");
        };

        var failure = assertThrows(IOException.class, () -> PeriodicCheck.around(failsOnlyTheSecondTime, 1, () -> {
            checks.await();
            return "figures";
        }));

        assertEquals("the ISR shrank", failure.getMessage());
    }

    @Test
    void workWhoseChecksHoldGivesItsResult() throws Exception {
        assertEquals("figures", PeriodicCheck.around(() -> {}, 1, () -> "figures"));
    }
}
