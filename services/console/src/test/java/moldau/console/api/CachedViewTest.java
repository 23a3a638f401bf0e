package moldau.console.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CachedViewTest {
    private static final long HOUR_MS = 3_600_000;

    private final CachedView<Integer> kept = new CachedView<>(HOUR_MS, _ -> readWhileTheFirstChangeIsMade());
    private int topics;

    private int readWhileTheFirstChangeIsMade() {
        int read = topics;
        if (read == 0) {
            topics++;
            kept.forget();
        }
        return read;
    }

    @Test
    void aViewThatWasBegunBeforeAChangeDoesNotHideIt() {
        assertEquals(0, kept.get());
        assertEquals(1, kept.get());
        topics++;
        assertEquals(1, kept.get(), "a later view is kept");
    }
}
