package moldau.broker.connection;

import moldau.base.metrics.Readings;

/// A snapshot of one event loop's connection metrics, which can be reported on any thread.
public interface ConnectionFigures {
    void tell(Readings to);
}
