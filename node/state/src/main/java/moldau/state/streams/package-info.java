/// The computations for streams groups (KIP-1071): internal topics and tasks of a topology, task assignment, and
/// reconciliation. The groups themselves are in `moldau.state.group`.
package moldau.state.streams;
