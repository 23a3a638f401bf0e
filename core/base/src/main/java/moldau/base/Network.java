package moldau.base;

import java.nio.ByteBuffer;
import java.util.List;
import javax.net.ssl.SSLSession;

/// Ordered byte streams, like TCP. Framing, TLS and SASL are ours and sit above, so they are tested.
public interface Network {
    /// A connection that we have made sends a TCP keepalive whenever it has been idle for this long. Firewalls forget
    /// an idle connection long before the kernel's two hours, and then drop its packets without telling either end.
    int KEEPALIVE_SECONDS = 15;

    /// Listens at `at`; each new connection is given, on the loop it will live on, to `accept`.
    /// Connections are spread over `loops`. Callable from any thread.
    ///
    /// @throws moldau.base.fault.NetworkFault if the address cannot be bound
    Listener listen(Endpoint at, Loop[] loops, Accept accept);

    /// As above with kernel buffers of a given size, where there are any.
    default Listener listen(Endpoint at, Loop[] loops, SocketBuffers buffers, Accept accept) {
        return listen(at, loops, accept);
    }

    /// What the kernel holds for a listener: of each accepted connection, in bytes (-1 leaves it to the
    /// system), and how many connections that nobody has accepted yet.
    record SocketBuffers(int sendBytes, int receiveBytes, int backlog) {
        /// Kafka's 50 are too few where many clients come again at once.
        public static final int BACKLOG = 1024;

        public static final SocketBuffers SYSTEM = new SocketBuffers(-1, -1, BACKLOG);
    }

    /// The same network with another receive buffer for the connections we make, where there is any.
    default Network receiving(int bytes) {
        return this;
    }

    /// The same network with another send buffer for the connections we make, where there is any.
    default Network sending(int bytes) {
        return this;
    }

    /// The addresses of a host as [Connection#peer] shows them; none if it is unknown. Blocks.
    default List<String> addresses(String host) {
        return List.of(host);
    }

    /// Whether a host is known to have an address of this machine. Blocks.
    default boolean isLocal(String host) {
        return false;
    }

    /// The name by which other machines are told of this one, if the settings have none. It is never empty and no
    /// wildcard. Blocks.
    default String machineName() {
        return "localhost";
    }

    /// Connects; all events, `onOpen` or `onClosed` first, come on `loop`. Callable from any thread.
    ///
    /// @return the connection to be: until `onOpen` only `close` may be called, on `loop`
    Connection connect(Endpoint to, Loop loop, Connection.Events events);

    interface Listener {
        /// The real port where 0 was asked for.
        Endpoint endpoint();

        /// Stops listening; connections live on. Callable from any thread.
        void close();
    }

    /// Who decides on newcomers. All but `accepted` and `lost` is asked on the thread that accepts connections. A
    /// listener with several loops uses none of them for that, and all such listeners of a node share one thread.
    interface Accept {
        /// How long nobody is accepted, while newcomers wait in the kernel; 0 if somebody may come.
        default long pauseNanos() {
            return 0;
        }

        /// Whether a new connection may stay; else it is closed without a word.
        default boolean admits(Endpoint peer) {
            return true;
        }

        /// How long one that was just not admitted is left open and unserved, so that its client comes again later.
        default long lingerNanos(Endpoint peer) {
            return 0;
        }

        /// A connection that was admitted ended before it was given to anybody. On any thread.
        default void lost(Endpoint peer) {}

        /// @return who hears of the new connection; `onOpen` follows at once. Null refuses it: it is
        ///         closed without a word
        Connection.Events accepted(Endpoint peer);
    }

    /// One connection. All methods are called on its loop.
    interface Connection {
        Loop loop();

        Endpoint peer();

        Endpoint local();

        /// Queues bytes, which the caller must leave alone until `onSent` has passed them. The bytes
        /// of one turn leave in as few system calls as possible.
        void send(ByteBuffer bytes);

        /// As [#send(ByteBuffer)] for a pooled buffer, from its position to its limit. Released when
        /// it has left or the connection closed.
        void send(Buffers.Lease lease);

