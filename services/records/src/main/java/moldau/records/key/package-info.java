/// How Moldau's tools write a key so that it meets the keys that other clients have written. [KeyForm] decides its
/// bytes, and [KeyPlacement] its partition. Both go by a sample of the topic, [StoredKeys].
package moldau.records.key;
