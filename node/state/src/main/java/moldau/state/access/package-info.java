/// Authorization with the ACLs of the metadata image. Read `Authorizer` first.
package moldau.state.access;
