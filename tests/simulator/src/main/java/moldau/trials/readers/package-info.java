/// Lets weeks pass on a cluster with default settings, and checks that its groups and its queue miss nothing. Start
/// with [ReadersTrial].
package moldau.trials.readers;
