package moldau.client.net;

import moldau.base.Random;
import moldau.base.Saturating;

/// An exponential backoff with 20% jitter, so that clients that failed together do not retry together (KIP-144,
/// KIP-580).
///
/// @param firstMs the backoff after the first failure
/// @param mostMs the maximum, which also caps `firstMs`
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
        // If the shift has overflowed, the maximum applies.
        long plainMs = doubledMs >>> Math.min(failures - 1, DOUBLED_MAX) == firstMs
                ? Math.min(doubledMs, mostMs) : mostMs;
        int permille = PERMILLE_LEAST + random.below(PERMILLE_MOST - PERMILLE_LEAST + 1);
        return Math.min(Saturating.nanos(mostMs), Saturating.times(plainMs, permille * 1_000L));
    }

    /// Returns the result of [#nanos] in milliseconds, and at least 1.
    public long ms(int failures, Random random) {
        return Math.max(1, nanos(failures, random) / 1_000_000);
    }

    boolean isAtMost(Backoff other) {
        return firstMs <= other.firstMs && mostMs <= other.mostMs;
    }
}
