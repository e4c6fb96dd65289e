package io.slipway.universe.edge.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrontTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        127.0.0.1  | ''        | true  | 127.0.0.1:80
        localhost  | ''        | true  | 127.0.0.1:80
        127.0.0.3  | ''        | true  | 127.0.0.1:80, 127.0.0.3:80
        127.0.0.1  | *         | false | *:80
        127.0.0.1  | 192.0.2.7 | false | 192.0.2.7:80
        10.0.0.21  | ''        | false | *:80, [::]:80 v6only
        127.a.test | ''        | false | *:80, [::]:80 v6only
        10.0.0.21  | ::1       | true  | [::1]:80
        """)
    void followsAnAgentOnLoopbackUnlessToldOtherwise(String agent, String option, boolean local, String binds) {
        BinaryOperator<String> variables = Map.of("HOST", agent, "EDGE_ADDRESS", option)::getOrDefault;
        Front front =
                new Front(Settings.addresses(variables), 80, 443, List.of(), Set.of(), "", Settings.read(variables));

        assertThat(String.join(", ", front.binds(80))).isEqualTo(binds);
        assertThat(front.settings().local()).isEqualTo(local);
    }
}
