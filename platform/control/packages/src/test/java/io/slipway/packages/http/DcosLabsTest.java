package io.slipway.packages.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.replication.memory.MemoryDisk;
import io.slipway.testing.Checkout;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The package names and options of DC/OS' tutorials. */
class DcosLabsTest {
    private final FakeMarathon marathon = new FakeMarathon();
    private final TestCosmos cosmos =
            new TestCosmos(Checkout.path("universe-packages/packages"), new MemoryDisk(), marathon);

    @AfterEach
    void close() {
        cosmos.close();
    }

    private String install(String name, String options) {
        String body = "{'packageName':'" + name + "','options':" + options + "}";
        return cosmos.post("/package/install", "install", 2, body.replace('\'', '"'))
                .text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '%', textBlock = """
            kafka | {'brokers':{'count':3,'heap':{'size':300}},'kafka':{'num_partitions':2}} | "instances":3
            cassandra | {'nodes':{'count':3},'service':{'data_center':'dc1'}} | "instances":3
            jenkins | {'service':{'mem':4096},'storage':{'local-persistent-volume-size':2000}} | "mem":4096
            edge | {'marathon-lb':{'instances':2,'haproxy-group':'internal'}} | "instances":2
            """)
    void acceptsOptionsWithAnEquivalent(String name, String options, String field) {
        String answer = install(name, options);
        assertThat(marathon.apps.toString()).as(answer).contains(field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '%', textBlock = """
            cassandra | {'cassandra':{'start_rpc':true}} | use CQL
            jenkins | {'storage':{'host-volume':'/mnt/x'}} | backup.folder
            kafka | {'kafka':{'delete_topic_enable':true}} | kafka.server-properties
            kafka | {'brokers':{'count':3},'node':{'count':1}} | keep one of them
            kafka | {'brokers':{'count':3},'node':7} | 'node' is 7
            marathon-lb | {} | the package 'edge'
            """)
    void namesTheReplacementOfOthers(String name, String options, String advice) {
        assertThat(install(name, options)).contains(advice);
        assertThat(marathon.apps).isEmpty();
    }

    @Test
    void updatesTakeEitherName() {
        install("kafka", "{'brokers':{'mem':600}}");
        for (String section : List.of("node", "brokers")) {
            int mem = 700 + section.length();
            String body = "{'appId':'/kafka','replace':false,'options':{'" + section + "':{'mem':" + mem + "}}}";
            String answer = cosmos.service("update", body.replace('\'', '"')).text();
            assertThat(marathon.apps.toString()).as(answer).contains("\"mem\":" + mem);
        }
    }

    @Test
    void anEarlierReleaseTakesTheRulesOfTheNewest() {
        String answer = install("spark", "{'service':{'mem':777}},'packageVersion':'4.1.2-0.2.0'");
        assertThat(marathon.apps.toString()).as(answer).contains("\"mem\":777");
    }
}
