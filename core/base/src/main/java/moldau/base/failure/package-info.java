/// How a command ends when it cannot do its work: the message for people, and the status for the shell. `InputLimit`
/// says how large and how deeply nested an input may be.
package moldau.base.failure;
