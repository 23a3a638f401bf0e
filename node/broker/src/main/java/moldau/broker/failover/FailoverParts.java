package moldau.broker.failover;

import moldau.replication.leader.LeaderLease;
import moldau.replication.leader.PinRequests;

/// What a broker's heartbeats and its event loops share for fast failover.
public record FailoverParts(Failovers history, LeaderLease lease, PinRequests pins) {}
