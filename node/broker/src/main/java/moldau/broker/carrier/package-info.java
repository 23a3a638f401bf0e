/// Lets the event loops of a large node share their connections to the brokers that they fetch from.
///
/// A fetcher uses a [PeerLine] as if it were a connection of its own. On a node with few loops, it is one. Otherwise
/// the line's requests go to the [Carrier] of its group of loops, whose [FetchPool] merges their fetches. That costs
/// two messages between loops for each response with news. Only the records of small responses are copied.
package moldau.broker.carrier;
