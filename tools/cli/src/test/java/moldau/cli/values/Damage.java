package moldau.cli.values;

import java.util.Arrays;
import java.util.Random;

/// Corrupts payloads at random. Some results are still valid, with another meaning.
final class Damage {
    private Damage() {}

    static byte[] to(byte[] payload, Random random) {
        if (payload.length == 0 || random.nextInt(4) == 0) {
            return Arrays.copyOf(payload, random.nextInt(payload.length + 3));
        }
        byte[] damaged = payload.clone();
        damaged[random.nextInt(damaged.length)] ^= (byte) random.nextInt(1, 256);
        return damaged;
    }
}
