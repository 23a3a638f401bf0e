/// A real node in the process of a test: [Moldau] starts one, [MoldauExtension] does so for JUnit.
///
/// It is the broker that runs in production, on real sockets. Its disk may lie in memory, its clock may be set, and
/// faults may be ordered. No client comes along: a test uses the one that its program has.
package moldau.test;
