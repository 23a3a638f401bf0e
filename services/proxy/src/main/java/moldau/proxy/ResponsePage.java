package moldau.proxy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import moldau.http.Call;
import moldau.http.ServiceMemory;
import moldau.http.ServiceMemory.Charge;

/// The records of one response, which are charged to the memory budget until the caller has read them.
final class ResponsePage implements AutoCloseable {
    /// A page takes no further record once it has this size.
    static final int BYTES_MAX = 1 << 20;
    private static final int ARRAY_BYTES = 32;
    private static final int CHARGE_STEP_BYTES = 16 << 10;
    private static final byte[] COMMA = {','};

    private final Charge charge;
    private final List<byte[]> records = new ArrayList<>();
    private long bytes;
    /// Memory that is charged already for the next records, which saves taking the budget's lock for each.
    private long prepaidBytes;

    ResponsePage(ServiceMemory memory) {
        charge = memory.open(ServiceMemory.Use.PAGES);
    }

    /// Adds a record. Half of the page budget is reserved for each page's first record, so that under memory pressure
    /// pages get shorter before requests fail.
    ///
    /// @return false if the page has to end before this record
    boolean add(byte[] json) {
        long needed = json.length + ARRAY_BYTES;
        if (records.isEmpty()) charge.add(needed);
        else if (needed <= prepaidBytes || prepay(needed + CHARGE_STEP_BYTES) || prepay(needed)) prepaidBytes -= needed;
        else return false;
        records.add(json);
        bytes += json.length + 1;
        return true;
    }

    private boolean prepay(long more) {
        if (charge.available() - more < charge.limit() / 2 || !charge.tryAdd(more)) return false;
        prepaidBytes += more;
        return true;
    }

    int size() {
        return records.size();
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    /// Returns the size of the records, including a comma for each.
    long bytes() {
        return bytes;
    }

    /// Sends the records as an array, with a text before and behind it.
    void send(Call http, String type, String before, String behind) throws IOException {
        byte[] head = (before + "[").getBytes(StandardCharsets.UTF_8);
        byte[] tail = ("]" + behind + "\n").getBytes(StandardCharsets.UTF_8);
        long length = head.length + Math.max(0, bytes - 1) + tail.length;
        // A larger buffer than that of a request's fixed memory saves system calls, if there is room for it.
        boolean isLarge = length > ProxyCall.READ_BYTES && prepay(Call.PIECE_BYTES);
        var out = new Pieces(http.with("Content-Length", Long.toString(length)).stream(type),
                (int) Math.min(length, isLarge ? Call.PIECE_BYTES : ProxyCall.READ_BYTES));
        out.write(head);
        for (int i = 0; i < records.size(); i++) {
            if (i > 0) out.write(COMMA);
            out.write(records.get(i));
        }
        out.write(tail);
        out.close();
    }

    @Override
    public void close() {
        charge.close();
    }

    /// Gathers small writes. `BufferedOutputStream` would take a lock for each.
    private static final class Pieces {
        private final OutputStream out;
        private final byte[] piece;
        private int size;

        Pieces(OutputStream out, int pieceBytes) {
            this.out = out;
            this.piece = new byte[pieceBytes];
        }

        void write(byte[] bytes) throws IOException {
            for (int at = 0; at < bytes.length; ) {
                if (size == piece.length) flush();
                int count = Math.min(bytes.length - at, piece.length - size);
                System.arraycopy(bytes, at, piece, size, count);
                at += count;
                size += count;
            }
        }

        private void flush() throws IOException {
            out.write(piece, 0, size);
            size = 0;
        }

        void close() throws IOException {
            flush();
            out.close();
        }
    }
}
