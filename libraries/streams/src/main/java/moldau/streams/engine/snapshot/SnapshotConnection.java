package moldau.streams.engine.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;

/// A connection between two members of a group: TLS 1.3, with a [MemberCertificate] at both ends. It carries
/// messages, each behind its length as an `i32`, and between them the bytes of files.
///
/// Its owner ends it by closing the plain socket, which unlike closing the TLS socket never blocks.
final class SnapshotConnection {
    static final String PROTOCOL = "TLSv1.3";
    /// Files are read and written in pieces of this size.
    static final int PIECE_BYTES = 1 << 17;

    private static final int MESSAGE_BYTES_MAX = 4 << 20;

    private final DataInputStream in;
    private final DataOutputStream out;
    private final String peer;

    private SnapshotConnection(Socket socket, MemberCertificate own, Predicate<String> isTrusted, boolean isCaller)
            throws IOException {
        socket.setTcpNoDelay(true);
        try {
            SSLSocket tls = (SSLSocket) own.context(isTrusted).getSocketFactory()
                    .createSocket(socket, socket.getInetAddress().getHostAddress(), socket.getPort(), true);
            tls.setUseClientMode(isCaller);
            tls.setEnabledProtocols(new String[] {PROTOCOL});
            if (!isCaller) tls.setNeedClientAuth(true);
            tls.startHandshake();
            peer = MemberCertificate.fingerprint(tls.getSession().getPeerCertificates()[0]);
            in = new DataInputStream(tls.getInputStream());
            out = new DataOutputStream(new BufferedOutputStream(tls.getOutputStream()));
        } catch (GeneralSecurityException failure) {
            throw new IOException("TLS cannot be set up: " + failure.getMessage(), failure);
        }
    }

    /// @param other the expected certificate fingerprint of the peer
    static SnapshotConnection call(Socket socket, MemberCertificate own, String other) throws IOException {
        return new SnapshotConnection(socket, own, other::equals, true);
    }

    /// @param isMember tests whether the client's certificate fingerprint belongs to a group member
    static SnapshotConnection answer(Socket socket, MemberCertificate own, Predicate<String> isMember)
            throws IOException {
        return new SnapshotConnection(socket, own, isMember, false);
    }

    /// The fingerprint of the other end.
    String peer() {
        return peer;
    }

    void send(byte[] message) throws IOException {
        out.writeInt(message.length);
        sendPiece(message, message.length);
    }

    byte[] receive() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MESSAGE_BYTES_MAX) {
            throw new IOException("a message says that it has " + length + " bytes");
        }
        byte[] message = in.readNBytes(length);
        if (message.length < length) throw new EOFException("the connection has ended in the middle of a message");
        return message;
    }

    void sendText(String text) throws IOException {
        send(text.getBytes(UTF_8));
    }

    String receiveText() throws IOException {
        return new String(receive(), UTF_8);
    }

    void sendNumbers(long... numbers) throws IOException {
        for (long each : numbers) out.writeLong(each);
        out.flush();
    }

    long receiveNumber() throws IOException {
        return in.readLong();
    }

    void sendPiece(byte[] bytes, int length) throws IOException {
        out.write(bytes, 0, length);
        out.flush();
    }

    /// @param left the remaining bytes of the file
    /// @return how many bytes were read; at least one
    int receivePiece(byte[] into, long left) throws IOException {
        int count = in.read(into, 0, (int) Math.min(into.length, left));
        if (count < 0) throw new EOFException("the connection has ended in the middle of a file");
        return count;
    }
}
