/// How a command ends when it cannot do its work: the message for people, and the status for the shell.
package moldau.base.failure;
