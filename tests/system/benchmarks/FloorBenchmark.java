import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import moldau.client.consumer.ConsumerRecord;

/// Measures what the kernel and the JDK alone take for the work of some lines of `moldau race`. No implementation in
/// Java can be cheaper than that. It leaves out the protocol, the responses and the garbage collector's threads.
///
/// ```text
/// ./moldau run tests/system/benchmarks/FloorBenchmark.java
/// ```
final class FloorBenchmark {
    private static final int WARM_UPS = 2;
    private static final int ROUNDS = 5;
    private static final long ROUND_BYTES = 128 << 20;
    /// A record's length, attributes, offset, timestamp and the lengths of its parts.
    private static final int RECORD_OVERHEAD = 10;
    private static final int KEY_BYTES = 8;
    private static final int TLS_RECORD_BYTES = 16 << 10;
    private static final int TAG_BYTES = 16;
    private static final SecretKeySpec KEY = new SecretKeySpec(new byte[32], "AES");

    /// Records escape to here, as they do to the list that a poll returns.
    private final Object[] polled = new Object[500];
    private final CRC32C checksum = new CRC32C();
    private final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    private FileChannel log;

    /// What is done with the bytes of one request or response.
    private interface Step {
        void take(ByteBuffer bytes) throws Exception;
    }

    private FloorBenchmark() throws Exception {}

    public static void main(String[] words) throws Exception {
        var floor = new FloorBenchmark();
        ByteBuffer large = ByteBuffer.allocateDirect(256 << 10);
        floor.measure("produce in batches of 256 KB", 1024, large, large, floor::append);
        ByteBuffer sealed = ByteBuffer.allocateDirect(TLS_RECORD_BYTES + TAG_BYTES);
        floor.initCipher(Cipher.ENCRYPT_MODE).doFinal(ByteBuffer.allocate(TLS_RECORD_BYTES), sealed);
        ByteBuffer plain = ByteBuffer.allocate(sealed.capacity());
        floor.measure("produce with TLS", 1024, sealed, ByteBuffer.allocate(sealed.capacity()), bytes -> {
            floor.initCipher(Cipher.DECRYPT_MODE).doFinal(bytes, plain.clear());
            floor.append(plain.flip());
        });
        ByteBuffer fetched = ByteBuffer.allocateDirect(1 << 20);
        floor.measure("consumer, keyed strings of 100 B", KEY_BYTES + 100, fetched, fetched,
                bytes -> floor.consume(bytes, KEY_BYTES, 100));
        floor.measure("consumer, strings of 1 KB", 1024, fetched, fetched, bytes -> floor.consume(bytes, 0, 1024));
    }

    private Cipher initCipher(int mode) throws Exception {
        cipher.init(mode, KEY, new GCMParameterSpec(8 * TAG_BYTES, new byte[12]));
        return cipher;
    }

    private void append(ByteBuffer bytes) throws IOException {
        checksum.update(bytes);
        for (bytes.rewind(); bytes.hasRemaining(); ) log.write(bytes);
    }

    /// A deserializer takes an array, so each key and value is copied out before it becomes a string.
    private void consume(ByteBuffer bytes, int keyBytes, int valueBytes) {
        checksum.update(bytes);
        int recordBytes = RECORD_OVERHEAD + keyBytes + valueBytes;
        for (int i = 0; i < bytes.limit() / recordBytes; i++) {
            int at = i * recordBytes;
            polled[i % polled.length] = new ConsumerRecord<>("topic", 0, i,
                    keyBytes == 0 ? null : text(bytes, at, keyBytes), text(bytes, at + keyBytes, valueBytes));
        }
    }

    private static String text(ByteBuffer bytes, int at, int length) {
        byte[] copy = new byte[length];
        bytes.get(at, copy);
        return new String(copy, UTF_8);
    }

    private void measure(String name, int recordBytes, ByteBuffer sent, ByteBuffer into, Step step) throws Exception {
        double[] micros = new double[ROUNDS];
        for (int round = -WARM_UPS; round < ROUNDS; round++) {
            double nanosPerByte = round(sent.duplicate(), into, step);
            if (round >= 0) micros[round] = nanosPerByte * (recordBytes + RECORD_OVERHEAD) / 1e3;
        }
        Arrays.sort(micros);
        System.out.printf("%s: %.3f (%.3f to %.3f) µs of CPU per record%n", name, micros[ROUNDS / 2], micros[0],
                micros[ROUNDS - 1]);
    }

    /// Another thread sends the same bytes again and again over loopback.
    ///
    /// @return this thread's nanoseconds of CPU for each byte
    private double round(ByteBuffer sent, ByteBuffer into, Step step) throws Exception {
        long count = ROUND_BYTES / into.capacity();
        try (var listener = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                var client = SocketChannel.open(listener.getLocalAddress());
                var socket = listener.accept();
                var file = FileChannel.open(Files.createTempFile("moldau-floor", ".log"), WRITE, DELETE_ON_CLOSE)) {
            log = file;
            var sender = new FutureTask<Void>(() -> {
                for (long i = 0; i < count; i++) client.write(sent.clear());
                return null;
            });
            Thread.ofPlatform().start(sender);
            long beganNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (long i = 0; i < count; i++) {
                for (into.clear(); into.hasRemaining(); ) {
                    if (socket.read(into) < 0) throw new EOFException("the sender has closed its connection");
                }
                step.take(into.flip());
            }
            long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNanos;
            sender.get();
            return (double) nanos / (count * into.capacity());
        }
    }
}
