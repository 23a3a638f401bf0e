package moldau.wire.sasl;

import java.util.function.UnaryOperator;

/// The client side of a SASL mechanism, with its credentials.
public interface Mechanism {
    /// The name by which brokers know it, such as `AWS_MSK_IAM`.
    String name();

    /// Begins the authentication of one connection. This method must not block; the function that it returns may.
    ///
    /// @return a function from each message of the broker to the answer, which is null when authentication is
    ///     complete; its first argument is empty
    UnaryOperator<byte[]> begin(String host);

    /// Logins with the same lane take turns, so that a mechanism that waits for its credentials holds only one thread.
    /// Null lets them run in parallel.
    default Object lane() {
        return this;
    }

    /// Releases the resources that a plug-in holds for this mechanism. Does not block.
    default void release() {}
}
