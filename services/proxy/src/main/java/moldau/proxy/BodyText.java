package moldau.proxy;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Checks the encoding of text, and accepts the byte order marks with which Windows programs save it.
final class BodyText {
    private BodyText() {}

    /// @param charset what the sender has named
    static byte[] asUtf8(byte[] body, Charset charset) {
        if (charset.equals(StandardCharsets.UTF_8) || charset.equals(StandardCharsets.US_ASCII)) return asUtf8(body);
        try {
            return asUtf8(charset.newDecoder().decode(ByteBuffer.wrap(body)).toString()
                    .getBytes(StandardCharsets.UTF_8));
        } catch (CharacterCodingException e) {
            throw new ProxyError(ProxyError.BAD_REQUEST, "the body is not valid " + charset + "; send it as UTF-8");
        }
    }

    /// @return the text in UTF-8, without a byte order mark
    /// @throws ProxyError if the body is neither UTF-8 nor marked as UTF-16
    static byte[] asUtf8(byte[] body) {
        int mark = body.length < 2 ? 0 : (body[0] & 0xff) << 8 | body[1] & 0xff;
        if (mark == 0xfeff || mark == 0xfffe) {
            try {
                return StandardCharsets.UTF_16.newDecoder().decode(ByteBuffer.wrap(body)).toString()
                        .getBytes(StandardCharsets.UTF_8);
            } catch (CharacterCodingException e) {
                throw new ProxyError(ProxyError.BAD_REQUEST, "the body is not valid UTF-16; save it as UTF-8");
            }
        }
        int invalid = firstInvalid(body);
        if (invalid >= 0) {
            int line = 1;
            for (int i = 0; i < invalid; i++) if (body[i] == '\n') line++;
            throw new ProxyError(ProxyError.BAD_REQUEST, "line " + line + " is not valid UTF-8; save it as UTF-8");
        }
        return mark == 0xefbb && body[2] == (byte) 0xbf ? Arrays.copyOfRange(body, 3, body.length) : body;
    }

    static boolean isUtf8(byte[] bytes) {
        return firstInvalid(bytes) < 0;
    }

    private static int firstInvalid(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(Math.clamp(bytes.length, 2, 2048));
        while (true) {
            CoderResult result = decoder.decode(in, out.clear(), true);
            if (result.isError()) return in.position();
            if (result.isUnderflow()) return -1;
        }
    }
}
