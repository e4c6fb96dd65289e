package io.slipway.runtime.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaAdviceTest {
    @ParameterizedTest
    @CsvSource({
        "debian 12,17,apt-get install openjdk-17-jre-headless",
        "debian 13,17,unpack a JDK 17",
        "debian 13,21,openjdk-21-jre-headless",
        "debian 13,25,openjdk-25-jre-headless",
        "debian 12,25,unpack a JDK 25",
        "rocky 8.10,25,unpack a JDK 25",
        "debian 12,21,unpack a JDK 21",
        "rocky 9.4,17,dnf install java-17-openjdk-headless",
        "rhel 10.0,17,unpack a JDK 17",
        "mac,17,brew install openjdk@17"
    })
    void namesAPackageOnlyWhereItExists(String system, int major, String advice) {
        assertThat(new JavaAdvice(system).install(List.of(major))).contains(advice);
    }
}
