/// `moldau acl`, which lists, changes and explains ACLs. `AclRules` sends the requests.
package moldau.cli.acl;
