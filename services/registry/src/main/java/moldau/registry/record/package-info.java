/// Keys and values as JSON that people read, write and search.
package moldau.registry.record;
