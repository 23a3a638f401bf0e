package moldau.cli.migrate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RewrittenTest {
    private static void check(String expected, String source) {
        Rewritten rewritten = Rewritten.of(source);
        assertEquals(expected, rewritten.text());
        assertEquals(List.of(), rewritten.left());
    }

    @Test
    void importsOfJava() {
        check("""
                package org.apache.kafka.shop;

                import java.util.List;
                import moldau.client.TopicPartition;
                import moldau.client.producer.KafkaProducer;
                import static moldau.client.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
                import moldau.streams.KafkaStreams.State;
                import moldau.streams.TopologyTestDriver;
                """, """
                package org.apache.kafka.shop;

                import java.util.List;
                import org.apache.kafka.common.TopicPartition;
                import org.apache.kafka.clients.producer.KafkaProducer;
                import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
                import org.apache.kafka.streams.KafkaStreams.State;
                import org.apache.kafka.streams.TopologyTestDriver;
                """);
    }

    @Test
    void aWholePackageBringsTheOneClassThatLiesElsewhereIfItIsUsed() {
        check("import moldau.client.common.*;\r\nimport moldau.client.TopicPartition;\r\nTopicPartition at;",
                "import org.apache.kafka.common.*;\r\nTopicPartition at;");
        check("import moldau.client.common.*;\nNode node;", "import org.apache.kafka.common.*;\nNode node;");
    }

    @Test
    void importsOfKotlin() {
        check("import moldau.client.consumer.KafkaConsumer as Reader\n",
                "import org.apache.kafka.clients.consumer.KafkaConsumer as Reader\n");
        check("import moldau.client.producer.*\n", "import org.apache.kafka.clients.producer.*\n");
    }

    @Test
    void importsOfScala() {
        check("import moldau.client.producer.{KafkaProducer, ProducerRecord => Record}\n",
                "import org.apache.kafka.clients.producer.{KafkaProducer, ProducerRecord => Record}\n");
        check("import moldau.client.common.{Node, Uuid}, moldau.client.TopicPartition\n",
                "import org.apache.kafka.common.{Node, TopicPartition, Uuid}\n");
        check("import moldau.client.producer._\n", "import org.apache.kafka.clients.producer._\n");
    }

    @Test
    void namesThatAreSpeltOutInCodeButNotInTextsAndComments() {
        check("""
                // org.apache.kafka.common.Node
                moldau.client.common.Node node = find("org.apache.kafka.common.Node", '"');
                /* org.apache.kafka.common.Node */ moldau.client.common.Node other;
                """, """
                // org.apache.kafka.common.Node
                org.apache.kafka.common.Node node = find("org.apache.kafka.common.Node", '"');
                /* org.apache.kafka.common.Node */ org.apache.kafka.common.Node other;
                """);
    }

    @Test
    void whatHasNoCounterpartStaysAndIsNamed() {
        String source = """
                import org.apache.kafka.clients.NetworkClient;
                import org.apache.kafka.connect.data.*;
                import org.apache.kafka.clients.producer.KafkaProducer;
                """;
        Rewritten rewritten = Rewritten.of(source);
        assertEquals(source.replace("org.apache.kafka.clients.producer", "moldau.client.producer"), rewritten.text());
        assertEquals(List.of(new Rewritten.Left(1, "org.apache.kafka.clients.NetworkClient"),
                new Rewritten.Left(2, "org.apache.kafka.connect.data.*")), rewritten.left());
    }
}
