/// `moldau mirror`. The brokers do the work of a mirror, so a command that is interrupted leaves nothing half done.
package moldau.cli.mirror;
