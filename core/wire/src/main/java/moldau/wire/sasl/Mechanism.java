package moldau.wire.sasl;

import java.util.function.UnaryOperator;

/// A SASL mechanism that a plug-in provides.
public interface Mechanism {
    /// The name by which brokers know it, such as `AWS_MSK_IAM`.
    String name();

    /// Begins the authentication of one connection. This method must not block; the function that it returns may.
    ///
    /// @return a function from each message of the broker to the answer, which is null when authentication is
    ///     complete; its first argument is empty
    UnaryOperator<byte[]> begin(String host);
}
