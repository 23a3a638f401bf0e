package moldau.trials.soak;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// What a read-process-write application was told of its transactions, and what a committed reader saw meanwhile.
/// Each order must have exactly one invoice, and no invoice may come from an aborted transaction.
final class InvoiceHistory {
    private final Map<Integer, Fate> fates = new HashMap<>();
    private final Set<String> followed = new HashSet<>();
    private final List<String> followedTwice = new ArrayList<>();

    /// A transaction counts as aborted until its producer asks for the commit, and is unknown until the response.
    enum Fate { ABORTED, UNKNOWN, COMMITTED }

    static String invoice(int transaction, String order) {
        return transaction + " " + order;
    }

    synchronized void note(int transaction, Fate fate) {
        fates.put(transaction, fate);
    }

    synchronized void followed(String invoice) {
        if (!followed.add(invoice)) followedTwice.add("read twice: invoice " + invoice);
    }

    synchronized int followedCount() {
        return followed.size();
    }

    synchronized long count(Fate fate) {
        return fates.values().stream().filter(fate::equals).count();
    }

    /// @param invoices all that a consumer with `read_committed` gets in the end
    synchronized List<String> judge(List<String> orders, List<String> invoices) {
        var misses = new ArrayList<>(followedTwice);
        var billed = new HashSet<String>();
        var present = new HashSet<Integer>();
        for (String invoice : invoices) {
            String[] parts = invoice.split(" ");
            int transaction = Integer.parseInt(parts[0]);
            present.add(transaction);
            if (fates.getOrDefault(transaction, Fate.ABORTED) == Fate.ABORTED) {
                misses.add("aborted, and read: invoice " + invoice);
            }
            if (!billed.add(parts[1])) misses.add("processed twice: order " + parts[1]);
        }
        for (String order : orders) if (!billed.contains(order)) misses.add("no invoice: order " + order);
        fates.forEach((transaction, fate) -> {
            if (fate == Fate.COMMITTED && !present.contains(transaction)) {
                misses.add("lost: transaction " + transaction);
            }
        });
        var gone = new TreeSet<>(followed);
        invoices.forEach(gone::remove);
        for (String invoice : gone) misses.add("read, but not committed in the end: invoice " + invoice);
        return misses;
    }
}
