/// Interactive queries (KIP-796): the types of queries, their position bounds and their results.
package moldau.streams.query;
