package moldau.state.access;

import moldau.state.cluster.Acl;

/// An authorization decision, with the ACL that caused it.
///
/// @param acl null unless [Reason#RULE]
public record Verdict(boolean isAllowed, Reason reason, Acl acl) {
    static final Verdict SUPER = new Verdict(true, Reason.SUPER_USER, null);
    static final Verdict UNMENTIONED = new Verdict(false, Reason.NO_RULE_FITS, null);

    /// What decided.
    public enum Reason {
        /// `super.users` names the principal: no rule is asked.
        SUPER_USER,
        RULE,
        /// There are rules about the resource, and none gives this right.
        NO_RULE_FITS,
        /// There is no rule about the resource: `allow.everyone.if.no.acl.found` counts.
        NO_RULE_AT_ALL
    }
}
