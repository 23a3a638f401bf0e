package moldau.client.producer;

import moldau.client.common.errors.TimeoutException;

/// `buffer.memory` stayed full for `max.block.ms`, because the program sends records faster than the brokers accept
/// them.
public class BufferExhaustedException extends TimeoutException {
    private static final long serialVersionUID = 1;

    public BufferExhaustedException(String message) {
        super(message);
    }
}
