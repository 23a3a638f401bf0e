/// `moldau acl`, which lists, changes and explains ACLs. [Rules] sends the requests, also for `kafka-acls.sh`.
package moldau.cli.acl;
