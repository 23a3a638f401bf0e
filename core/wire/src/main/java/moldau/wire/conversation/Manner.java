package moldau.wire.conversation;

import moldau.base.Endpoint;
import moldau.wire.message.ApiVersionsResponse;

/// How a program behaves towards the nodes it asks. One is shared by all its links, on any loop.
public interface Manner {
    /// How long a connection may take to come up after so many failures in a row.
    long setupNanos(int failures);

    /// How long a node is left alone after so many failures in a row, at least 1.
    long pauseNanos(int failures);

    /// A connection that nothing was asked on for so long is made anew, as the node may be about to close it.
    default long idleNanos() {
        return Long.MAX_VALUE;
    }

    /// A larger answer is malformed.
    int answerBytesMax();

    /// Once a node has sent an answer of some size up to this one, the next such answer gets its whole buffer at once.
    default int trustedAnswerBytes() {
        return FrameReader.TRUSTED_BYTES_MAX;
    }

    /// How many requests may wait to be sent to one node.
    default int waitingMax() {
        return Integer.MAX_VALUE;
    }

    /// Whether answers are used after they were handed over. Byte buffers in them are borrowed otherwise.
    boolean keepsAnswers();

    /// An array of at least so many bytes, for an answer that is kept.
    default byte[] array(int bytes) {
        return new byte[bytes];
    }

    /// Whether the program replaces a closed connection to its group's coordinator within a second, even while its
    /// application is busy. The coordinator may then take a member that stays away for dead.
    default boolean reconnectsAtOnce() {
        return false;
    }

    /// The pass that a client inside a node presents to brokers; null for every other program.
    default String nodePass() {
        return null;
    }

    /// What a node says of itself and of the cluster when a connection begins.
    default void greeted(ApiVersionsResponse offer) {}

    /// A request of so many bytes is on its way.
    default void sent(int bytes) {}

    /// An answer of so many bytes has come.
    default void received(int bytes) {}

    /// A connection has ended on which the node had [#greeted] us.
    default void parted() {}

    /// An attempt to connect has been turned away by the node's machine. Those who asked are told next.
    default void foundNoListener() {}

    /// A node and we do not trust each other.
    default void refused(Endpoint node, String why) {}
}
