/// Records as tests write and compare them.
package moldau.streams.test;
