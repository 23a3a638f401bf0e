package moldau.client.common.serialization;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Numbers as bytes, the highest byte first.
final class Bits {
    private static final VarHandle SHORT = view(short[].class);
    private static final VarHandle INT = view(int[].class);
    private static final VarHandle LONG = view(long[].class);

    private Bits() {
    }

    private static VarHandle view(Class<?> array) {
        return MethodHandles.byteArrayViewVarHandle(array, ByteOrder.BIG_ENDIAN);
    }

    static byte[] int16(short value) {
        byte[] bytes = new byte[Short.BYTES];
        SHORT.set(bytes, 0, value);
        return bytes;
    }

    static byte[] int32(int value) {
        byte[] bytes = new byte[Integer.BYTES];
        INT.set(bytes, 0, value);
        return bytes;
    }

    static byte[] int64(long value) {
        byte[] bytes = new byte[Long.BYTES];
        LONG.set(bytes, 0, value);
        return bytes;
    }

    static short int16(byte[] bytes) {
        return (short) SHORT.get(bytes, 0);
    }

    static int int32(byte[] bytes) {
        return (int) INT.get(bytes, 0);
    }

    static long int64(byte[] bytes) {
        return (long) LONG.get(bytes, 0);
    }
}
