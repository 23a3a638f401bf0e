package moldau.broker.connection;

import moldau.base.metrics.Readings;

/// The connections of one loop as they were at a moment. Told by whoever asks, on any thread.
public interface ConnectionFigures {
    void tell(Readings to);
}
