package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.client.common.utils.Bytes;

/// The sessions that a cache has, by the key they are of: what is asked for with each record is all sessions
/// of one key, of which there are few.
///
/// One thread writes, others may read.
final class SessionIndex implements Indexed<CachedEntries.Entry> {
    private static final Group NOBODYS = new Group(null);

    private final ConcurrentHashMap<Bytes, Group> groups = new ConcurrentHashMap<>();
    private Thread writer = Thread.currentThread();
    /// The one that the writer found last: a record looks at its key, and then changes it.
    private Group last = NOBODYS;

    /// The sessions of one key.
    static final class Group {
        private static final CachedEntries.Entry[] NONE = {};

        private final Bytes key;
        /// In order. Never changed in place, as other threads may read it.
        private volatile CachedEntries.Entry[] entries = NONE;
        /// All sessions of the store below that end then or later are here, too.
        private long wholeFrom = Long.MAX_VALUE;

        private Group(Bytes key) {
            this.key = key;
        }

        private boolean isOf(byte[] session) {
            if (key == null) return false;
            int length = session.length - SessionKey.SUFFIX_BYTES;
            return Arrays.equals(key.get(), 0, key.get().length, session, 0, length);
        }

        boolean isWhole(long from) {
            return wholeFrom <= from;
        }

        void isWholeNow(long from) {
            wholeFrom = from;
        }

        CachedEntries.Entry[] entries() {
            return entries;
        }

        CachedEntries.Entry get(Bytes session) {
            for (CachedEntries.Entry each : entries) if (each.key.equals(session)) return each;
            return null;
        }
    }

    /// Whether the thread that asks is the one that writes.
    boolean isWriter() {
        return Thread.currentThread() == writer;
    }

    /// A program may hand a store from thread to thread, as tests do.
    private void write() {
        if (isWriter()) return;
        writer = Thread.currentThread();
        last = NOBODYS;
    }

    /// The sessions of a key; a new group if there are none.
    Group of(Bytes key) {
        boolean isWriter = isWriter();
        if (isWriter && key.equals(last.key)) return last;
        Group found = groups.get(key);
        if (found == null) found = new Group(key);
        if (isWriter) last = found;
        return found;
    }

    private Group ofSession(Bytes session) {
        byte[] bytes = session.get();
        return isWriter() && last.isOf(bytes) ? last
                : of(Bytes.wrap(Arrays.copyOf(bytes, bytes.length - SessionKey.SUFFIX_BYTES)));
    }

    @Override
    public CachedEntries.Entry get(Bytes session) {
        return ofSession(session).get(session);
    }

    @Override
    public CachedEntries.Entry put(Bytes session, CachedEntries.Entry entry) {
        write();
        Group group = ofSession(session);
        CachedEntries.Entry[] before = group.entries;
        int at = 0;
        while (at < before.length && before[at].key.compareTo(session) < 0) at++;
        if (at < before.length && before[at].key.equals(session)) {
            CachedEntries.Entry[] after = before.clone();
            after[at] = entry;
            group.entries = after;
            return before[at];
        }
        CachedEntries.Entry[] after = Arrays.copyOf(before, before.length + 1);
        System.arraycopy(before, at, after, at + 1, before.length - at);
        after[at] = entry;
        group.entries = after;
        if (before.length == 0) groups.put(group.key, group);
        return null;
    }

    @Override
    public CachedEntries.Entry remove(Bytes session) {
        write();
        Group group = ofSession(session);
        CachedEntries.Entry[] before = group.entries;
        for (int at = 0; at < before.length; at++) {
            if (!before[at].key.equals(session)) continue;
            CachedEntries.Entry[] after = Arrays.copyOf(before, before.length - 1);
            System.arraycopy(before, at + 1, after, at, after.length - at);
            group.entries = after;
            if (after.length == 0) groups.remove(group.key, group);
            // What goes for want of room is known only below from now on.
            if (before[at].value != null && before[at].below != CachedEntries.Below.ABSENT) {
                group.wholeFrom = Long.MAX_VALUE;
            }
            return before[at];
        }
        return null;
    }

    /// In no order between keys.
    @Override
    public Iterator<Map.Entry<Bytes, CachedEntries.Entry>> range(
            Bytes from, Bytes to, boolean toIncluded, boolean backwards) {
        assert from == null && to == null : "sessions are looked for by key, or through all";
        List<Map.Entry<Bytes, CachedEntries.Entry>> all = new ArrayList<>();
        for (Group group : groups.values()) {
            for (CachedEntries.Entry each : group.entries) all.add(Map.entry(each.key, each));
        }
        return all.iterator();
    }
}
