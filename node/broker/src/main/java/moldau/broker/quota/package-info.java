/// What clients may use of a node, and what they have used: bytes, the time of loops, partitions made and deleted, new
/// connections. Read [ClientQuotas] first.
package moldau.broker.quota;
