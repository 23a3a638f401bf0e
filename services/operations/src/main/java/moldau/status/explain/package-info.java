/// Says why a group does not move. [moldau.status.explain.GroupSampler] takes samples, and
/// [moldau.status.explain.GroupExplanation] is a pure function of two of them.
package moldau.status.explain;
