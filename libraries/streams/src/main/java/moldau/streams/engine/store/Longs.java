package moldau.streams.engine.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Reads and writes big-endian numbers in byte arrays, without allocating a `ByteBuffer`.
final class Longs {
    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT =
            MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private Longs() {}

    static long at(byte[] bytes, int position) {
        return (long) LONG.get(bytes, position);
    }

    static void put(byte[] bytes, int position, long value) {
        LONG.set(bytes, position, value);
    }

    static int intAt(byte[] bytes, int position) {
        return (int) INT.get(bytes, position);
    }

    static void putInt(byte[] bytes, int position, int value) {
        INT.set(bytes, position, value);
    }
}
