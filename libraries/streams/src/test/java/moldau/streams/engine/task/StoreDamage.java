package moldau.streams.engine.task;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// What a bad disk does to the files of a store.
public final class StoreDamage {
    private StoreDamage() {}

    /// @param part of the file's name
    public static Path largest(Path tree, String part) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            return all.filter(each -> each.getFileName().toString().contains(part))
                    .max(Comparator.comparingLong(each -> each.toFile().length())).orElseThrow();
        }
    }

    /// Changes the file in place, a third of the way in.
    public static void flipBit(Path file) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(open.length() / 3);
            int before = open.read();
            open.seek(open.length() / 3);
            open.write(before ^ 1);
        }
    }
}
