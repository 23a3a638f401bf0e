package moldau.proxy;

import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/// Cuts an endless body into its JSON objects as the bytes arrive. It only counts braces: [JsonSlice] validates each
/// object afterwards.
final class ObjectFrames {
    private ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
    private int depth;
    private boolean isInString;
    private boolean isEscaped;

    /// Passes on each object that these bytes complete.
    ///
    /// @throws ProxyError if something else stands between objects, or an object is too large
    void add(byte[] bytes, int count, Consumer<byte[]> taker) {
        int from = 0;
        for (int i = 0; i < count; i++) {
            byte each = bytes[i];
            if (depth == 0 && each != '{') {
                if (!Character.isWhitespace(each)) {
                    throw new ProxyError(ProxyError.BAD_REQUEST, "the body must be a sequence of JSON objects");
                }
                from = i + 1;
            } else if (isInString) {
                isInString = isEscaped || each != '"';
                isEscaped = !isEscaped && each == '\\';
            } else if (each == '"') {
                isInString = true;
            } else if (each == '{') {
                depth++;
            } else if (each == '}' && --depth == 0) {
                unfinished.write(bytes, from, i + 1 - from);
                taker.accept(unfinished.toByteArray());
                // A new buffer gives back the memory of a large object.
                unfinished = new ByteArrayOutputStream();
                from = i + 1;
            }
        }
        unfinished.write(bytes, from, count - from);
        if (unfinished.size() > BodyLimits.BODY_BYTES_MAX) throw ProxyCall.tooLarge();
    }

    int unfinishedBytes() {
        return unfinished.size();
    }
}
