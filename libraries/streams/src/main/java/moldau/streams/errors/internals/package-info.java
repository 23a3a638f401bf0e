/// Types that the public handlers share with the engine. Programs should not import them.
package moldau.streams.errors.internals;
