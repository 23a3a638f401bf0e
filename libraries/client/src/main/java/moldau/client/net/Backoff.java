package moldau.client.net;

import moldau.base.Random;
import moldau.base.Saturating;

/// How long to wait before something that failed is tried again: twice as long each time, up to a
/// bound, and a fifth more or less, so that clients that failed together do not come back together
/// (KIP-144, KIP-580).
///
/// @param firstMs after the first failure; more than `mostMs` counts as that
/// @param mostMs in any case
public record Backoff(long firstMs, long mostMs) {
    private static final int DOUBLED_MAX = 32;
    private static final int PERMILLE_LEAST = 800;
    private static final int PERMILLE_MOST = 1200;

    public Backoff {
        assert firstMs >= 0 : firstMs;
        assert mostMs >= 0 : mostMs;
    }

    /// @param failures in a row, the last one included; at least 1
    public long nanos(int failures, Random random) {
        assert failures >= 1 : failures;
        if (firstMs >= mostMs) return Saturating.nanos(mostMs);
        long doubledMs = firstMs << Math.min(failures - 1, DOUBLED_MAX);
        // Doubled beyond what a long holds it is small or negative.
        long plainMs = doubledMs >>> Math.min(failures - 1, DOUBLED_MAX) == firstMs
                ? Math.min(doubledMs, mostMs) : mostMs;
        int permille = PERMILLE_LEAST + random.below(PERMILLE_MOST - PERMILLE_LEAST + 1);
        return Math.min(Saturating.nanos(mostMs), Saturating.times(plainMs, permille * 1_000L));
    }

    /// As above in milliseconds, at least 1.
    public long ms(int failures, Random random) {
        return Math.max(1, nanos(failures, random) / 1_000_000);
    }

    boolean isAtMost(Backoff other) {
        return firstMs <= other.firstMs && mostMs <= other.mostMs;
    }
}
