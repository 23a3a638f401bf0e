package moldau.analytics.count;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;

/// The page views of one visitor on one day, as the store keeps them.
///
/// A store holds years of trails, so the format is compact. A header has the format's version, the number of page views
/// and their first and last time. Each page view has its time, a bit for each text that differs from the page view
/// before it, and only those texts. A query reads the header, and decodes only the trails that it needs.
final class Trail {
    static final Serde<Trail> SERDE = Serdes.serdeFrom(
            (_, trail) -> trail == null ? null : trail.bytes,
            (_, bytes) -> bytes == null ? null : new Trail(bytes));
    /// Every change writes the whole value to the changelog. A longer trail is therefore stored in several parts.
    static final int VIEWS_MAX = 32;
    /// Separates the site, the day, the visitor and the part in a key. The keys of a site sort by day.
    static final char SEPARATOR = '\n';

    private static final byte VERSION = 1;
    private static final int COUNT_AT = 1;
    private static final int FIRST_AT = 2;
    private static final int LAST_AT = 10;
    private static final int HEADER_BYTES = 18;
    private static final int TEXTS = 9;
    private static final int HAS_CENTS = 1 << TEXTS;
    private static final int IS_FROM_LOG = HAS_CENTS << 1;
    private static final int ORIGIN_TEXTS = 0b000011100;
    private static final int PROFILE_TEXTS = 0b111100000;
    private static final RecentTexts RECENT = new RecentTexts();

    private final byte[] bytes;

    private Trail(byte[] bytes) {
        if (bytes[0] != VERSION) throw new IllegalStateException("a newer release has written the store of trails");
        this.bytes = bytes;
    }

    static String keyPrefix(String site, LocalDate day) {
        return site.replace(SEPARATOR, ' ') + SEPARATOR + day + SEPARATOR;
    }

    static String key(String site, LocalDate day, String visitor) {
        return keyPrefix(site, day) + visitor.replace(SEPARATOR, ' ') + SEPARATOR;
    }

    static Trail of(List<PageView> views) {
        assert !views.isEmpty() && views.size() <= VIEWS_MAX : views.size();
        long firstMs = Long.MAX_VALUE;
        long lastMs = 0;
        int bytesMax = HEADER_BYTES;
        for (PageView view : views) {
            firstMs = Math.min(firstMs, view.atMs());
            lastMs = Math.max(lastMs, view.atMs());
            bytesMax += Integer.BYTES + Short.BYTES + Long.BYTES;
            for (String text : texts(view)) bytesMax += Short.BYTES + 3 * text.length();
        }
        ByteBuffer out = ByteBuffer.allocate(bytesMax);
        out.put(VERSION).put((byte) views.size()).putLong(firstMs).putLong(lastMs);
        String[] before = emptyTexts();
        for (PageView view : views) {
            String[] texts = texts(view);
            int changed = (view.cents() == 0 ? 0 : HAS_CENTS) | (view.isFromLog() ? IS_FROM_LOG : 0);
            for (int i = 0; i < TEXTS; i++) if (!texts[i].equals(before[i])) changed |= 1 << i;
            out.putInt(Math.toIntExact(view.atMs() - firstMs)).putShort((short) changed);
            for (int i = 0; i < TEXTS; i++) {
                if ((changed & 1 << i) == 0) continue;
                byte[] text = texts[i].getBytes(UTF_8);
                out.putShort((short) text.length).put(text);
            }
            if (view.cents() != 0) out.putLong(view.cents());
            before = texts;
        }
        return new Trail(Arrays.copyOf(out.array(), out.position()));
    }

    private static String[] texts(PageView view) {
        PageView.Origin origin = view.origin();
        PageView.Profile profile = view.profile();
        return new String[] {view.page(), view.step(), origin.source(), origin.medium(), origin.campaign(),
            profile.country(), profile.device(), profile.browser(), profile.system()};
    }

    private static String[] emptyTexts() {
        var texts = new String[TEXTS];
        Arrays.fill(texts, "");
        return texts;
    }

    boolean isFull() {
        return bytes[COUNT_AT] == VIEWS_MAX;
    }

    long firstMs() {
        return ByteBuffer.wrap(bytes).getLong(FIRST_AT);
    }

    long lastMs() {
        return ByteBuffer.wrap(bytes).getLong(LAST_AT);
    }

    int size() {
        return bytes[COUNT_AT];
    }

    /// How many of the page views are lines of an access log. No text is decoded for this.
    int countFromLog() {
        int count = 0;
        for (ByteBuffer in = ByteBuffer.wrap(bytes).position(HEADER_BYTES); in.hasRemaining(); ) {
            int changed = in.position(in.position() + Integer.BYTES).getShort();
            for (int texts = Integer.bitCount(changed & HAS_CENTS - 1); texts > 0; texts--) {
                int length = in.getShort();
                in.position(in.position() + length);
            }
            if ((changed & HAS_CENTS) != 0) in.getLong();
            if ((changed & IS_FROM_LOG) != 0) count++;
        }
        return count;
    }

    /// The page views in the order of their arrival, in a list that the caller may change.
    List<PageView> views(String site) {
        var views = new ArrayList<PageView>(bytes[COUNT_AT] + 1);
        long firstMs = firstMs();
        ByteBuffer in = ByteBuffer.wrap(bytes).position(HEADER_BYTES);
        String[] texts = emptyTexts();
        PageView.Origin origin = PageView.Origin.DIRECT;
        PageView.Profile profile = null;
        while (in.hasRemaining()) {
            long atMs = firstMs + in.getInt();
            int changed = in.getShort();
            for (int i = 0; i < TEXTS; i++) {
                if ((changed & 1 << i) == 0) continue;
                int length = in.getShort();
                texts[i] = length == 0 ? "" : RECENT.decode(bytes, in.position(), length);
                in.position(in.position() + length);
            }
            long cents = (changed & HAS_CENTS) == 0 ? 0 : in.getLong();
            if ((changed & ORIGIN_TEXTS) != 0) origin = new PageView.Origin(texts[2], texts[3], texts[4]);
            if ((changed & PROFILE_TEXTS) != 0 || profile == null) {
                profile = new PageView.Profile(texts[5], texts[6], texts[7], texts[8]);
            }
            views.add(new PageView(site, atMs, texts[0], texts[1], cents, origin, profile, false,
                    (changed & IS_FROM_LOG) != 0));
        }
        assert views.size() == bytes[COUNT_AT] : "the header counts the page views";
        return views;
    }
}
