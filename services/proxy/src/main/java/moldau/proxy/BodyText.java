package moldau.proxy;

import java.io.CharConversionException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import moldau.base.Utf8Text;

/// Turns the text of a request into UTF-8.
final class BodyText {
    private BodyText() {}

    /// @param charset what the sender has named, or UTF-8
    /// @return the text without a byte-order mark
    static byte[] asUtf8(byte[] body, Charset charset) {
        try {
            if (charset.equals(StandardCharsets.UTF_8) || charset.equals(StandardCharsets.US_ASCII)) {
                Utf8Text.check(body);
                return Utf8Text.withoutMark(body);
            }
            String text = charset.newDecoder().decode(ByteBuffer.wrap(body)).toString();
            return Utf8Text.withoutMark(text).getBytes(StandardCharsets.UTF_8);
        } catch (CharConversionException e) {
            throw new ProxyError(ProxyError.BAD_REQUEST, e.getMessage() + ", or name its charset in Content-Type");
        } catch (CharacterCodingException e) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "the body is not valid " + charset + "; send it as UTF-8");
        }
    }
}
