/// What may go wrong, and who is asked what to do about it: handlers for records that cannot be
/// read, processed or written.
package moldau.streams.errors;
