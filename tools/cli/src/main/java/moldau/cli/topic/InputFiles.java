package moldau.cli.topic;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.cli.terminal.Terminal;

/// Opens the inputs of `moldau produce`, unpacks those that are compressed with gzip, and owns the temporary files that
/// an import needs to read an input twice. The name null stands for standard input.
final class InputFiles implements AutoCloseable {
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b, 8};
    private static final int BUFFER_BYTES = 64 << 10;

    private final Terminal terminal;
    private final BufferedInputStream standardInput;
    private final List<Path> copies = new ArrayList<>();

    InputFiles(Terminal terminal) {
        this.terminal = terminal;
        this.standardInput = new BufferedInputStream(terminal.in());
    }

    static boolean isRegular(String name) {
        return name != null && Files.isRegularFile(Path.of(name));
    }

    InputStream standardInput() {
        return standardInput;
    }

    /// Classifies an input by its first line, and blocks until standard input has one. Other pipes are not examined,
    /// because reading would consume their data.
    JsonStart start(String name) {
        try {
            if (name == null) return JsonStart.of(standardInput);
            if (!isRegular(name)) return JsonStart.OTHER;
            try (InputStream in = Files.newInputStream(Path.of(name))) {
                return JsonStart.of(new BufferedInputStream(unpacked(in)));
            }
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    /// The beginning of a file, unpacked; empty for a pipe, because reading would consume its data.
    byte[] firstBytes(String name, int count) {
        if (!isRegular(name)) return new byte[0];
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            return unpacked(in).readNBytes(count);
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    enum LineBreaks { NONE, ONLY_INSIDE, AT_END }

    /// Where a regular file has line breaks when it is unpacked.
    LineBreaks lineBreaks(String name) {
        try (InputStream raw = Files.newInputStream(Path.of(name)); InputStream in = unpacked(raw)) {
            var found = LineBreaks.NONE;
            for (byte[] part; (part = in.readNBytes(BUFFER_BYTES)).length > 0; ) {
                for (byte each : part) {
                    if (each == '\n') found = LineBreaks.AT_END;
                    else if (found == LineBreaks.AT_END) found = LineBreaks.ONLY_INSIDE;
                }
            }
            return found;
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    boolean isCompressed(String name) {
        if (!isRegular(name)) return false;
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            return isGzip(in.readNBytes(GZIP_MAGIC.length));
        } catch (IOException e) {
            throw unreadable(name, e);
        }
    }

    static boolean isGzip(byte[] start) {
        return Arrays.equals(GZIP_MAGIC, Arrays.copyOf(start, GZIP_MAGIC.length));
    }

    /// The file itself, or an unpacked copy that only this user can read.
    Path rereadable(String name) throws IOException {
        if (name == null) return copy(standardInput);
        if (isRegular(name) && !isCompressed(name)) return Path.of(name);
        try (InputStream in = Files.newInputStream(Path.of(name))) {
            return copy(in);
        }
    }

    private static InputStream unpacked(InputStream raw) throws IOException {
        var in = new PushbackInputStream(raw, GZIP_MAGIC.length);
        byte[] start = in.readNBytes(GZIP_MAGIC.length);
        in.unread(start);
        return isGzip(start) ? new GZIPInputStream(in, BUFFER_BYTES) : in;
    }

    private Path copy(InputStream in) throws IOException {
        try {
            Path copy = Files.createTempFile("moldau-", ".input");
            copy.toFile().deleteOnExit();
            copies.add(copy);
            try (OutputStream out = Files.newOutputStream(copy)) {
                unpacked(in).transferTo(out);
            }
            return copy;
        } catch (ZipException | EOFException e) {
            throw e;
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE", "the input cannot be copied to a temporary file in "
                    + System.getProperty("java.io.tmpdir") + ": " + e.getMessage())
                    .hint("to need no copy", "save the input as a file without compression, and name that file");
        }
    }

    static Failure unreadable(String name, IOException e) {
        boolean isOfGzip = e instanceof ZipException || e instanceof EOFException;
        return unreadable(name, isOfGzip ? "its gzip data is damaged or incomplete" : e.getMessage());
    }

    static Failure unreadable(String name, String why) {
        return Failure.of(Exit.FAILED, "M-2004 UNREADABLE_FILE",
                (name == null ? "the input" : name) + " cannot be read: " + why);
    }

    /// Tells the user something about an input.
    Consumer<String> notices(String name) {
        return notice -> terminal.err().println("% " + (name == null ? "" : name + ": ") + notice);
    }

    @Override
    public void close() {
        for (Path each : copies) {
            if (!each.toFile().delete()) terminal.err().println("% the temporary file " + each + " was not deleted");
        }
    }
}
