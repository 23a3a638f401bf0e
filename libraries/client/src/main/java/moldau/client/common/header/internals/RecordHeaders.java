package moldau.client.common.header.internals;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import moldau.client.common.header.Header;
import moldau.client.common.header.Headers;

/// The headers of one record. The list is allocated with the first header, because most records have none.
public class RecordHeaders implements Headers {
    private static final Header[] NONE = {};

    private List<Header> headers;
    /// Plain, as the list is: whoever hands a record to another thread publishes both.
    private boolean readOnly;

    public RecordHeaders() {
    }

    public RecordHeaders(Header[] headers) {
        if (headers != null && headers.length > 0) {
            this.headers = new ArrayList<>(List.of(headers));
        }
    }

    public RecordHeaders(Iterable<Header> headers) {
        if (headers == null) {
            return;
        }
        if (headers instanceof RecordHeaders others) {
            this.headers = others.headers == null ? null : new ArrayList<>(others.headers);
            return;
        }
        for (Header header : headers) {
            add(header);
        }
    }

    @Override
    public Headers add(Header header) throws IllegalStateException {
        Objects.requireNonNull(header, "A header that is null cannot be added");
        mustBeOpen();
        if (headers == null) {
            headers = new ArrayList<>(4);
        }
        headers.add(header);
        return this;
    }

    @Override
    public Headers add(String key, byte[] value) throws IllegalStateException {
        return add(new RecordHeader(key, value));
    }

    @Override
    public Headers remove(String key) throws IllegalStateException {
        mustBeOpen();
        mustHaveKey(key);
        if (headers != null) {
            headers.removeIf(header -> header.key().equals(key));
        }
        return this;
    }

    @Override
    public Header lastHeader(String key) {
        mustHaveKey(key);
        if (headers != null) {
            for (int index = headers.size() - 1; index >= 0; index--) {
                if (headers.get(index).key().equals(key)) {
                    return headers.get(index);
                }
            }
        }
        return null;
    }

    @Override
    public Iterable<Header> headers(String key) {
        mustHaveKey(key);
        List<Header> found = new ArrayList<>();
        if (headers != null) {
            for (Header header : headers) {
                if (header.key().equals(key)) {
                    found.add(header);
                }
            }
        }
        return () -> List.copyOf(found).iterator();
    }

    @Override
    public Iterator<Header> iterator() {
        return new Cursor();
    }

    /// Makes the headers read-only. The producer calls this when it sends their record.
    public void setReadOnly() {
        readOnly = true;
    }

    public boolean isReadOnly() {
        return readOnly;
    }

    @Override
    public Header[] toArray() {
        return headers == null || headers.isEmpty() ? NONE : headers.toArray(Header[]::new);
    }

    private void mustBeOpen() {
        if (readOnly) {
            throw new IllegalStateException("These headers are closed: their record has been sent."
                    + " Change a copy of them.");
        }
    }

    private static void mustHaveKey(String key) {
        if (key == null) {
            throw new IllegalArgumentException("A header's key cannot be null");
        }
    }

    private List<Header> list() {
        return headers == null ? List.of() : headers;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RecordHeaders others && list().equals(others.list());
    }

    @Override
    public int hashCode() {
        return list().hashCode();
    }

    @Override
    public String toString() {
        return "RecordHeaders(headers = " + list() + ", isReadOnly = " + readOnly + ")";
    }

    /// Goes through the headers and can take them out, as long as they are open.
    private final class Cursor implements Iterator<Header> {
        private int next;

        @Override
        public boolean hasNext() {
            return next < list().size();
        }

        @Override
        public Header next() {
            if (!hasNext()) {
                throw new NoSuchElementException("There is no further header");
            }
            return headers.get(next++);
        }

        @Override
        public void remove() {
            mustBeOpen();
            if (next == 0) {
                throw new IllegalStateException("next() comes before remove()");
            }
            headers.remove(--next);
        }
    }
}
