/// Questions to stores from outside (KIP-796): what is asked, how fresh the answer must be, and the
/// answer.
package moldau.streams.query;
