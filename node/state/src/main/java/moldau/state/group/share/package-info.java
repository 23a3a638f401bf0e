/// The members of share groups (KIP-932) and their assignments. The state of deliveries is in `moldau.state.share`.
///
/// Begin with `ShareMembers`.
package moldau.state.group.share;
