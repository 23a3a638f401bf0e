/// Who may do what: access rules of the cluster's image, applied. Read `Authorizer` first.
package moldau.state.access;
