/// How Moldau's tools write a key so that it meets the keys that other clients have written, or refuse it. [KeyForm]
/// decides its bytes, and [KeyPartitioning] its partition. Both go by a sample of the topic, [StoredKeys].
package moldau.records.key;
