package moldau.trials.torture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// What one reader of committed records has seen of the accounts. A transfer is one transaction: a record for
/// each account it concerns, whose amounts add up to nothing.
final class Books {
    private final TreeMap<Integer, Long> balances = new TreeMap<>();
    private final Map<String, Transfer> transfers = new HashMap<>();
    private final List<String> oddities = new ArrayList<>();

    private static final class Transfer {
        final int accounts;
        final Set<Integer> seen = new HashSet<>();

        Transfer(int accounts) {
            this.accounts = accounts;
        }

        boolean isWhole() {
            return seen.size() == accounts;
        }
    }

    /// One record of a transfer.
    ///
    /// @param accounts how many the transfer concerns
    record Entry(String transfer, int accounts, int account, long amount) {
        String value() {
            return transfer + " " + accounts + " " + amount;
        }

        static Entry of(String key, String value) {
            String[] parts = value.split(" ");
            return new Entry(parts[0], Integer.parseInt(parts[1]), Integer.parseInt(key), Long.parseLong(parts[2]));
        }
    }

    void read(Entry entry) {
        Transfer transfer = transfers.computeIfAbsent(entry.transfer(), _ -> new Transfer(entry.accounts()));
        if (!transfer.seen.add(entry.account())) oddities.add("twice: " + entry);
        balances.merge(entry.account(), entry.amount(), Long::sum);
    }

    /// Over all accounts; not nothing only while some transfer was read in part.
    long sum() {
        return balances.values().stream().mapToLong(Long::longValue).sum();
    }

    /// All that may not be, once everything committed was read.
    ///
    /// @param fates of the transfers that were tried
    List<String> judge(Map<String, Fate> fates) {
        var found = new ArrayList<>(oddities);
        if (sum() != 0) found.add("the sum is off by " + sum());
        transfers.forEach((name, transfer) -> {
            if (!transfer.isWhole()) found.add("torn: of " + name + " only " + transfer.seen + " are there");
            if (fates.getOrDefault(name, Fate.ABORTED) == Fate.ABORTED) found.add("aborted, and read: " + name);
        });
        fates.forEach((name, fate) -> {
            if (fate == Fate.COMMITTED && !transfers.containsKey(name)) found.add("lost: " + name);
        });
        return found;
    }

    /// What a producer was told of its transaction.
    enum Fate { COMMITTED, ABORTED, UNKNOWN }
}
