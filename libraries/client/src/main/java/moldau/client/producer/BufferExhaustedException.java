package moldau.client.producer;

import moldau.client.common.errors.TimeoutException;

/// `buffer.memory` stayed full for `max.block.ms`: records are handed in faster than brokers take them.
public class BufferExhaustedException extends TimeoutException {
    private static final long serialVersionUID = 1;

    public BufferExhaustedException(String message) {
        super(message);
    }
}
