package moldau.client.common;

import moldau.client.common.errors.InvalidConfigurationException;

/// The broker rejected a record as invalid, for example because a compacted topic requires keys.
public class InvalidRecordException extends InvalidConfigurationException {
    private static final long serialVersionUID = 1L;

    public InvalidRecordException(String message) {
        super(message);
    }

    public InvalidRecordException(String message, Throwable cause) {
        super(message, cause);
    }
}
