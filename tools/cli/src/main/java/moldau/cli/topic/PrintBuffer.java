package moldau.cli.topic;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// Collects printed records, and passes them on in large pieces. A `PrintStream` takes locks for each call, and runs an
/// encoder even for a line break, which costs more than fetching the record. For one thread.
final class PrintBuffer extends OutputStream {
    /// What a pipe holds on Linux.
    private static final int SIZE = 64 << 10;

    private final PrintStream out;
    private final byte[] bytes = new byte[SIZE];
    private int size;

    PrintBuffer(PrintStream out) {
        this.out = out;
    }

    @Override
    public void write(int each) {
        if (size == SIZE) passOn();
        bytes[size++] = (byte) each;
    }

    @Override
    public void write(byte[] whole) {
        write(whole, 0, whole.length);
    }

    @Override
    public void write(byte[] more, int from, int count) {
        if (count > SIZE - size) passOn();
        if (count > SIZE) {
            out.write(more, from, count);
            return;
        }
        System.arraycopy(more, from, bytes, size, count);
        size += count;
    }

    void print(String text) {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    void print(long number) {
        print(Long.toString(number));
    }

    void println(String line) {
        print(line);
        write('\n');
    }

    /// Gives the stream what has been collected, and leaves the flushing to others.
    void passOn() {
        out.write(bytes, 0, size);
        size = 0;
    }

    @Override
    public void flush() {
        passOn();
        out.flush();
    }
}
