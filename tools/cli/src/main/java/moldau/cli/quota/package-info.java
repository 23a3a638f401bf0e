/// `moldau quota`: how much users, clients and addresses may use.
package moldau.cli.quota;
