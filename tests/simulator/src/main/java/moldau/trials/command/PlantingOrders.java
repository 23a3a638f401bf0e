package moldau.trials.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.locks.LockSupport;
import moldau.base.Containment.Part;

/// How a test orders an exception from the [Planter] of another process: by a file, which is gone once it is taken.
public final class PlantingOrders {
    /// The process prints this, and then the place, when it throws.
    public static final String PLANTED = "planted at ";
    private static final long LOOK_NANOS = 10_000_000;

    private PlantingOrders() {}

    /// Orders one exception in the code of this kind of part.
    public static void order(Path file, Part part, long seed) throws IOException {
        Path draft = Files.writeString(file.resolveSibling(file.getFileName() + ".draft"), part + " " + seed);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static void obey(Path file) {
        Thread.ofPlatform().name("planter").daemon().start(() -> {
            while (true) {
                LockSupport.parkNanos(LOOK_NANOS);
                if (Files.exists(file)) take(file);
            }
        });
    }

    private static void take(Path file) {
        try {
            String[] words = Files.readString(file).split(" ");
            Files.delete(file);
            Part part = Part.valueOf(words[0]);
            Planter.plant(new Planter.Wish(Long.parseLong(words[1]), 0,
                    place -> place.part() == part && place.isContained(),
                    place -> System.out.println(PLANTED + place)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
