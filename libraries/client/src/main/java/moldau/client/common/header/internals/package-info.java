/// The headers that records of this client carry. Programs that need headers of their own (in
/// tests, say) make them with [moldau.client.common.header.internals.RecordHeaders].
package moldau.client.common.header.internals;
