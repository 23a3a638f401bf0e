import java.util.List;
import java.util.Map;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry
        .client.CachedSchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry
        .client.rest.entities.SchemaReference;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry
        .client.rest.exceptions.RestClientException;

/// Calls of Confluent's own client, as its serializers and tools make them.
public class ConfluentTour {
    private static final String WHO = "{\"type\":\"record\",\"name\":\"Who\",\"fields\":[]}";

    private static AvroSchema visit(String type) {
        return new AvroSchema("{\"type\":\"record\",\"name\":\"Visit\",\"fields\":[{\"name\":\"who\",\"type\":\"Who\"},"
                + "{\"name\":\"n\",\"type\":\"" + type + "\"}]}", List.of(new SchemaReference("Who", "who", 1)),
                Map.of("Who", WHO), null);
    }

    /// @param words brokers, the registry's address, a subject
    public static void main(String[] words) throws Exception {
        var client = new CachedSchemaRegistryClient(words[1], 10);
        var other = new CachedSchemaRegistryClient(words[1], 10);
        String subject = words[2];
        client.register("who", new AvroSchema(WHO));
        int id = client.register(subject, visit("int"));
        System.out.println(other.getSchemaBySubjectAndId(subject, id).equals(visit("int")));
        System.out.println(other.getId(subject, visit("int"), true) == id);
        System.out.println(client.testCompatibility(subject, visit("long")) + " "
                + client.testCompatibilityVerbose(subject, visit("string")).size());
        try {
            client.register(subject, visit("string"));
        } catch (RestClientException e) {
            System.out.println(e.getStatus() + " " + e.getErrorCode());
        }
        System.out.println(client.updateCompatibility(subject, "NONE") + " " + other.getCompatibility(subject));
        client.register(subject, visit("string"));
        System.out.println(other.getAllVersions(subject) + " " + other.getLatestSchemaMetadata(subject).getVersion()
                + " " + other.getVersion(subject, visit("int")) + " " + other.getAllSubjectsById(id));
        System.out.println(client.setMode("IMPORT", ":.moved:") + " "
                + client.register(":.moved:who", new AvroSchema(WHO), 5, 77) + " "
                + other.getId(":.moved:who", new AvroSchema(WHO)));
        System.out.println(client.deleteSubject(subject) + " " + client.deleteSubject(subject, true));
    }
}
