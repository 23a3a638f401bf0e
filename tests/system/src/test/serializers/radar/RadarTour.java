import java.util.List;
import okhttp3.Response;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.radarbase.config.ServerConfig;
import org.radarbase.data.AvroRecordData;
import org.radarbase.producer.rest.RestClient;
import org.radarbase.producer.rest.RestSender;
import org.radarbase.producer.rest.SchemaRetriever;
import org.radarbase.topic.AvroTopic;

/// Writes Avro records with RADAR-base's client of the REST proxy, and prints each request's type and status.
public class RadarTour {
    private static final Schema DEVICE = SchemaBuilder.record("Device").fields().requiredString("id").endRecord();
    private static final Schema PULSE =
            SchemaBuilder.record("Pulse").fields().requiredInt("rate").optionalString("note").endRecord();

    private static GenericRecord pulse(int rate, String note) {
        return new GenericRecordBuilder(PULSE).set("rate", rate).set("note", note).build();
    }

    /// @param words brokers, the registry's address, the proxy's address, a topic
    public static void main(String[] words) throws Exception {
        var schemas = new SchemaRetriever(new ServerConfig(words[1]), 60);
        schemas.addSchema(words[3], false, DEVICE);
        schemas.addSchema(words[3], true, PULSE);
        RestClient.Builder http = RestClient.newClient().server(new ServerConfig(words[2]));
        // The client falls back to API v1 without a word if v2 is refused.
        http.httpClientBuilder().addNetworkInterceptor(chain -> {
            Response response = chain.proceed(chain.request());
            System.out.println(chain.request().method() + " " + chain.request().header("Content-Type") + " "
                    + response.code());
            return response;
        });
        var topic = new AvroTopic<>(words[3], DEVICE, PULSE, GenericRecord.class, GenericRecord.class);
        GenericRecord watch = new GenericRecordBuilder(DEVICE).set("id", "watch").build();
        try (RestSender proxy = new RestSender.Builder().httpClient(http.build()).schemaRetriever(schemas).build()) {
            System.out.println("connected " + proxy.isConnected());
            proxy.sender(topic).send(new AvroRecordData<>(topic, watch, List.of(pulse(60, null), pulse(150, "runs"))));
        }
        // OkHttp's threads would keep the process for a minute.
        System.exit(0);
    }
}
