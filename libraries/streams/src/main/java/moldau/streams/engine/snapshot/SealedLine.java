package moldau.streams.engine.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.function.Predicate;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/// A connection between two members of a group, each of which knows the other's [MemberKey].
///
/// ```
/// caller    i32 MAGIC, its key, i8 wants privacy, 16 bytes of chance
/// answerer  i8 knows the key; if so: i8 wants privacy, 16 bytes of chance
/// both      i32 length, a message under AES-GCM; ...
/// ```
///
/// The key of each direction comes by HKDF from what both keys agree on and all that was said before, so only the two
/// can make or read a message. The content of files is as private as the instances' connections to the brokers: it is
/// sealed likewise if either wants that, and else goes as it is, with its checksum in a message.
final class SealedLine {
    /// Of a piece of a file.
    static final int PIECE_BYTES = 1 << 17;

    private static final int MAGIC = 0x4D534E31;
    private static final int CHANCE_BYTES = 16;
    private static final int TAG_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int MESSAGE_BYTES_MAX = 4 << 20;
    private static final SecureRandom CHANCE = new SecureRandom();

    private final DataInputStream in;
    private final DataOutputStream out;
    private boolean isPrivate;
    private Direction sending;
    private Direction receiving;

    private SealedLine(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /// @param other the key of the instance that is to be at the other end
    static SealedLine call(Socket socket, MemberKey own, String other, boolean wantsPrivacy) throws IOException {
        SealedLine line = new SealedLine(socket);
        line.out.writeInt(MAGIC);
        line.out.writeUTF(own.text());
        byte[] said = line.greet(wantsPrivacy);
        if (!line.in.readBoolean()) throw new IOException("it does not know this instance as a member of the group");
        line.agree(own.secretWith(other), said, line.greeting(), true);
        return line;
    }

    /// @param isMember of keys
    static SealedLine answer(Socket socket, MemberKey own, Predicate<String> isMember, boolean wantsPrivacy)
            throws IOException {
        SealedLine line = new SealedLine(socket);
        if (line.in.readInt() != MAGIC) throw new IOException("it does not ask for a snapshot");
        String other = line.in.readUTF();
        byte[] heard = line.greeting();
        boolean isKnown = isMember.test(other);
        line.out.writeBoolean(isKnown);
        line.out.flush();
        if (!isKnown) throw new IOException("it is no member of the group");
        line.agree(own.secretWith(other), heard, line.greet(wantsPrivacy), false);
        return line;
    }

    private byte[] greet(boolean wantsPrivacy) throws IOException {
        byte[] greeting = new byte[1 + CHANCE_BYTES];
        CHANCE.nextBytes(greeting);
        greeting[0] = (byte) (wantsPrivacy ? 1 : 0);
        out.write(greeting);
        out.flush();
        return greeting;
    }

    private byte[] greeting() throws IOException {
        byte[] greeting = new byte[1 + CHANCE_BYTES];
        in.readFully(greeting);
        return greeting;
    }

    private void agree(byte[] secret, byte[] callers, byte[] answerers, boolean isCaller) throws IOException {
        isPrivate = callers[0] != 0 || answerers[0] != 0;
        try {
            HKDFParameterSpec.Builder both =
                    HKDFParameterSpec.ofExtract().addIKM(secret).addSalt(callers).addSalt(answerers);
            KDF derive = KDF.getInstance("HKDF-SHA256");
            Direction there = new Direction(derive.deriveKey("AES", both.thenExpand("call".getBytes(UTF_8), 16)));
            Direction back = new Direction(derive.deriveKey("AES", both.thenExpand("answer".getBytes(UTF_8), 16)));
            sending = isCaller ? there : back;
            receiving = isCaller ? back : there;
        } catch (GeneralSecurityException missing) {
            throw new IOException("this Java has no HKDF or no AES-GCM", missing);
        }
    }

    /// Counts its messages, so that none can be left out or come twice.
    private static final class Direction {
        private final SecretKey key;
        private final Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        private long count;

        Direction(SecretKey key) throws GeneralSecurityException {
            this.key = key;
        }

        byte[] next(int mode, byte[] bytes, int length) throws IOException {
            try {
                byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putLong(count++).array();
                cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
                return cipher.doFinal(bytes, 0, length);
            } catch (GeneralSecurityException strange) {
                throw new IOException("a message is damaged, or of somebody else", strange);
            }
        }
    }

    void send(byte[] message) throws IOException {
        seal(message, message.length);
        out.flush();
    }

    private void seal(byte[] bytes, int length) throws IOException {
        byte[] sealed = sending.next(Cipher.ENCRYPT_MODE, bytes, length);
        out.writeInt(sealed.length);
        out.write(sealed);
    }

    byte[] receive() throws IOException {
        int length = in.readInt();
        if (length < TAG_BYTES || length > MESSAGE_BYTES_MAX) {
            throw new IOException("a message says that it has " + length + " bytes");
        }
        byte[] sealed = in.readNBytes(length);
        if (sealed.length < length) throw new EOFException("the connection has ended in the middle of a message");
        return receiving.next(Cipher.DECRYPT_MODE, sealed, length);
    }

    void sendNumbers(long... numbers) throws IOException {
        ByteBuffer message = ByteBuffer.allocate(numbers.length * Long.BYTES);
        for (long each : numbers) message.putLong(each);
        send(message.array());
    }

    long[] receiveNumbers(int count) throws IOException {
        byte[] message = receive();
        if (message.length != count * Long.BYTES) throw new IOException("a message is not of " + count + " numbers");
        long[] numbers = new long[count];
        ByteBuffer.wrap(message).asLongBuffer().get(numbers);
        return numbers;
    }

    void sendPiece(byte[] bytes, int length) throws IOException {
        if (isPrivate) seal(bytes, length);
        else out.write(bytes, 0, length);
        out.flush();
    }

    /// @param into has [#PIECE_BYTES]
    /// @param left of the file
    /// @return how many bytes came; at least one
    int receivePiece(byte[] into, long left) throws IOException {
        int most = (int) Math.min(into.length, left);
        if (!isPrivate) {
            int count = in.read(into, 0, most);
            if (count < 0) throw new IOException("the connection has ended in the middle of a file");
            return count;
        }
        byte[] piece = receive();
        if (piece.length == 0 || piece.length > most) throw new IOException("a piece does not fit its file");
        System.arraycopy(piece, 0, into, 0, piece.length);
        return piece.length;
    }
}
