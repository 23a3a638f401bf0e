/// The records that topology tests write and compare.
package moldau.streams.test;
