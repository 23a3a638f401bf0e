package moldau.proxy;

import java.io.BufferedOutputStream;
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

    private final Charge charge;
    private final List<byte[]> records = new ArrayList<>();
    private long bytes;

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
        else if (charge.available() - needed < charge.limit() / 2 || !charge.tryAdd(needed)) return false;
        records.add(json);
        bytes += json.length + 1;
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
        OutputStream out = new BufferedOutputStream(http.with("Content-Length", Long.toString(length)).stream(type),
                (int) Math.min(length, ProxyCall.READ_BYTES));
        out.write(head);
        for (int i = 0; i < records.size(); i++) {
            if (i > 0) out.write(',');
            out.write(records.get(i));
        }
        out.write(tail);
        out.close();
    }

    @Override
    public void close() {
        charge.close();
    }
}
