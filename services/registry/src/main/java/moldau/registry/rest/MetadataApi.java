package moldau.registry.rest;

import java.util.List;
import moldau.base.MoldauVersion;
import moldau.records.json.PlainJson;

/// Of Confluent's API: `/v1/metadata`, by which tools tell registries apart.
final class MetadataApi {
    private MetadataApi() {}

    static void answerOn(RestRoutes routes) {
        routes.on("GET v1/metadata/version",
                        _ -> PlainJson.object("version", MoldauVersion.NUMBER, "commitId", "unknown"))
                .on("GET v1/metadata/id", call -> PlainJson.object("scope", PlainJson.object("path", List.of(),
                        "clusters", PlainJson.object("kafka-cluster", call.clusterId(),
                                "schema-registry-cluster", "schema-registry"))));
    }
}
