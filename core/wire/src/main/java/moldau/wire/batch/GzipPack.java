package moldau.wire.batch;

import java.util.zip.CRC32;
import java.util.zip.Deflater;

/// One gzip member (RFC 1952) with the header the JDK writes: no name, no time, system unknown.
final class GzipPack implements Pack {
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    private static final int STEP_SIZE_MIN = 512;

    private final CRC32 crc = new CRC32();
    private Deflater deflater;
    private int deflaterLevel;

    @Override
    public void begin(int level, Sink into) {
        into.put(HEADER, 0, HEADER.length);
        resetDeflater(level);
        crc.reset();
    }

    @Override
    public void add(byte[] bytes, int from, int count, Sink into) {
        deflater.setInput(bytes, from, count);
        while (!deflater.needsInput()) {
            deflate(into);
        }
        crc.update(bytes, from, count);
    }

    @Override
    public void end(Sink into) {
        deflater.finish();
        while (!deflater.finished()) {
            deflate(into);
        }
        into.int32LittleEndian((int) crc.getValue());
        into.int32LittleEndian((int) deflater.getBytesRead());
    }

    private void deflate(Sink into) {
        int at = into.room(STEP_SIZE_MIN);
        into.advance(deflater.deflate(into.array(), at, into.array().length - at));
    }

    private void resetDeflater(int level) {
        if (deflater == null || deflaterLevel != level) {
            close();
            deflater = new Deflater(level, true);
            deflaterLevel = level;
        } else {
            deflater.reset();
        }
    }

    @Override
    public void close() {
        if (deflater != null) {
            deflater.end();
            deflater = null;
        }
    }
}
