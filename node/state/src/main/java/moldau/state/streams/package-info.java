/// What is reckoned for streams groups (KIP-1071): from a topology to topics and tasks, from tasks to members, and
/// each member's way there. The groups themselves are in `moldau.state.group`.
package moldau.state.streams;
