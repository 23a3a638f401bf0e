/// Tests of the manual: its generated reference, its links and length, and the commands that it shows.
/// Read `ReferencePagesTest` for the first and `PageSession` for the last.
package moldau.trials.docs;
