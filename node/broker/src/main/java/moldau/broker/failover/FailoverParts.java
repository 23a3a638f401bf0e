package moldau.broker.failover;

import moldau.replication.leader.LeaderLease;
import moldau.replication.leader.PinRequests;
import moldau.replication.leader.PlannedRequests;

/// What a broker's heartbeats and its event loops share for fast failover and for handovers.
public record FailoverParts(Failovers history, LeaderLease lease, PinRequests pins, PlannedRequests plans) {}
