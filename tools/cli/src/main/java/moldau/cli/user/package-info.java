/// `moldau user`, `moldau login` and `moldau logout`.
package moldau.cli.user;
