package moldau.streams.engine.store;

import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;

/// A paged FIFO allocator: bytes are allocated at the tail and freed at the head. A position combines a page number and
/// an offset in that page, and stays valid until its bytes are freed.
final class PackedPages {
    static final int NOWHERE = 0;
    private static final int PAGE_BITS = 15;
    private static final int PAGE_BYTES = 1 << PAGE_BITS;
    private static final int PAGE_BYTES_MIN = 256;
    /// The number of pages that a position can address.
    private static final int PAGES_MAX = 1 << Integer.SIZE - PAGE_BITS;
    private static final int SPARES_MAX = 256;
    /// A process-wide pool of free pages. Each young garbage collection would copy a new page until it is promoted.
    private static final ArrayBlockingQueue<byte[]> SPARES = new ArrayBlockingQueue<>(SPARES_MAX);

    /// The pages by page number, which starts at 1.
    private Page[] pages = new Page[4];
    private int numbersUsed;
    /// The list of freed pages, whose numbers are reused.
    private Page free;
    private int count;
    private Page first;
    private Page last;
    private int firstAt;
    private long bytes;

    private static final class Page {
        final int number;
        byte[] content;
        int end;
        Page next;

        Page(int number) {
            this.number = number;
        }
    }

    /// Returns the bytes in use. A new page is normally at most an eighth of that, so little memory is unused.
    long bytes() {
        return bytes;
    }

    /// Whether half of all positions are in use, which takes a gigabyte or more.
    boolean isCrowded() {
        return count > PAGES_MAX / 2;
    }

    byte[] page(int position) {
        return pages[position >>> PAGE_BITS].content;
    }

    static int place(int position) {
        return position & PAGE_BYTES - 1;
    }

    private static int position(Page page, int place) {
        return page.number << PAGE_BITS | place;
    }

    int first() {
        return first == null ? NOWHERE : position(first, firstAt);
    }

    /// Returns the position that follows an allocation of this length, or [#NOWHERE].
    int after(int position, int length) {
        Page page = pages[position >>> PAGE_BITS];
        if (place(position) + length < page.end) return position + length;
        return page.next == null ? NOWHERE : position(page.next, 0);
    }

    int take(int length) {
        if (last == null || length > last.content.length - last.end) addPage(length);
        int position = position(last, last.end);
        last.end += length;
        bytes += length;
        return position;
    }

    /// Resizes the last allocation in place.
    ///
    /// @return false if its page does not allow that
    boolean retake(int position, int length) {
        int end = place(position) + length;
        if (end > last.content.length || last.content.length > PAGE_BYTES) return false;
        bytes += end - last.end;
        last.end = end;
        return true;
    }

    private void addPage(int length) {
        int usual = Integer.highestOneBit(Math.clamp(bytes / 8, PAGE_BYTES_MIN, PAGE_BYTES));
        Page page = free != null ? free : newPage();
        free = page.next;
        page.next = null;
        page.end = 0;
        int size = length > usual / 2 ? length : usual;
        byte[] spare = size == PAGE_BYTES ? SPARES.poll() : null;
        page.content = spare != null ? spare : new byte[size];
        count++;
        if (last == null) {
            first = page;
        } else {
            if (last.end < last.content.length / 8 * 7) last.content = Arrays.copyOf(last.content, last.end);
            last.next = page;
        }
        last = page;
    }

    private Page newPage() {
        if (++numbersUsed == PAGES_MAX) {
            throw new IllegalStateException("One store has " + bytes + " bytes of changes in memory, and no room for"
                    + " more. Lower statestore.cache.max.bytes and statestore.uncommitted.max.bytes.");
        }
        if (numbersUsed == pages.length) pages = Arrays.copyOf(pages, pages.length * 2);
        pages[numbersUsed] = new Page(numbersUsed);
        return pages[numbersUsed];
    }

    /// Frees the oldest allocation.
    void giveBack(int length) {
        firstAt += length;
        bytes -= length;
        assert firstAt <= first.end : "more is given back than was taken";
        if (firstAt == first.end) dropPage();
    }

    private void dropPage() {
        Page gone = first;
        first = gone.next;
        firstAt = 0;
        if (first == null) last = null;
        if (gone.content.length == PAGE_BYTES) SPARES.offer(gone.content);
        gone.content = null;
        gone.next = free;
        free = gone;
        count--;
    }

    void clear() {
        while (first != null) dropPage();
        bytes = 0;
    }
}
