/// How objects become bytes and bytes become objects again.
///
/// Read [moldau.client.common.serialization.Serde], then
/// [moldau.client.common.serialization.Serdes], which has one for every common type. The bytes are
/// those that Kafka's serializers write.
package moldau.client.common.serialization;
