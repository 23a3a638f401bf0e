package moldau.wire.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayDeque;
import moldau.base.fault.Malformed;
import org.junit.jupiter.api.Test;

class BackgroundRenewalTest {
    private final Provider provider = new Provider();
    private final ArrayDeque<Runnable> background = new ArrayDeque<>();
    private final BackgroundRenewal tokens = new BackgroundRenewal(provider, background::add);

    /// Numbers its tokens, which are due after 80 seconds and expire after 100.
    private static final class Provider implements BackgroundRenewal.Source {
        long nowMs;
        byte issued;
        boolean isDown;

        @Override
        public BackgroundRenewal.Token fetch() {
            if (isDown) throw new Malformed("the provider is down");
            issued++;
            return new BackgroundRenewal.Token(new byte[] {issued}, nowMs + 80_000, nowMs + 100_000);
        }

        @Override
        public long nowMs() {
            return nowMs;
        }
    }

    private int tokenAt(int second) {
        provider.nowMs = second * 1_000L;
        return tokens.firstMessage()[0];
    }

    @Test
    void noConnectionWaitsForTheProviderWhileTheTokenIsValid() {
        assertEquals(1, tokenAt(0));
        assertEquals(1, tokenAt(79));
        assertEquals(0, background.size());
        assertEquals(1, tokenAt(80));
        assertEquals(1, tokenAt(90));
        assertEquals(1, background.size());
        background.remove().run();
        assertEquals(2, tokenAt(90));
    }

    @Test
    void aTokenThatIsAboutToExpireIsRenewedFirst() {
        assertEquals(1, tokenAt(0));
        assertEquals(2, tokenAt(99));
    }

    @Test
    void aFailedRenewalIsRepeatedAndReportedOnlyAfterTheExpiry() {
        assertEquals(1, tokenAt(0));
        provider.isDown = true;
        assertEquals(1, tokenAt(80));
        background.remove().run();
        assertEquals(1, tokenAt(90));
        assertEquals(1, background.size());
        assertThrows(Malformed.class, () -> tokenAt(100));
    }
}