        /// Queues a range of a file, sent from the page cache. Released when it has left or the
        /// connection closed.
        void send(Disk.Slice slice);

        /// Bytes queued by `send` and not yet taken by the kernel.
        long unsentBytes();

        /// The subject of the certificate the peer has proved to be its own; empty without one.
        default String certifiedName() {
            return "";
        }

        /// What TLS has agreed on; null without TLS.
        default SSLSession tlsSession() {
            return null;
        }

        /// Why it was closed, where there is more to say than a [Reason]; empty else.
        default String trouble() {
            return "";
        }

        /// What the connection itself has charged to the node's share for responses, such as sealed TLS records.
        default long chargedBytes() {
            return 0;
        }

        /// The peer is another node of the cluster, whose bytes are not held back when memory is short.
        default void servesNode() {}

        /// No response will follow what was read, so the kernel should not hold its acknowledgement back for one. A
        /// peer that uses Nagle's algorithm sends no more small pieces until it has it.
        default void acknowledge() {}

        void pauseReading(boolean paused);

        /// Whether [#moveTo] may be called now: the connection is open, and nothing of it is under way on its loop.
        default boolean canMove() {
            return false;
        }

        /// Hands the connection to another loop of the same node. The caller must not touch the connection afterwards,
        /// nor anything that its events use.
        ///
        /// @param arrived runs on `target`, before any further event. Reading is paused then.
        default void moveTo(Loop target, Task arrived) {
            throw new IllegalStateException("the connection cannot move");
        }

        /// Closes at once; `onClosed` follows before the turn ends, never from within this call.
        /// Unsent bytes are dropped. Closing twice does nothing.
        void close();

        /// Closes once everything queued has left. Nothing is read any more.
        void closeAfterSending();

        /// Tells the peer that nothing more will come, and goes on reading. Unlike after [#close], nothing is lost that
        /// the peer sends before it notices. No bytes may be unsent, and none may be sent afterwards.
        default void endOutput() {
            close();
        }

        interface Events {
            void onOpen(Connection it);

            /// Comes before [#onOpen] if the other end accepts this connection's authentication only for so long.
            ///
            /// @param reauthenticate authenticates the open connection again, and [#onOpen] then comes again. No
            ///     response may be outstanding when it runs, and nothing may be sent meanwhile.
            default void onSessionLimit(long lifetimeMs, Runnable reauthenticate) {}

            /// Where the next bytes should be read to, or null for the loop's shared buffer. A frame
            /// that does not fit the shared buffer gives its own here, so that nothing is copied. A
            /// buffer given has room; it is asked for again before each read.
            default ByteBuffer readInto(Connection it) {
                return null;
            }

            /// New bytes: in `borrowed` from position to limit, valid during this call only; or, if
            /// `readInto` gave a buffer, that buffer with its position moved behind them.
            void onBytes(Connection it, ByteBuffer borrowed);

            /// Whether to read again in the same turn, after a read has filled the buffer that [#readInto] gave.
            default boolean expectsMoreBytes() {
                return false;
            }

            /// Whether the bytes so far end within a message. If the socket has no more, they are
            /// [acknowledged][Connection#acknowledge].
            default boolean awaitsRestOfMessage() {
                return false;
            }

            /// All that was queued has been taken by the kernel.
            default void onSent(Connection it) {}

            void onClosed(Connection it, Reason reason);

            /// A bug has struck while the socket was read or written, and the connection is closed.
            ///
            /// @return whether that is all that it costs; if not, the bug has escaped its event loop
            default boolean containsBug(Throwable bug) {
                return false;
            }
        }

        enum Reason {
            /// The other side ended the stream.
            ENDED,
            RESET,
            /// A host has answered that nobody listens at the port. [Connection#peer] has its address.
            REFUSED,
            /// The attempt has failed on this side, as with an unknown name or without a route: see
            /// [Connection#trouble]. The other side may be running.
            NOT_LOCATED,
            TIMED_OUT,
            /// The two ends could not agree on whom they speak to, or how: see [Connection#trouble].
            UNSAFE,
            /// They do not let us in: see [Connection#trouble].
            DENIED,
            /// We closed it.
            OURS
        }
    }
}
