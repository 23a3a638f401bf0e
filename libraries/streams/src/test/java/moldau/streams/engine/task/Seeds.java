package moldau.streams.engine.task;

import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Tries a property with several seeds. `-Dmodel.times=50` tries that many times more, and `-Dmodel.seed=7` only one.
final class Seeds {
    private Seeds() {}

    static void tryEach(int count, Object variant, Consumer<Random> property) {
        long first = Long.getLong("model.seed", 0);
        long end = Long.getLong("model.seed") != null ? first + 1 : count * Long.getLong("model.times", 1);
        for (long seed = first; seed < end; seed++) {
            try {
                long mixed = new SplittableRandom(seed + ((long) variant.toString().hashCode() << 32)).nextLong();
                property.accept(new Random(mixed));
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(variant + " with -Dmodel.seed=" + seed + ": " + failure.getMessage(), failure);
            }
        }
    }
}
