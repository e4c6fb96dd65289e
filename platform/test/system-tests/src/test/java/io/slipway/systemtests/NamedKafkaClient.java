package io.slipway.systemtests;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes a record. It needs a JVM of its own, which takes the cluster's names from a file. */
final class NamedKafkaClient {
    private NamedKafkaClient() {}

    /** @param args bootstrap servers; each is used for a record with its address */
    public static void main(String[] args) throws Exception {
        for (String server : args) {
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", server), new StringSerializer(), new StringSerializer())) {
                String leader = producer.partitionsFor("orders").get(0).leader().host();
                producer.send(new ProducerRecord<>("orders", server + " led to " + leader))
                        .get();
            }
        }
    }
}
