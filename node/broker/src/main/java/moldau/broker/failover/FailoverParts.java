package moldau.broker.failover;

/// What a broker's heartbeats and its event loops share for fast failover.
public record FailoverParts(Failovers history, LeaderLease lease, PinRequests pins) {}
