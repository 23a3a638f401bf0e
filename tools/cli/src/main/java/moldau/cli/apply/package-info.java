/// `moldau apply` and `moldau server start --apply`. The work is done in `moldau.apply`.
package moldau.cli.apply;
