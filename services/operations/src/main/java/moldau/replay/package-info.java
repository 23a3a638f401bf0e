/// Sends dead letters back, and other records again, as a client of any Kafka cluster. Start with [Replay].
package moldau.replay;
