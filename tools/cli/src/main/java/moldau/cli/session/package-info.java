/// What commands that talk to a cluster share: how it is found, its clients, what their failures mean.
package moldau.cli.session;
