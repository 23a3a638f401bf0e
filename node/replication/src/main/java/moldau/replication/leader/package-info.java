/// What a leader may do while it could be replaced: which writes it accepts, which it acknowledges before a follower
/// has them, and how it gives a partition up.
///
/// Read [LeaderAuthority], then [LeaderTimes]. The transcripts in this package's tests are its specification.
package moldau.replication.leader;
