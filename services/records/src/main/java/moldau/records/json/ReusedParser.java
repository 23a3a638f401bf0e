package moldau.records.json;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.ContentReference;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.UTF8StreamJsonParser;
import tools.jackson.core.sym.ByteQuadsCanonicalizer;
import tools.jackson.core.util.BufferRecycler;

/// Jackson's parser for UTF-8, which is pointed at one record after another. For a small record, a new parser with its
/// buffers and its table of names costs a good part of the parsing. It accepts what [PlainJson#readRecord] accepts.
public final class ReusedParser extends UTF8StreamJsonParser {
    private static final JsonFactory RULES = PlainJson.OF_RECORDS;
    private static final byte[] NO_INPUT = {};
    /// A parser is dropped when it has read this much, which bounds the names and the buffers that it keeps.
    private static final int LIFETIME_BYTES = 2 << 20;
    private static final int IDLE_MAX = 8;
    /// The parsers that nobody uses now. A `ThreadLocal` would keep one for each of a node's virtual threads.
    private static final AtomicReferenceArray<ReusedParser> IDLE = new AtomicReferenceArray<>(IDLE_MAX);

    private long bytesRead;

    private ReusedParser() {
        super(ObjectReadContext.empty(), context(), RULES.getStreamReadFeatures(), RULES.getFormatReadFeatures(), null,
                ByteQuadsCanonicalizer.createRoot().makeChild(RULES.getFactoryFeatures()), NO_INPUT, 0, 0, 0, false);
    }

    private static IOContext context() {
        return new IOContext(RULES.streamReadConstraints(), RULES.streamWriteConstraints(),
                ErrorReportConfiguration.defaults(), new BufferRecycler(), ContentReference.unknown(), false,
                JsonEncoding.UTF8);
    }

    /// Returns a parser that stands before these bytes, and belongs to the caller until [#finish]. A caller that stops
    /// earlier just drops it.
    ///
    /// @param json backed by an array
    public static ReusedParser of(ByteBuffer json) {
        ReusedParser parser = IDLE.getAndSet(slot(), null);
        if (parser == null) parser = new ReusedParser();
        parser.pointAt(json.array(), json.arrayOffset() + json.position(), json.remaining());
        return parser;
    }

    private static int slot() {
        return (int) (Thread.currentThread().threadId() % IDLE_MAX);
    }

    private void pointAt(byte[] bytes, int from, int length) {
        _inputBuffer = bytes;
        _inputPtr = from;
        _inputEnd = from + length;
        _currInputProcessed = -from;
        _currInputRow = 1;
        _currInputRowStart = from;
        _tokenCount = 0;
        bytesRead += length;
    }

    /// Gives the parser back after one whole value.
    ///
    /// @return false if another value follows
    /// @throws tools.jackson.core.JacksonException if something else follows
    public boolean finish() {
        if (_tokenIncomplete) finishToken();
        // Asking for a token at the end of the input would close the parser.
        for (int at = _inputPtr; at < _inputEnd; at++) {
            byte each = _inputBuffer[at];
            if (each != ' ' && each != '\n' && each != '\r' && each != '\t') return nextToken() == null;
        }
        _inputBuffer = NO_INPUT;
        if (bytesRead < LIFETIME_BYTES && !isClosed()) IDLE.setRelease(slot(), this);
        return true;
    }

    /// Jackson widens each byte of a string to a character, which Java then narrows again.
    @Override
    protected String _finishAndReturnString() {
        byte[] bytes = _inputBuffer;
        int end = _inputPtr;
        while (end < _inputEnd && bytes[end] >= ' ' && bytes[end] != '"' && bytes[end] != '\\') end++;
        if (end == _inputEnd || bytes[end] != '"') return super._finishAndReturnString();
        String text = _textBuffer.resetWithASCII(bytes, _inputPtr, end - _inputPtr);
        _inputPtr = end + 1;
        return text;
    }

    /// Whether the current token is a number with an exponent.
    public boolean hasExponent() {
        return _expLength > 0;
    }
}
