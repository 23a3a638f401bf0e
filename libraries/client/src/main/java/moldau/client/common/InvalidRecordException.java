package moldau.client.common;

import moldau.client.common.errors.InvalidConfigurationException;

/// The broker refuses the record as it is: a compacted topic needs keys, for example.
public class InvalidRecordException extends InvalidConfigurationException {
    private static final long serialVersionUID = 1L;

    public InvalidRecordException(String message) {
        super(message);
    }

    public InvalidRecordException(String message, Throwable cause) {
        super(message, cause);
    }
}
